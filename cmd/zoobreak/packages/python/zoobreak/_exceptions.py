"""Reports the exceptions that the output of an inner pytest would not show. zoobreak decides which of them matter.

These hooks run inside the user's calls. They raise no error, and leave the program's objects and tracebacks as they are.
"""
from __future__ import annotations

import functools
import logging
import sys
import threading
import traceback
from collections.abc import Callable
from concurrent.futures import Future
from types import FrameType

from ._output import emit
from ._words import describe, is_users, join, message_of


class _Thread(threading.local):
    is_in_hook = False


_thread = _Thread()


def observe(look: Callable[[], None]) -> None:
    """Calls a part of a hook. That may run the user's __str__, which must not enter a hook again."""
    if _thread.is_in_hook:
        return
    _thread.is_in_hook = True
    try:
        look()
    except Exception:  # the program would not have met it
        pass
    finally:
        _thread.is_in_hook = False


def report(event: str, error: BaseException, heading: str = "") -> None:
    words = describe(error, message_of(error))
    if event.startswith("logged") and len(words) > 1:
        words += _catching_library(error)
    emit("\nzoobreak:", join("test-exception", event, heading, type(error).__name__, *words))


def _catching_library(error: BaseException) -> list[str | int]:
    """Returns the outermost frame of an exception, unless that is the user's."""
    frame, line = next(traceback.walk_tb(error.__traceback__))
    return [] if is_users(frame.f_code.co_filename) else [frame.f_code.co_name, frame.f_code.co_filename, line or 0]


def _is_of_user(error: BaseException) -> bool:
    return any(is_users(frame.f_code.co_filename) for frame, _ in traceback.walk_tb(error.__traceback__))


def watch_log() -> None:
    """pytest drops the log of a pass. The factory of records stays a class, because programs derive their own from it."""
    initialize: Callable[..., None] = logging.LogRecord.__init__
    factory = logging.getLogRecordFactory()

    @functools.wraps(initialize)
    def initialize_and_look(self: logging.LogRecord, /, *arguments: object, **keywords: object) -> None:
        initialize(self, *arguments, **keywords)
        observe(lambda: _look_at_record(self, factory))

    setattr(logging.LogRecord, "__init__", initialize_and_look)


def _look_at_record(record: logging.LogRecord, first_factory: object) -> None:
    """What the user's own code logs it has handled, unless that is an assertion."""
    error = record.exc_info[1] if isinstance(record.exc_info, tuple) and len(record.exc_info) == 3 else None
    if not isinstance(error, BaseException) or not (record.name == "asyncio" or _is_of_user(error)):
        return
    if isinstance(error, AssertionError) or not is_users(record.pathname):
        heading = record.msg if isinstance(record.msg, str) else ""  # any other object is formatted only if a handler wants it
        # Level 1 of strict includes only the records that have come through the first factory.
        is_level_1 = type(record) is logging.LogRecord or logging.getLogRecordFactory() is first_factory
        report("logged" if is_level_1 else "logged-2", error, heading.partition("\n")[0])


def watch_futures() -> None:
    """An executor keeps the exception of a task in its future, and says nothing if nobody reads that."""
    setattr(Future, _StoredException.NAME, _StoredException())


class _StoredException:
    """The attribute in which a future keeps its exception. Unlike a wrapped method, it sees each read, and is in no traceback.

    asyncio reads it to fill a future of its own, and then logs the exception if nobody reads that one.
    """

    NAME = "_exception"

    def __init__(self) -> None:
        self.unread: set[int] = set()  # the ids of futures; a new one at the same address begins by storing None

    def __set__(self, future: object, value: object) -> None:
        vars(future)[self.NAME] = value
        self.unread.discard(id(future))
        if isinstance(value, BaseException) and sys._getframe(1).f_code.co_name == "set_exception":
            observe(functools.partial(self.note_stored, id(future), value))

    def __get__(self, future: object, owner: object = None) -> object:
        if future is None or self.NAME not in vars(future):
            raise AttributeError(self.NAME)  # as without this hook
        value = vars(future)[self.NAME]
        if id(future) in self.unread:
            observe(functools.partial(self.note_read, id(future), value, sys._getframe(1)))
        return value

    def __delete__(self, future: object) -> None:
        self.__get__(future)
        del vars(future)[self.NAME]

    def note_stored(self, future: int, error: BaseException) -> None:
        if _is_of_user(error):
            self.unread.add(future)
            report("future", error)

    def note_read(self, future: int, error: BaseException, reader: FrameType) -> None:
        if reader.f_code.co_name == "__repr__":
            return
        if reader.f_code.co_name == "exception" and _is_of_executors(reader.f_back):  # wait looks whether a task has failed
            report("tested", error)
            return
        self.unread.discard(future)
        report("read", error)


def _is_of_executors(frame: FrameType | None) -> bool:
    return frame is not None and frame.f_globals.get("__name__") == Future.__module__
