"""Gives an inner pytest the arguments that the outer one has for a parametrized test.

A case is selected by its id, and its arguments are computed again. They differ if they come from a variable, the clock or the
order of a set, and the id need not show that.
"""
from __future__ import annotations

import base64
import hashlib
import json
import os
import pickle
from collections.abc import Iterator, Mapping
from enum import Enum
from pathlib import PurePath

import pytest

from ._hunt import SetupError

VARIABLE = "ZOOBREAK_ARGUMENTS"  # it is passed on by name, so nothing stores it
MAX_PICKLED = 60_000  # of all arguments; Linux allows a variable 128 KiB
MAX_DEPTH = 8


def arguments_of(item: pytest.Item) -> dict[str, object]:
    arguments: dict[str, object] = getattr(getattr(item, "callspec", None), "params", {})
    return arguments


def export(item: pytest.Item) -> str:
    """Returns the value of VARIABLE. It has a sum of each argument, and the argument itself if that can be sent."""
    exported, room = {}, MAX_PICKLED
    for name, value in arguments_of(item).items():
        try:
            pickled = pickle.dumps(value)
        except Exception:  # it may be a lambda or a connection, and objects raise what they like
            pickled = b""
        pickled = pickled if len(pickled) <= room else b""
        room -= len(pickled)
        exported[name] = [_sum(value), base64.b64encode(pickled).decode()]
    return json.dumps(exported)


def adopt(item: pytest.Item, simulated: list[str]) -> Iterator[str]:
    """Replaces the arguments that differ, and yields their names.

    One is meant to differ if it has gained a simulated text, such as the servers' address or a variable of the marker.
    """
    own = arguments_of(item)
    for name, (expected, pickled) in json.loads(os.environ.get(VARIABLE) or "{}").items():
        if name in own and _sum(own[name]) == expected:
            continue
        try:
            outside = [pickle.loads(base64.b64decode(pickled))]
        except Exception:
            outside = []
        if any(_describe(own.get(name)).count(text) > _describe(outside).count(text) for text in simulated):
            continue
        if not outside:
            raise SetupError(f"the argument {name} of {item.name} has another value in the simulator, and cannot be pickled; "
                             "if it comes from a variable, pass that on with the marker's env")
        own[name], = outside
        yield name


def _sum(value: object) -> str:
    return hashlib.sha256(_describe(value).encode(errors="backslashreplace")).hexdigest()[:16]


def _describe(value: object, within: tuple[int, ...] = ()) -> str:
    """Returns a text that equal values have in any process. So it has no address, and no order of a set."""
    if value is None or isinstance(value, (str, bytes, int, float, complex, range, Enum, PurePath)):
        return repr(value)
    if id(value) in within or len(within) == MAX_DEPTH:
        return "..."
    within += (id(value),)
    kind = type(value)
    if isinstance(value, type) or callable(value) and hasattr(value, "__qualname__") or kind is type(os):
        return str(getattr(value, "__qualname__", None) or getattr(value, "__name__"))
    if isinstance(value, (list, tuple)):
        parts = [_describe(element, within) for element in value]
    elif isinstance(value, (set, frozenset)):
        parts = sorted(_describe(element, within) for element in value)
    elif isinstance(value, Mapping):
        parts = sorted(_describe(pair, within) for pair in value.items())
    elif kind.__module__ in ("datetime", "decimal", "fractions", "uuid", "ipaddress", "re", "collections"):
        parts = [repr(value)]
    else:
        slots = [name for base in kind.__mro__ for name in vars(base).get("__slots__", ()) if not name.startswith("__")]
        fields = {**getattr(value, "__dict__", {}), **{name: getattr(value, name, None) for name in slots}}
        parts = [f"{name}={_describe(field, within)}" for name, field in fields.items()]
    return f"{kind.__qualname__}({', '.join(parts)})"
