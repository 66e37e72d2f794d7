"""Gives an inner pytest the arguments that the outer one has for a parametrized test.

A case is selected by its id, and its arguments are computed again. They differ if they come from a variable or the order of a set,
and the id need not show that. But an object may also hold the state of its process, such as a host's name, the time or a random id.
A client keeps such an object.
"""
from __future__ import annotations

import base64
import hashlib
import json
import os
import pickle
import socket
from collections.abc import Iterator, Mapping
from enum import Enum
from pathlib import PurePath

import pytest

from ._hunt import SetupError

VARIABLE = "ZOOBREAK_ARGUMENTS"  # it is passed on by name, so nothing stores it
MAX_PICKLED = 60_000  # of all arguments; Linux allows a variable 128 KiB
MAX_DEPTH = 8
MIN_EMBEDDED = 5  # a shorter value of a variable occurs in other texts by chance
MAX_FROM_VARIABLES = 50


def arguments_of(item: pytest.Item) -> dict[str, object]:
    arguments: dict[str, object] = getattr(getattr(item, "callspec", None), "params", {})
    return arguments


def sums_of(item: pytest.Item) -> dict[str, str]:
    return {name: _sum(value) for name, value in arguments_of(item).items()}


def export(item: pytest.Item, without_variables: Mapping[str, str]) -> str:
    """Returns the value of VARIABLE. It has a sum of each argument, and the argument itself if that can be sent.

    A client whose argument has the sum in without_variables differs only because it lacks the user's variables.
    """
    exported, room = {}, MAX_PICKLED
    for name, value in arguments_of(item).items():
        try:
            pickled = pickle.dumps(value)
        except Exception:  # it may be a lambda or a connection, and objects raise what they like
            pickled = b""
        pickled = pickled if len(pickled) <= room else b""
        room -= len(pickled)
        from_variables = _variables_in(value)[:MAX_FROM_VARIABLES]
        exported[name] = [_sum(value), base64.b64encode(pickled).decode(), from_variables, without_variables.get(name)]
    return json.dumps(exported)


def _variables_in(value: object) -> list[str]:
    """Returns the hashes of those parts of an argument that seem to come from the variables of this process."""
    texts = {text.strip() for whole in os.environ.values() for text in (whole, *whole.split(","))}
    long_texts = [text for text in texts if len(text) >= MIN_EMBEDDED]
    return [key for key, leaf in _leaves(value).items()
            if str(leaf).removesuffix(".0") in texts or any(text in str(leaf) for text in long_texts)]


def adopt(item: pytest.Item, simulated: list[str]) -> Iterator[str]:
    """Replaces the arguments that are those of another case, and yields warnings.

    One is meant to differ if it has gained a simulated text, such as the servers' address or a variable of the marker.
    """
    own = arguments_of(item)
    for name, (expected, pickled, from_variables, without_variables) in json.loads(os.environ.get(VARIABLE) or "{}").items():
        if name in own and _sum(own[name]) == expected:
            continue
        try:
            outside = [pickle.loads(base64.b64decode(pickled))]
        except Exception:
            outside = []
        if any(_describe(own.get(name)).count(text) > _describe(outside).count(text) for text in (*simulated, socket.gethostname())):
            continue
        if name not in own and not outside:
            raise SetupError(f"the argument {name} of {item.name} is missing in the simulator, and cannot be pickled; "
                             "if it comes from a variable, pass that on with the marker's env")
        differs = f"the argument {name} comes out differently in the simulator"
        only_lacks_variables = name not in own or _sum(own[name]) == without_variables
        if outside and (only_lacks_variables or _is_another_case(item, own[name], outside[0], from_variables)):
            own[name], = outside
            yield f"{differs}, so the clients got the value from outside; a plan replays only with that value"
        else:
            yield f"{differs}, and each client has kept its own; if it comes from a variable, pass that on with the marker's env"


def _is_another_case(item: pytest.Item, own: object, outside: object, from_variables: list[str]) -> bool:
    """Says whether each part that the client lacks is a switch, comes from a variable, or belongs to another case here."""
    here, there = _leaves(own), _leaves(outside)
    lacking = there.keys() - here.keys()
    if lacking.isdisjoint(from_variables) and set(_variables_in(own)) - there.keys():  # as from ZOOBREAK_INSTANCE
        return False
    of_cases = _leaves([(marker.args, marker.kwargs) for marker in item.iter_markers("parametrize")])
    return all(key in from_variables or key in of_cases or isinstance(there[key], (bool, Enum, type(None))) for key in lacking)


def _leaves(value: object) -> dict[str, object]:
    leaves: dict[str, object] = {}
    _walk(value, leaves, ())
    return leaves


def _sum(value: object) -> str:
    return _hash(_describe(value))


def _hash(text: str) -> str:
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:16]


def _describe(value: object) -> str:
    """Returns a text that equal values have in any process. So it has no address, and no order of a set."""
    return _walk(value, {}, ())


def _walk(value: object, leaves: dict[str, object], within: tuple[int, ...]) -> str:
    """Describes a value, and collects its simple parts by their hashes."""
    if value is None or isinstance(value, (str, bytes, int, float, complex, range, Enum, PurePath)):
        leaves[_hash(repr(value))] = value
        return repr(value)
    if id(value) in within or len(within) == MAX_DEPTH:
        return "..."
    within += (id(value),)
    kind = type(value)
    if isinstance(value, type) or callable(value) and hasattr(value, "__qualname__") or kind is type(os):
        return str(getattr(value, "__qualname__", None) or getattr(value, "__name__"))
    if isinstance(value, (list, tuple)):
        parts = [_walk(element, leaves, within) for element in value]
    elif isinstance(value, (set, frozenset)):
        parts = sorted(_walk(element, leaves, within) for element in value)
    elif isinstance(value, Mapping):
        parts = sorted(_walk(pair, leaves, within) for pair in value.items())
    elif kind.__module__ in ("datetime", "decimal", "fractions", "uuid", "ipaddress", "re", "collections"):
        leaves[_hash(repr(value))] = value
        parts = [repr(value)]
    else:
        slots = [name for base in kind.__mro__ for name in vars(base).get("__slots__", ()) if not name.startswith("__")]
        fields = {**getattr(value, "__dict__", {}), **{name: getattr(value, name, None) for name in slots}}
        parts = [f"{name}={_walk(field, leaves, within)}" for name, field in fields.items()]
    return f"{kind.__qualname__}({', '.join(parts)})"
