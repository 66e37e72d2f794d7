"""The hooks of an inner pytest: a simulated client that runs one test, or the checker of that test's properties."""
from __future__ import annotations

import os
from collections.abc import Callable

import pytest

from ._declarations import reachable
from ._output import emit
from ._words import describe, join
from .properties import _marked, _serve

# An inner pytest declares this, so that the outer one can warn of a test that few faults reach.
SHORT_SECONDS = 2
ENDS_EARLY = f"ends within {SHORT_SECONDS} s, before most faults"


def owners_of(item: pytest.Item) -> list[object]:
    """Returns the module and the classes of a test that have properties, the outermost first."""
    return [node.obj for node in item.listchain() if isinstance(node, (pytest.Module, pytest.Class)) and _marked(node.obj)]


class Inner:
    """It is registered last, so its hooks are called before those of pytest itself."""

    def __init__(self, must_finish: Callable[[pytest.Item], bool]) -> None:
        self.must_finish = must_finish
        self.collected: list[pytest.Item] = []
        self.failure: str | None = None

    def pytest_itemcollected(self, item: pytest.Item) -> None:
        self.collected.append(item)

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        """Restores the test, which the outer pytest has selected, if a plugin has put it into another shard."""
        session.items[:] = session.items or self.collected

    def pytest_runtestloop(self, session: pytest.Session) -> None:
        """A checker runs no test and no fixture. It is a pytest only to import the module as the test does."""
        if "ZOOBREAK_CHECKER_IN" in os.environ and session.items:
            checks = []
            for owner in owners_of(session.items[0]):
                instance = owner() if isinstance(owner, type) else owner
                checks += [(name, getattr(instance, name)) for name in _marked(owner)]
            _serve(checks, (AssertionError, pytest.fail.Exception))

    def pytest_report_teststatus(self, report: pytest.TestReport) -> tuple[str, str, str] | None:
        """Prints no dot, which would precede a declaration of a fixture's teardown on its line."""
        return (report.outcome, "", report.outcome.upper()) if report.when == "call" else None

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.when == "call" and report.passed and report.duration < SHORT_SECONDS:
            reachable(ENDS_EARLY)

    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> None:
        if call.excinfo is None:
            return
        error = call.excinfo.value
        if self.failure is None and self.must_finish(item):  # the failure of any other test has the signature of a crash
            self.failure = join("test-failed", item.name, type(error).__name__, *describe(error, str(error)))
        if isinstance(error, pytest.skip.Exception):  # its exit code 0 would count as a pass
            try:
                pytest.fail(f"the test was skipped under zoobreak ({error}); use the marker skipif", pytrace=False)
            except pytest.fail.Exception:
                call.excinfo = pytest.ExceptionInfo.from_current()

    def pytest_sessionfinish(self, exitstatus: int) -> None:
        if exitstatus == 0:  # a plugin has repeated the test, or has excused it
            self.failure = None

    def pytest_unconfigure(self) -> None:
        if self.failure is not None:
            emit("zoobreak:", self.failure)
