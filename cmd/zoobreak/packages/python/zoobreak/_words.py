"""The words and frames in which checkers and failed tests talk to zoobreak."""
from __future__ import annotations

import os
import traceback
from typing import TypedDict
from urllib.parse import quote, unquote_to_bytes

MAX_FRAMES = 20
MAX_MESSAGE = 2000


class Frame(TypedDict):
    function: str
    file: str
    line: int


def join(*words: str | int) -> str:
    return " ".join(quote(str(word), errors="backslashreplace") or "%" for word in words)


def split(line: bytes) -> list[bytes]:
    return [b"" if word == b"%" else unquote_to_bytes(word) for word in line.split()]


def message_of(error: BaseException) -> str:
    try:
        return str(error)
    except Exception:  # the program would not have met this
        return ""


def describe(error: BaseException, message: str, here: bool = False) -> list[str | int]:
    """Returns a message, followed by the user's frames of an exception or of this call, innermost first."""
    stack = traceback.extract_stack() if here else traceback.extract_tb(error.__traceback__)
    frames = [f for f in reversed(stack) if is_users(f.filename)]
    words: list[str | int] = [message[:MAX_MESSAGE]]
    for frame in frames[:MAX_FRAMES]:
        words += [frame.name, os.path.relpath(frame.filename), frame.lineno or 0]
    return words


def is_users(file: str) -> bool:
    installed = not {"site-packages", "dist-packages"}.isdisjoint(file.split(os.sep))
    standard = file.startswith(("<", os.path.dirname(os.__file__) + os.sep))
    return not installed and not standard and os.path.dirname(file) != os.path.dirname(__file__)
