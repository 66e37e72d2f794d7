"""Makes the crash of a thread known at once. pytest would keep it until the test ends, and then only warn."""
from __future__ import annotations

import re
import sys
import threading
import traceback
import warnings
from collections.abc import Callable

import pytest

from ._exceptions import observe
from ._output import emit_error
from ._words import is_users

FAILURES = (AssertionError, pytest.fail.Exception)


def watch_threads(failed: Callable[[BaseException], None]) -> None:
    """Goes in front of the hook of Python or pytest. A test that has set its own has taken care of its threads."""
    former = threading.excepthook
    owner = getattr(getattr(former, "func", former), "__module__", None) or ""
    if owner not in ("_thread", "threading", "_pytest.threadexception"):
        return

    def hook(crash: threading.ExceptHookArgs) -> None:
        observe(lambda: _report_crash(crash, failed))
        # The project may have made pytest's warning an error, or the program may read what Python prints.
        if owner.startswith("_pytest") or sys.stderr is not sys.__stderr__:
            former(crash)

    threading.excepthook = hook


def _report_crash(crash: threading.ExceptHookArgs, failed: Callable[[BaseException], None]) -> None:
    """zoobreak knows the crash of a thread by the text that Python prints for it."""
    error = crash.exc_value
    if error is None or isinstance(error, SystemExit):
        return
    name = crash.thread.name if crash.thread else threading.get_ident()
    stack = "".join(traceback.format_exception(type(error), error, error.__traceback__))
    emit_error(f"Exception in thread {name}:\n{stack}")
    if _is_assertion_of_test(error) and not _is_ignored(f"Exception in thread {name}\n\n{stack}"):
        failed(error)


def _is_assertion_of_test(error: BaseException) -> bool:
    """An assert within a library is only the crash of one of its threads."""
    frames = traceback.extract_tb(error.__traceback__)
    return isinstance(error, FAILURES) and any(is_users(frame.filename) for frame in frames)


def _is_ignored(warning: str) -> bool:
    """Takes the text of pytest's warning. A filter counts if it names that or its category, and not if it hides all warnings."""
    kind = pytest.PytestUnhandledThreadExceptionWarning
    actions = [action for action, message, category, _, _ in warnings.filters
               if category is kind or issubclass(kind, category) and message and re.match(message, warning)]
    return actions[:1] == ["ignore"]
