"""Finds out what the arguments of a test would be without the user's variables, which a client lacks.

An argument can be computed from a variable in any way, so only a second collection can show that it depends on one. That is made
once for a file, and only if the user's code names a variable that is set.
"""
from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
from collections.abc import Collection
from functools import lru_cache
from pathlib import Path
from types import ModuleType

import pytest

from ._arguments import sums_of
from ._commands import collecting_pytest, name_of
from ._words import is_users

ANSWER = "ZOOBREAK_ARGUMENTS_FILE"  # where the pytest that only collects writes the sums
MAX_SECONDS = 120
# Clients have these too, except for the shell's "_", which is a common text.
SHARED = re.compile(r"_|PATH|HOME|LD_LIBRARY_PATH|JAVA_HOME|CLASSPATH|VIRTUAL_ENV|TZ|(PYTHON|PYENV_|PYTEST_|ZOOBREAK_).*")


def sums_without_variables(item: pytest.Item, passed_on: Collection[str]) -> dict[str, str]:
    """Returns a sum for each argument, or none if the arguments cannot depend on a variable or need one."""
    lacking = sorted(name for name in _named_by_user() if name in os.environ and name not in passed_on and not SHARED.fullmatch(name))
    if not lacking or _has_session_hooks(item.config):
        return {}
    return _collect(tuple(collecting_pytest(item)), item.config.invocation_params.dir, tuple(lacking)).get(name_of(item), {})


def _has_session_hooks(config: pytest.Config) -> bool:
    """A second pytest would run them outside the simulator, where they may stop a server or remove a file that this one needs."""
    hooks = config.hook.pytest_sessionstart, config.hook.pytest_sessionfinish, config.hook.pytest_unconfigure
    codes = [getattr(each.function, "__code__", None) for hook in hooks for each in hook.get_hookimpls()]
    return any(code is not None and is_users(code.co_filename) for code in codes)


def _named_by_user() -> set[str]:
    modules = [module for module in list(sys.modules.values()) if type(module) is ModuleType]  # looking at a lazy one would load it
    files = [vars(module).get("__file__") for module in modules]
    return {name for file in files if isinstance(file, str) and file.endswith(".py") and is_users(file) for name in _quoted_in(file)}


@lru_cache(maxsize=None)
def _quoted_in(file: str) -> list[str]:
    try:
        return re.findall(r"""["'](\w+)["']""", Path(file).read_text(errors="replace"))
    except OSError:
        return []


@lru_cache(maxsize=None)
def _collect(command: tuple[str, ...], cwd: Path, lacking: tuple[str, ...]) -> dict[str, dict[str, str]]:
    env = {name: value for name, value in os.environ.items() if name not in (*lacking, "PYTEST_ADDOPTS")}  # the command has those
    with tempfile.NamedTemporaryFile() as file:
        try:
            subprocess.run(command, cwd=cwd, env={**env, ANSWER: file.name}, timeout=MAX_SECONDS,
                           stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            sums: dict[str, dict[str, str]] = json.load(file)
        except (subprocess.TimeoutExpired, ValueError):  # each client then keeps its own arguments, with a warning
            return {}
    return sums


def answer(collected: list[pytest.Item]) -> bool:
    """Reports whether this pytest was started only to write the sums."""
    if ANSWER in os.environ:
        Path(os.environ[ANSWER]).write_text(json.dumps({name_of(item): sums_of(item) for item in collected}))
    return ANSWER in os.environ
