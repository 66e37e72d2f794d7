"""Reports the exceptions that the output of an inner pytest would not show. zoobreak decides which of them matter."""
from __future__ import annotations

import logging
import traceback
from collections.abc import Callable
from concurrent.futures import Future

from ._output import emit
from ._words import describe, is_users, join


def report(event: str, error: BaseException, heading: str = "") -> None:
    try:
        message = str(error)
    except Exception:  # the program would not have met this
        message = ""
    emit("\nzoobreak:", join("test-exception", event, heading, type(error).__name__, *describe(error, message)))


def _is_of_user(error: BaseException) -> bool:
    return any(is_users(frame.f_code.co_filename) for frame, _ in traceback.walk_tb(error.__traceback__))


def watch_log() -> None:
    """pytest drops the log of a pass. What the user's own code logs it has handled, unless that is an assertion."""
    former = logging.getLogRecordFactory()

    def make_record(*arguments: object, **keywords: object) -> logging.LogRecord:
        record = former(*arguments, **keywords)
        error = record.exc_info[1] if isinstance(record.exc_info, tuple) else None
        if error is not None and (record.name == "asyncio" or _is_of_user(error)):
            if isinstance(error, AssertionError) or not is_users(record.pathname):
                report("logged", error, str(record.msg).partition("\n")[0])
        return record

    logging.setLogRecordFactory(make_record)


def watch_futures() -> None:
    """An executor keeps the exception of a task in its future, and says nothing if nobody reads that."""
    store = Future.set_exception

    def set_exception(future: Future[object], exception: BaseException | None) -> None:
        if exception is not None and _is_of_user(exception):
            setattr(future, "_zoobreak_unread", exception)
            report("future", exception)
        store(future, exception)

    setattr(Future, "set_exception", set_exception)
    for name in "result", "exception":
        setattr(Future, name, _noting_read(getattr(Future, name)))


def _noting_read(read: Callable[[Future[object], float | None], object]) -> Callable[[Future[object]], object]:
    def read_and_note(future: Future[object], timeout: float | None = None) -> object:
        try:
            return read(future, timeout)
        finally:
            unread = vars(future).pop("_zoobreak_unread", None)
            if unread is not None:
                report("read", unread)

    return read_and_note
