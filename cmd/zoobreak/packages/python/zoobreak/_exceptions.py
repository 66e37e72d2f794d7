"""Reports the exceptions that the output of an inner pytest would not show. zoobreak decides which of them matter.

These hooks run inside the user's calls. They raise no error, and leave the program's objects and tracebacks as they are.
A thread can be delayed where a hook writes, and saved plans know that point by the hook's name. So neither may change.
"""
from __future__ import annotations

import functools
import logging
import os
import sys
import threading
import traceback
from collections.abc import Callable
from concurrent.futures import Future
from types import CodeType

from ._output import emit, emit_aside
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


def report(event: str, error: BaseException, heading: str = "", aside: bool = False) -> None:
    words = describe(error, message_of(error))
    if event.startswith("logged") and len(words) > 1:
        words += _catching_library(error)
    line = "\nzoobreak: " + join("test-exception", event, heading, type(error).__name__, *words)
    if aside:
        emit_aside(line)
    else:
        emit(line)


def _catching_library(error: BaseException) -> list[str | int]:
    """Returns the outermost frame of an exception, unless that is the user's."""
    frame, line = next(traceback.walk_tb(error.__traceback__))
    return [] if is_users(frame.f_code.co_filename) else [frame.f_code.co_name, frame.f_code.co_filename, line or 0]


def _is_of_user(error: BaseException) -> bool:
    return any(is_users(frame.f_code.co_filename) for frame, _ in traceback.walk_tb(error.__traceback__))


class _FirstFactory:
    """The factory of records with which the test began."""

    def __init__(self) -> None:
        self.make = logging.getLogRecordFactory()
        self.was_read = self.was_dropped = False
        get, replace = logging.getLogRecordFactory, logging.setLogRecordFactory

        @functools.wraps(get)
        def get_and_note() -> Callable[..., logging.LogRecord]:
            self.was_read |= not _thread.is_in_hook
            return get()

        @functools.wraps(replace)
        def replace_and_note(factory: Callable[..., logging.LogRecord]) -> None:
            self.was_dropped |= not self.was_read  # a program that has not read it can neither call it nor restore it
            replace(factory)

        setattr(logging, "getLogRecordFactory", get_and_note)
        setattr(logging, "setLogRecordFactory", replace_and_note)

    def has_made(self, record: logging.LogRecord, maker: CodeType) -> bool:
        """Only the records that have come through it are in the digest of a run. Other code names their class."""
        names_class = type(record).__name__ in maker.co_names and maker is not getattr(self.make, "__code__", None)
        if self.was_dropped or names_class:
            return False
        return type(record) in (logging.LogRecord, self.make) or logging.getLogRecordFactory() is self.make


def watch_log() -> None:
    """pytest drops the log of a pass. The factory of records stays a class, because programs derive their own from it."""
    initialize: Callable[..., None] = logging.LogRecord.__init__
    factory, prints_errors = _FirstFactory(), os.environ.pop("ZOOBREAK_PRINTS_ERRORS", None)

    @functools.wraps(initialize)
    def initialize_and_look(self: logging.LogRecord, /, *arguments: object, **keywords: object) -> None:
        initialize(self, *arguments, **keywords)
        observe(functools.partial(_look_at_record, self, sys._getframe(1).f_code, factory))
        if prints_errors:
            observe(functools.partial(_print_caught_error, self))

    setattr(logging.LogRecord, "__init__", initialize_and_look)


def _error_of(record: logging.LogRecord) -> BaseException | None:
    error = record.exc_info[1] if isinstance(record.exc_info, tuple) and len(record.exc_info) == 3 else None
    return error if isinstance(error, BaseException) else None


def _look_at_record(record: logging.LogRecord, maker: CodeType, first_factory: _FirstFactory) -> None:
    """What the user's own code logs it has handled, unless that is an assertion."""
    error = _error_of(record)
    if error is None or not (record.name == "asyncio" or _is_of_user(error)):
        return
    if isinstance(error, AssertionError) or not is_users(record.pathname):
        heading = record.msg if isinstance(record.msg, str) else ""  # any other object is formatted only if a handler wants it
        heading = heading.partition("\n")[0]
        if first_factory.has_made(record, maker):
            report("logged", error, heading)
        else:
            report("logged-2", error, heading, aside=True)


def _print_caught_error(record: logging.LogRecord) -> None:
    """Prints an error of the language itself that the user's code has logged, so that it is judged as in any other program."""
    error = _error_of(record)
    is_of_language = type(error).__module__ == "builtins" and not isinstance(error, (AssertionError, OSError))
    if error is None or not is_of_language or not is_users(record.pathname):
        return
    heading = [record.msg.partition("\n")[0]] if isinstance(record.msg, str) else []
    stack = [f'  File "{f.f_code.co_filename}", line {line}, in {f.f_code.co_name}' for f, line in traceback.walk_tb(error.__traceback__)]
    emit_aside("\n".join(["", *heading, *stack, f"{type(error).__name__}: " + message_of(error).partition("\n")[0]]))


# The ids of the futures whose exceptions are unread, each with whether concurrent.futures.wait has looked at it.
_unread: dict[int, bool] = {}


def watch_futures() -> None:
    """An executor keeps the exception of a task in its future, and says nothing if nobody reads that.

    asyncio reads it to fill a future of its own, and then logs the exception if nobody reads that one.
    """
    store = Future.set_exception

    @functools.wraps(store)
    def set_exception(self: Future[object], exception: BaseException | None) -> None:
        observe(functools.partial(_note_stored, self, exception))
        try:
            store(self, exception)
        except BaseException as raised:
            _hide_frame(raised)
            raise

    setattr(Future, "set_exception", set_exception)
    for name in "result", "exception", "_get_snapshot":  # asyncio calls the last from Python 3.15 on
        if hasattr(Future, name):
            setattr(Future, name, _noting_read(getattr(Future, name)))


def _noting_read(read: Callable[..., object]) -> Callable[..., object]:
    @functools.wraps(read)
    def read_and_note(self: Future[object], /, *arguments: object, **keywords: object) -> object:
        try:
            return read(self, *arguments, **keywords)
        except BaseException as raised:
            _hide_frame(raised)
            raise
        finally:
            if id(self) in _unread:
                caller = sys._getframe().f_back
                is_wait = read.__name__ == "exception" and caller is not None and caller.f_globals.get("__name__") == Future.__module__
                observe(functools.partial(_note_read, self, is_wait))
            del self  # the exception refers to this frame, and would keep its future alive

    return read_and_note


def _hide_frame(raised: BaseException) -> None:
    """Takes a hook out of a traceback. Python before 3.11 puts it back."""
    if raised.__traceback__ is not None:
        BaseException.with_traceback(raised, raised.__traceback__.tb_next)


def _note_stored(future: Future[object], error: object) -> None:
    if getattr(future, "_state") in ("PENDING", "RUNNING"):  # any other future refuses it
        _unread.pop(id(future), None)  # of an earlier future at this address
        if isinstance(error, BaseException) and _is_of_user(error):
            _unread[id(future)] = False
            report("future", error)


def _note_read(future: Future[object], is_wait: bool) -> None:
    """The function wait only looks whether a task has failed."""
    error, was_tested = getattr(future, "_exception"), _unread[id(future)]
    if error is None or is_wait and was_tested:
        return
    if is_wait:
        _unread[id(future)] = True
        report("tested", error)
    else:
        del _unread[id(future)]
        report("read", error, aside=was_tested)
