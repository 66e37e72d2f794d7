"""The hooks of an inner pytest: a simulated client that runs one test, or the checker of that test's properties.

A client passes only if its test has run, and nothing in it has failed. Plugins and the test itself can change pytest's exit code,
so each failure is declared to zoobreak, which judges it.
"""
from __future__ import annotations

import os
import re
import signal
from collections.abc import Callable, Generator
from time import sleep
from typing import TYPE_CHECKING, NoReturn

import pytest

from . import _arguments, _decided, _exceptions, _variables
from ._body import Body
from ._client import Client
from ._declarations import reachable
from ._existing import Existing
from ._hunt import SetupError
from ._output import emit
from ._scope import checks_of
from ._stopping import TEARDOWN_SECONDS, Stopped, Stopping
from ._threads import FAILURES, watch_threads
from ._words import describe, join, message_of
from .properties import _defined, _serve

if TYPE_CHECKING:
    from pluggy import Result as Outcome

FIXTURE = "zoobreak_client"
# An inner pytest declares this, so that the hunt can warn of a test that few faults reach.
SHORT_SECONDS = 2
ENDS_EARLY = f"ends within {SHORT_SECONDS} s, before most faults"
# It passes any other warning on as a declaration whose name begins with this.
WARNING = "pytest warns: "
# Unlike other declarations, these mean the same if they come late.
FAILED_ASSERTION = re.compile(r"^zoobreak: (?:always|unreachable|fail)\b.*", re.MULTILINE)


def warn(text: str) -> None:
    reachable(WARNING + text)


class Inner:
    """It is registered last, so its hooks are called before those of pytest itself."""

    def __init__(self, must_finish: Callable[[pytest.Item], bool], variables: Callable[[pytest.Item], list[str]],
                 is_existing: Callable[[pytest.Item], bool]) -> None:
        self.must_finish, self.variables, self.is_existing = must_finish, variables, is_existing
        self.existing = False  # the test was not written for zoobreak, and has no ensemble
        self.native = Existing()
        self.collected: list[pytest.Item] = []
        self.name = ""  # of the test, once it is found
        self.differences: list[str] = []  # warnings about its arguments
        self.exit: Callable[[int], NoReturn] = os._exit
        self.client: Client | None = None
        self.stopping: Stopping | None = None  # None for a test that must finish
        self.failures: list[BaseException] = []
        self.undeclared: list[str] = []
        self.ran = False
        self.attempts = self.known_properties = 0
        watch_threads(self.fail_now)  # pytest restores this hook for the threads that outlive it
        _exceptions.watch_log()
        _exceptions.watch_futures()

    @property
    def stopped(self) -> bool:
        return self.stopping is not None and self.stopping.requested

    def collect(self) -> Generator[None, object, None]:
        with _decided.importing_without_skips():
            yield

    pytest_collection = pytest.hookimpl(hookwrapper=True)(collect)  # as a decorator it has no type in pytest 7

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        """From here on, zoobreak notices an exit that no hook sees, as from C or while the module is imported."""
        began = join("test-began", str(session.config.invocation_params.args[-1]).partition("::")[2])
        emit("zoobreak:", began)
        for name in "execv", "execve":  # the other forms call these
            self.watch_exec(name, began)

    def watch_exec(self, name: str, began: str) -> None:
        """A test may replace itself with a program. The exit code of that is then its verdict."""
        process, execute = os.getpid(), getattr(os, name)

        def hand_over(*arguments: object, **keywords: object) -> None:
            if os.getpid() != process or not self.name or self.ran:
                execute(*arguments, **keywords)
            _exceptions.observe(self.end_before_exec)
            try:
                execute(*arguments, **keywords)
            finally:  # it returns only if it has failed
                _exceptions.observe(lambda: emit("zoobreak:", began))

        setattr(os, name, hand_over)

    def end_before_exec(self) -> None:
        self.declare()
        warn("the test calls exec, so the new program is judged in place of the rest of the test and its teardown")
        emit("\nzoobreak: test-ended")

    def pytest_itemcollected(self, item: pytest.Item) -> None:
        self.collected.append(item)

    def pytest_runtestloop(self, session: pytest.Session) -> None:
        if session.testsfailed and not self.collected:  # pytest reports why it could not import the module
            return
        _variables.answer(self.collected, self.exit)
        try:
            item = _decided.select(session.config, self.collected)
            simulated = [text for text in ("/simhost/", os.environ.get("ZOOKEEPER"), *self.variables(item)) if text]
            differences = list(_arguments.adopt(item, simulated))
        except SetupError as e:
            raise pytest.UsageError(e) from None
        if "ZOOBREAK_CHECKER_IN" in os.environ:  # a checker runs no test, and is a pytest only to import the module as the test does
            _serve(checks_of(item), FAILURES)
        session.items[:], self.name, self.differences, self.known_properties = [item], item.name, differences, len(_defined)
        _decided.run_once(session.config)
        self.watch_exit()
        self.existing = self.is_existing(item)
        if self.existing:
            session.config.pluginmanager.register(Body(item))
            session.items[:] = self.native.take(item, self.collected)
        if not self.must_finish(item):
            self.client = Client() if FIXTURE in getattr(item, "fixturenames", ()) else None
            self.stopping = Stopping(self.client, self.declare, self.give_up_teardown)
            self.stopping.install()

    def watch_exit(self) -> None:
        """os._exit runs no hook, so it is replaced."""
        process = os.getpid()

        def exit_with_verdict(status: int) -> NoReturn:
            if os.getpid() == process:
                _exceptions.observe(lambda: self.end_before_exit(status))
            self.exit(status)

        setattr(os, "_exit", exit_with_verdict)

    def end_before_exit(self, status: int) -> None:
        if status == 0 and not self.ran and not self.stopped:
            self.fail(SystemExit("the test calls os._exit(0) before its end"), here=True)
        self.conclude(status)

    def enter(self, phase: str | None) -> None:
        watch_threads(self.fail_now)
        if self.stopping is not None:
            self.stopping.phase = phase

    def pytest_runtest_setup(self) -> None:
        self.enter("setup")
        if self.existing and not self.native.in_companion:
            reachable("the test begins")  # from here on, a failure is no set-up error
            sleep(0.001)  # seeds share the start-up until time passes

    def pytest_runtest_call(self) -> None:
        self.enter("call")
        self.attempts += not self.native.in_companion
        if self.stopping is not None and self.stopping.interrupted:  # the signal came between two phases
            raise Stopped(0)

    def pytest_runtest_teardown(self) -> None:
        self.enter("teardown")
        if self.stopped:
            emit("\nzoobreak: test-tears-down")

    def set_up_fixture(self) -> Generator[None, Outcome[object], None]:
        """Passes on the failed assertions that the test takes out of capsys or capfd."""
        outcome = yield
        fixture = None if outcome.excinfo else outcome.get_result()
        if type(fixture) is pytest.CaptureFixture:
            read = fixture.readouterr

            def read_and_pass_on() -> object:
                captured = read()
                out = captured.out.decode(errors="replace") if isinstance(captured.out, bytes) else captured.out
                for line in FAILED_ASSERTION.findall(out):
                    emit(line)
                return captured

            setattr(fixture, "readouterr", read_and_pass_on)

    pytest_fixture_setup = pytest.hookimpl(hookwrapper=True)(set_up_fixture)

    def pytest_runtest_makereport(self, item: pytest.Item, call: pytest.CallInfo[None]) -> None:
        if call.excinfo is None:
            return
        error = call.excinfo.value
        if isinstance(error, pytest.skip.Exception) and not self.existing:  # its exit code 0 would count as a pass
            self.fail(error)
            try:
                pytest.fail(f"the test was skipped under zoobreak ({error}); use the marker skipif", pytrace=False)
            except pytest.fail.Exception as replacement:
                self.failures.append(replacement)
                call.excinfo = pytest.ExceptionInfo.from_current()
        if self.stopped and (self.client is None or self.is_part_of_stopping(error)):
            item.session.shouldfail = "the run is over"  # or the next subtest would begin
        if self.is_part_of_stopping(error):
            if getattr(error, "code", None) not in (None, 0, 128 + signal.SIGTERM):
                emit("\nzoobreak: test-stopping")  # this exit is judged like that of a program
                self.fail(error)
            if call.when == "setup":
                warn("the run has ended before the test's fixtures were set up")
            else:  # in the set-up, it keeps the test from running without its fixtures
                call.excinfo = None

    def is_part_of_stopping(self, error: BaseException) -> bool:
        """These are how a program exits on request, and no failures."""
        return self.stopped and (isinstance(error, SystemExit) or self.client is None and isinstance(error, KeyboardInterrupt))

    def judge(self, report: pytest.TestReport, error: BaseException | None) -> None:
        """Takes a report as other plugins have left it. One may have excused an exception, but not by a second attempt."""
        if self.native.in_companion:
            return
        if self.existing and report.skipped:
            expected = getattr(report, "wasxfail", None)
            reachable(f"the test skips itself: {error}" if expected is None else f"the test fails as expected: {expected or self.name}")
            self.ran = True
            return
        if error is not None and self.is_part_of_stopping(error) or report.passed and (error is None or self.attempts <= 1):
            return
        if self.existing and report.when == "setup":
            reachable("the test fails in its set-up")
        self.fail(error or AssertionError(report.longreprtext))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if hasattr(report, "context"):  # of a subtest
            return
        self.enter(None)
        self.ran = self.ran or report.when == "call"
        if report.when == "call" and report.passed and self.existing:
            reachable("the test passes")
        elif report.when == "call" and report.passed and report.duration < SHORT_SECONDS:
            reachable(ENDS_EARLY)

    def hide_letter(self) -> Generator[None, Outcome[tuple[str, str, object]], None]:
        """Prints no dot, which would precede the next declaration on its line."""
        outcome = yield
        category, _, word = outcome.get_result()
        outcome.force_result((category, "", word))

    pytest_report_teststatus = pytest.hookimpl(hookwrapper=True)(hide_letter)

    def pytest_keyboard_interrupt(self, excinfo: pytest.ExceptionInfo[BaseException]) -> None:
        """pytest.exit ends here too."""
        if not self.ran and not self.stopped and getattr(excinfo.value, "returncode", None) == 0:
            self.fail(excinfo.value)

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        self.session = session

    def pytest_unconfigure(self) -> None:
        if not self.name:
            return
        status = self.session.exitstatus
        if status == 0 and not self.ran and not self.stopped and not self.failures:
            self.fail(SystemExit("pytest has ended without running the test"))
        self.conclude(status)
        if self.stopping is not None:
            self.stopping.finish()

    def give_up_teardown(self) -> None:
        self.fail(TimeoutError(f"the test has not ended {TEARDOWN_SECONDS} s after SIGTERM; use the fixture {FIXTURE}"))
        self.conclude(0)
        self.exit(128 + signal.SIGTERM)

    def fail(self, error: BaseException, here: bool = False) -> None:
        if any(error is known for known in self.failures):
            return
        self.failures.append(error)
        self.undeclared.append(join("test-failed", self.name, type(error).__name__, *describe(error, message_of(error), here)))
        # A test that runs until SIGTERM and fails before it has the signature of a crash, which stored plans have too.
        if self.stopping is None or self.client is not None or self.stopped:
            self.declare()
        else:
            _exceptions.report("test", error)

    def fail_now(self, error: BaseException) -> None:
        """Takes the failure of a thread, which may outlive pytest. After an interrupt, zoobreak gets it as the crash of a thread."""
        if self.name and not (self.stopping is not None and self.stopping.interrupted):
            self.fail(error)
            self.declare()

    def conclude(self, status: int) -> None:
        if status == 0 or len(self.failures) > len(self.undeclared):
            self.declare()
        if self.ran:
            emit("\nzoobreak: test-ended")
        if not self.failures:  # a declaration would turn a set-up error into a finding
            for warning in self.differences:
                warn(warning)
            for function in _defined[self.known_properties:]:
                warn(f"nothing checks the property {getattr(function, '__name__', function)}: it is defined only while the test runs")

    def declare(self) -> None:
        while self.undeclared:
            emit("\nzoobreak:", self.undeclared.pop(0))  # the test may have left a line open


class FinalReports:
    """Shows Inner each report after all other plugins. It is a plugin of its own, because Inner has a hook of the same name."""

    def __init__(self, inner: Inner) -> None:
        self.inner = inner

    def show(self, call: pytest.CallInfo[None]) -> Generator[None, Outcome[pytest.TestReport], None]:
        report = (yield).get_result()
        self.inner.judge(report, call.excinfo.value if call.excinfo else None)

    pytest_runtest_makereport = pytest.hookimpl(hookwrapper=True, tryfirst=True)(show)
