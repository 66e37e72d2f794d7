"""Keeps an inner pytest from deciding again what the outer one has: which test runs, how often, and for how long."""
from __future__ import annotations

import contextlib
import os
import unittest.case
from collections.abc import Callable, Iterator
from functools import wraps

import pytest

from ._hunt import SetupError

# These skip, repeat, fork or time a test. A name is that of the entry point, or of the module if -p has loaded it.
OUTER_PLUGINS = """
    skipping timeout pytest_timeout rerunfailures pytest_rerunfailures flaky flaky.flaky_pytest_plugin
    pytest-retry pytest_retry.retry_plugin pytest_forked
""".split()


def names_of(item: pytest.Item) -> list[str]:
    return [node.name for node in item.listchain() if isinstance(node, pytest.Class)] + [item.name]


@contextlib.contextmanager
def importing_without_skips() -> Iterator[None]:
    """A module's conditions would come out differently here, because a client lacks most of the user's variables."""
    skip, skip_unittest = pytest.skip, unittest.case.skip

    def skip_no_module(reason: str = "", *, allow_module_level: bool = False, msg: str = "") -> None:
        __tracebackhide__ = True
        if not allow_module_level:
            skip(reason or msg)  # pytest 7 has both names

    setattr(skip_no_module, "Exception", skip.Exception)
    setattr(pytest, "skip", skip_no_module)
    setattr(unittest.case, "skip", lambda reason: lambda test: test)  # skipIf and skipUnless call it
    try:
        yield
    finally:
        setattr(pytest, "skip", skip)
        setattr(unittest.case, "skip", skip_unittest)


def select(config: pytest.Config, collected: list[pytest.Item]) -> pytest.Item:
    """Returns the test of the last argument. The addopts may name others, and a plugin may have put it into another shard."""
    wanted = str(config.invocation_params.args[-1])
    file, _, names = wanted.partition("::")
    path = os.path.normpath(config.invocation_params.dir / file)
    for item in collected:
        if str(item.path) == path and "::".join(names_of(item)) == names:
            return item
    if len(collected) == 1 and str(collected[0].path) == path and ("[" in names) == ("[" in collected[0].name):
        return collected[0]  # a plugin has renamed it
    raise SetupError(f"pytest does not find {wanted} in the simulator; "
                     "if the test or its parameters depend on a variable, pass that on with the marker's env")


def run_once(config: pytest.Config) -> None:
    """Turns off the plugins and hooks that would skip, repeat or time the test. Their options and markers are known by now."""
    plugins = config.pluginmanager
    for name in OUTER_PLUGINS:
        if plugins.has_plugin(name):
            plugins.unregister(name=name)
    for hook in plugins.hook.pytest_runtest_setup.get_hookimpls():
        # The runner's hook sets up the fixtures. The outer pytest has called all others too.
        if hook.plugin_name != "runner" and not hook.hookwrapper and not getattr(hook, "wrapper", False):
            setattr(hook, "function", _without_skips(hook.function))


def reruns_note(item: pytest.Item) -> list[str]:
    """Explains the failure of a test that plain pytest might pass at its second attempt."""
    if not (item.get_closest_marker("flaky") or any(item.config.getoption(name, None) for name in ("reruns", "retries", "force_flaky"))):
        return []
    return [f"a client runs {item.name} only once, and a rerun repeats the hunt with its saved plans (test-differs)"]


def _without_skips(hook: Callable[..., object]) -> Callable[..., None]:
    @wraps(hook)
    def call(*arguments: object) -> None:
        __tracebackhide__ = True
        with contextlib.suppress(pytest.skip.Exception):
            hook(*arguments)

    return call
