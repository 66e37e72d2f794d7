"""Finds out what the arguments of a test would be without the user's variables, which a client lacks.

An argument can be computed from a variable in any way, so only a second collection can show that it depends on one. That is made
once for a file, and only if the user's code names a variable that is set. It runs outside the simulator, beside the user's own
pytest, so it must change nothing.
"""
from __future__ import annotations

import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Callable, Collection
from functools import lru_cache
from pathlib import Path
from types import ModuleType
from typing import Any, NoReturn

import pytest

from ._arguments import sums_of
from ._commands import collecting_pytest, name_of
from ._words import is_users

ANSWER = "ZOOBREAK_ARGUMENTS_FILE"  # where the pytest that only collects writes the sums
MAX_SECONDS = 120
# Clients have these too, except for the shell's "_", which is a common text.
SHARED = re.compile(r"_|PATH|HOME|LD_LIBRARY_PATH|JAVA_HOME|CLASSPATH|VIRTUAL_ENV|TZ|(PYTHON|PYENV_|PYTEST_|ZOOBREAK_).*")

# The audit events that change files, or reach other processes.
EFFECTS = re.compile(r"os\.(ch(mod|own)|exec|fork|forkpty|kill|killpg|link|mkdir|posix_spawn|remove|rename|rmdir|symlink|system)"
                     r"|os\.(truncate|utime)|subprocess\.Popen|socket\.(connect|sendto|sendmsg)|sqlite3\.connect")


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
            subprocess.run(command, cwd=cwd, env={**env, ANSWER: file.name, "PYTHONDONTWRITEBYTECODE": "1"}, timeout=MAX_SECONDS,
                           stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
            sums: dict[str, dict[str, str]] = json.load(file)
        except (subprocess.TimeoutExpired, ValueError):  # each client then keeps its own arguments, with a warning
            return {}
    return sums


def forbid_effects() -> None:
    """Makes the pytest that only collects end without an answer, before the user's code can change anything."""
    if ANSWER not in os.environ:
        return
    end = os._exit

    def end_at_effect(event: str, arguments: tuple[Any, ...]) -> None:
        if _has_effect(event, arguments) and _is_called_by_user():
            end(1)

    sys.addaudithook(end_at_effect)


def _has_effect(event: str, arguments: tuple[Any, ...]) -> bool:
    if event == "open":
        is_file = isinstance(arguments[0], (str, bytes, os.PathLike)) and arguments[0] != os.devnull
        return is_file and bool(arguments[2] & (os.O_WRONLY | os.O_RDWR))
    if event == "os.mkdir" and arguments[2] == -1:  # many a conftest.py makes sure of a folder, which the first collection has made
        return not os.path.isdir(arguments[0])
    return bool(EFFECTS.fullmatch(event))


def _is_called_by_user() -> bool:
    """What a library does when it is imported is its own business."""
    files = (frame.f_code.co_filename for frame, _ in traceback.walk_stack(sys._getframe()))
    return any(is_users(file) for file in itertools.takewhile(lambda file: not file.startswith("<frozen importlib"), files))


def answer(collected: list[pytest.Item], end: Callable[[int], NoReturn]) -> None:
    """Ends a pytest that was started only to write the sums, without its exit handlers."""
    if ANSWER in os.environ:
        Path(os.environ[ANSWER]).write_text(json.dumps({name_of(item): sums_of(item) for item in collected}))
        end(0)
