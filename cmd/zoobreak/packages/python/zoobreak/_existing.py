"""Gives a test with ensemble=False the verdict that plain pytest gives it.

Such a test runs alone if it can. Otherwise other tests of its file run in the same process, and only its own result counts.
It may also learn only while it runs that it is expected to fail.
"""
from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Generator, Sequence
from typing import TYPE_CHECKING, TypedDict

import pytest
from _pytest.outcomes import xfail  # --runxfail replaces pytest.xfail
from _pytest.runner import runtestprotocol
from _pytest.skipping import evaluate_skip_marks, evaluate_xfail_marks, xfailed_key

from ._decided import names_of
from ._hunt import Result
from ._output import emit
from ._plans import plans_of

if TYPE_CHECKING:
    from pluggy import Result as Outcome

VARIABLE = "ZOOBREAK_EXISTING"
ORDER_MARKERS = ("order", "run", "dependency", "depends", "incremental")  # of the common plugins, and of pytest's manual
FIRST_ENGINE_WITH_ORDER = 12  # the plans of earlier ones are of tests that ran alone
MAX_COMPANIONS = 200  # on each side; Linux allows a variable 128 KiB


class Handover(TypedDict, total=False):
    """The content of VARIABLE."""

    tests: list[str]  # all that run, in their order
    runxfail: bool
    raises: bool  # the marker xfail applies, and names exceptions, which only the inner pytest sees


def hunt(item: pytest.Item, can_join: Callable[[pytest.Item], bool], attempt: Callable[[Handover, list[str]], Result]) -> Result:
    """Hunts a test with as few others as it needs. An attempt also takes warnings, each as KIND=TEXT."""
    handover = _expectation(item)
    of_file = [other for other in item.session.items if other is item or other.path == item.path and can_join(other) and _runs(other)]
    place = of_file.index(item)
    earlier, later = of_file[:place][:MAX_COMPANIONS], of_file[place + 1:][:MAX_COMPANIONS]

    def together(tests: Sequence[pytest.Item], *warnings: str) -> Result:
        own = handover.copy()
        if len(tests) > 1:
            own["tests"] = [_name(test) for test in tests]
        return attempt(own, [*warnings, *(f"test-differs={text}" for text in _left_out(item, earlier))])

    depends = bool(earlier) and _has_order(item) and not _has_plans_of_lone_test(item)
    result = together([*earlier, item] if depends else [item])
    if earlier and not depends and "without_faults" in result:
        result = together([*earlier, item])
    elif depends and result.get("without_faults") == "setup":  # its fixtures may count on a process of their own, as for a fixed port
        difference = f"{item.name} ran alone in spite of its order, because its set-up fails after the earlier tests"
        alone = together([item], f"test-differs={difference}")
        result = result if "without_faults" in alone else alone
    if later and result.get("without_faults") == "teardown":  # that of a shared fixture may check what all tests have done
        result = together([*earlier, item, *later])
    if handover.get("raises") and result["verdict"] != "pass":
        item.stash[xfailed_key] = None  # the type of the hunt's own exception says nothing
    return result


def _has_order(item: pytest.Item) -> bool:
    return any(item.get_closest_marker(name) for name in ORDER_MARKERS)


def _left_out(item: pytest.Item, companions: list[pytest.Item]) -> list[str]:
    """Warns if a declared order puts a test before this one that cannot run in the same process."""
    before = item.session.items[:item.session.items.index(item)] if _has_order(item) else []
    missing = [other for other in before if other not in companions and (other.path == item.path or _has_order(other)) and _runs(other)]
    return [f"{item.name} has an order, but {other.nodeid} does not run before it in the simulator; "
            f"only up to {MAX_COMPANIONS} tests of the same file do, if they have ensemble=False" for other in missing[-1:]]


def _expectation(item: pytest.Item) -> Handover:
    if item.config.getoption("runxfail", False):
        return Handover(runxfail=True)
    marked = item.stash.get(xfailed_key, None)
    return Handover(raises=True) if marked and marked.raises else Handover()


def _runs(item: pytest.Item) -> bool:
    if any(getattr(getattr(item, name, None), "__unittest_skip__", False) for name in ("cls", "obj")):
        return False
    try:
        expected = evaluate_xfail_marks(item)
        return not evaluate_skip_marks(item) and (expected is None or expected.run)
    except pytest.fail.Exception:  # its condition is invalid
        return False


def _has_plans_of_lone_test(item: pytest.Item) -> bool:
    engines = (re.search(rb'"engine"\s*:\s*(\d{1,9})', plan.read_bytes()) for plan in plans_of(item).glob("*.json") if plan.is_file())
    return any(engine and int(engine[1]) < FIRST_ENGINE_WITH_ORDER for engine in engines)


def _name(item: pytest.Item) -> str:
    return "::".join(names_of(item))


class Existing:
    """The plugin of an inner pytest. It does nothing until it has taken a test."""

    def __init__(self) -> None:
        self.handover: Handover = json.loads(os.environ.get(VARIABLE) or "{}")
        self.item: pytest.Item | None = None
        self.in_companion = False

    def expects_failures(self) -> bool:
        return self.item is not None and not self.handover.get("runxfail")

    def pytest_sessionstart(self) -> None:
        """A module may import the function by its name, before it is known which kind of test it has."""
        def xfail_if_existing(reason: str = "") -> None:
            __tracebackhide__ = True
            if self.expects_failures():
                xfail(reason)

        setattr(xfail_if_existing, "Exception", xfail.Exception)
        setattr(pytest, "xfail", xfail_if_existing)

    def take(self, item: pytest.Item, collected: list[pytest.Item]) -> list[pytest.Item]:
        """Returns the tests to run."""
        self.item = item
        if not self.handover.get("raises"):  # the outer pytest applies the markers that it has seen
            for node in item.listchain():
                node.own_markers[:] = [marker for marker in node.own_markers if marker.name != "xfail"]
        of_file = {_name(other): other for other in [*collected, item] if other.path == item.path}
        tests = [of_file[name] for name in self.handover.get("tests", []) if name in of_file]
        return tests if item in tests else [*tests, item]

    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> bool | None:
        if self.item is None or item is self.item:
            return None
        emit("\nzoobreak: test-next")
        self.in_companion, failed = True, item.session.testsfailed
        runtestprotocol(item, log=False, nextitem=nextitem)
        self.in_companion, item.session.testsfailed = False, failed  # subtests report by themselves
        emit("\nzoobreak: test-next")
        return True

    def apply_expectation(self, item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Outcome[pytest.TestReport], None]:
        report = (yield).get_result()
        if item is not self.item or not self.expects_failures() or report.skipped:
            return
        error, marked = call.excinfo.value if call.excinfo else None, evaluate_xfail_marks(item)
        if isinstance(error, xfail.Exception):
            report.outcome, report.wasxfail = "skipped", str(error)
        elif marked and error is not None and _matches(marked.raises, error):
            report.outcome, report.wasxfail = "skipped", marked.reason
        elif marked and marked.strict and report.passed and call.when == "call" and not self.handover.get("raises"):
            report.outcome, report.longrepr = "failed", "[XPASS(strict)] " + marked.reason

    pytest_runtest_makereport = pytest.hookimpl(hookwrapper=True)(apply_expectation)

    def pytest_report_teststatus(self, report: pytest.TestReport) -> tuple[str, str, str] | None:
        return ("xfailed", "x", "XFAIL") if report.skipped and hasattr(report, "wasxfail") else None


def _matches(raises: object, error: BaseException) -> bool:
    if isinstance(raises, (type, tuple)):
        return isinstance(error, raises)
    return raises is None or bool(getattr(raises, "matches")(error))
