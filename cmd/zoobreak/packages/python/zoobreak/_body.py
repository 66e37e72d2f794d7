"""Declares where the function of an existing test begins and ends, so that no reply is lost in its set-up or its teardown."""
from __future__ import annotations

import contextlib
import functools
import inspect
import types
import unittest
from collections.abc import Callable, Generator, Iterator

import pytest

from ._output import emit


@contextlib.contextmanager
def _declared() -> Iterator[None]:
    emit("\nzoobreak: test-body began")
    try:
        yield
    finally:
        emit("\nzoobreak: test-body ended")


def _declaring(method: Callable[[], object]) -> Callable[[object], object]:
    @functools.wraps(method)
    def call(_self: object) -> object:
        __tracebackhide__ = True
        with _declared():
            return method()

    return call


def _runs_own_set_up(item: pytest.Function) -> bool:
    """pytest calls setUp and tearDown as part of such a test. It does not let a plugin replace a coroutine."""
    return isinstance(item.instance, unittest.TestCase) and not inspect.iscoroutinefunction(item.obj)


class Body:
    """A plugin for the one test that a process is judged by."""

    def __init__(self, item: pytest.Item) -> None:
        self.item = item

    def enclose(self, item: pytest.Item) -> Generator[None, object, None]:
        if item is not self.item:
            yield
        elif isinstance(item, pytest.Function) and _runs_own_set_up(item):
            method = item.obj
            item.obj = types.MethodType(_declaring(method), item.instance)
            yield
            item.obj = method
        else:
            with _declared():
                yield

    pytest_runtest_call = pytest.hookimpl(hookwrapper=True, trylast=True)(enclose)
