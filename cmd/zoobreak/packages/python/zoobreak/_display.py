"""Shows zoobreak's progress and results in the outer pytest."""
from __future__ import annotations

import contextlib
import types
from collections.abc import Generator
from typing import TYPE_CHECKING, Protocol

import pytest

from ._hunt import Result

if TYPE_CHECKING:
    from _pytest.terminal import TerminalReporter
    from pluggy import Result as Outcome

RESULT = pytest.StashKey[Result]()  # of a test
PROGRESS = pytest.StashKey[str]()  # of a test: the last that its hunt has said
DOUBTS = pytest.StashKey[list[str]]()  # of the configuration: warnings that belong to no test

WORKER_DOUBTS = "zoobreak_doubts"  # the same in the output of a worker of xdist


class Worker(Protocol):
    config: pytest.Config


def show_doubts(config: pytest.Config, doubts: list[str]) -> None:
    config.stash[DOUBTS] = getattr(config, "workeroutput", {})[WORKER_DOUBTS] = list(dict.fromkeys(doubts))


def show_progress(item: pytest.Item, text: str) -> None:
    item.stash[PROGRESS] = text
    terminal, capture = map(item.config.pluginmanager.get_plugin, ("terminalreporter", "capturemanager"))
    if terminal is not None and not hasattr(item.config, "workerinput"):  # a worker of xdist has no terminal
        with capture.global_and_fixture_disabled() if capture is not None else contextlib.nullcontext():
            terminal.write_line(f"zoobreak: {item.name}: {text}")
            terminal.flush()


def failure_of(item: pytest.Item, result: Result) -> BaseException:
    """Returns an exception whose traceback is the user's frames, so that pytest shows their source and an IDE jumps there."""
    stack = None
    for frame in result.get("frames", []):
        files = [base / frame["file"] for base in (item.config.invocation_params.dir, item.config.rootpath)]
        file = next((f for f in files if f.is_file()), None)
        if file is not None and frame["line"] > 0:
            code = compile("__import__('sys')._getframe()", file, "eval")
            code = code.replace(co_name=frame["function"], co_firstlineno=frame["line"])
            stack = types.TracebackType(stack, eval(code, {}), -1, frame["line"])
    return pytest.fail.Exception(result["headline"], pytrace=stack is not None).with_traceback(stack)


class Display:
    """Its notes travel in the reports, which xdist passes on. They are no Python warnings, which a project may treat as errors."""

    def annotate(self, item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Outcome[pytest.TestReport], None]:
        report, result = (yield).get_result(), item.stash.get(RESULT, None)
        if result is None or call.when != "call":
            return
        notes = ["warning: " + w for w in result.get("warnings", [])]
        if result["verdict"] == "pass":
            notes = [result["headline"], *result["report"].splitlines(), *notes]
        elif result.get("report") and hasattr(report.longrepr, "addsection"):
            getattr(report.longrepr, "addsection")("zoobreak", result["report"].rstrip())
        vars(report).update(zoobreak_notes=notes, zoobreak_verdict=result["verdict"])

    pytest_runtest_makereport = pytest.hookimpl(hookwrapper=True)(annotate)  # as a decorator it has no type in pytest 7

    def pytest_report_teststatus(self, report: pytest.TestReport) -> tuple[str, str, str] | None:
        return ("error", "E", "ERROR") if report.failed and getattr(report, "zoobreak_verdict", "") == "error" else None

    def take_from_worker(self, node: Worker) -> None:
        """Under xdist only the workers collect tests."""
        known: list[str] = node.config.stash.get(DOUBTS, [])
        show_doubts(node.config, known + getattr(node, "workeroutput", {}).get(WORKER_DOUBTS, []))

    pytest_testnodedown = pytest.hookimpl(optionalhook=True)(take_from_worker)

    def pytest_terminal_summary(self, terminalreporter: TerminalReporter) -> None:
        reports = [r for group in terminalreporter.stats.values() for r in group if getattr(r, "zoobreak_notes", None)]
        doubts: list[str] = terminalreporter.config.stash.get(DOUBTS, [])
        if reports or doubts:
            terminalreporter.section("zoobreak")
        for doubt in doubts:
            terminalreporter.line("warning: " + doubt, yellow=True)
        for report in reports:
            terminalreporter.line(report.nodeid, bold=True)
            for note in report.zoobreak_notes:
                terminalreporter.line("  " + note.replace("\n", "\n  "), yellow=note.startswith("warning: "))
