"""Tells whether a property has no place to keep state, so that zoobreak may reuse its results."""

from __future__ import annotations

import dis
import re
from collections.abc import Iterator
from types import BuiltinFunctionType, CodeType, FunctionType, ModuleType

_CONSTANTS = (type(None), bool, int, float, str, bytes, range, re.Pattern)
_STORES = {"STORE_GLOBAL", "DELETE_GLOBAL", "STORE_ATTR", "DELETE_ATTR", "IMPORT_NAME"}
# Rewritten assertions use the last two.
_LIBRARIES = {"base64", "collections", "itertools", "json", "math", "re", "struct", "builtins", "_pytest.assertion.rewrite"}


def is_stateless(value: object, callers: tuple[object, ...] = ()) -> bool:
    """Is true for constants, and for functions that reach nothing else. In doubt it is false."""
    if isinstance(value, (tuple, frozenset)):
        return all(is_stateless(item, callers) for item in value)
    if isinstance(value, ModuleType):
        return value.__name__ in _LIBRARIES
    if isinstance(value, BuiltinFunctionType):  # it may be a method of a list
        return is_stateless(value.__self__, callers)
    if isinstance(value, type):
        return value.__module__ in _LIBRARIES
    if isinstance(value, FunctionType):
        return value in callers or _reaches_only_constants(value, (*callers, value))
    return type(value) in _CONSTANTS


def _reaches_only_constants(function: FunctionType, callers: tuple[object, ...]) -> bool:
    code = list(_instructions(function.__code__))
    if function.__closure__ or any(each.opname in _STORES for each in code):
        return False
    names = [function.__globals__.get(each.argval) for each in code if each.opname in ("LOAD_GLOBAL", "LOAD_NAME")]
    defaults = [function.__defaults__, *(function.__kwdefaults__ or {}).values()]
    return is_stateless((*names, *defaults, *vars(function).values()), callers)


def _instructions(code: CodeType) -> Iterator[dis.Instruction]:
    yield from dis.get_instructions(code)
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _instructions(constant)
