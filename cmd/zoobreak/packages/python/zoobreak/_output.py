"""Writes the lines that zoobreak reads."""
from __future__ import annotations

import os
import threading

_lock = threading.RLock()  # reentrant, because a signal handler may declare something

_out, _error = 1, 2


def keep_descriptors() -> None:
    """Goes on writing to the present standard output and error when they are redirected, as pytest does to capture them."""
    global _out, _error
    _out, _error = os.dup(1), os.dup(2)


def _new_lock() -> None:
    global _lock
    _lock = threading.RLock()


os.register_at_fork(after_in_child=_new_lock)


def emit(*words: str | int | None) -> None:
    """Writes a line at once, even if sys.stdout is buffered or replaced. Words that are None are left out."""
    _write(_out, (" ".join(str(w) for w in words if w is not None) + "\n").encode(errors="surrogateescape"))


def emit_aside(line: str) -> None:
    """Writes a line at which no thread is delayed. Each call of write is such a point, so a new one would change saved plans."""
    data = (line + "\n").encode(errors="surrogateescape")
    with _lock:
        while data:
            data = data[os.writev(_out, [data]):]


def emit_error(lines: str) -> None:
    _write(_error, lines.encode(errors="backslashreplace"))


def _write(descriptor: int, data: bytes) -> None:
    with _lock:
        while data:
            data = data[os.write(descriptor, data):]


def prose(value: object) -> str | None:
    """Returns a message as one line, or None if it is empty."""
    return " ".join(str(value).splitlines()) or None


def text(value: str | bytes | int) -> str:
    """Returns data that is compared, and so must not be altered to fit on a line."""
    result = value.decode(errors="surrogateescape") if isinstance(value, bytes) else str(value)
    if "\n" in result or "\r" in result:
        raise ValueError(f"zoobreak: {value!r} has a line break, which a declaration cannot hold")
    return result


def word(value: str | bytes | int) -> str:
    """Returns a name that zoobreak would misread if it were empty or had a blank."""
    result = text(value)
    if not result or " " in result or "\t" in result:
        raise ValueError(f"zoobreak: {value!r} must be one word")
    return result
