"""The commands that run one test: in the simulator, and for the user who replays its plan."""
from __future__ import annotations

import os
import re
import shlex
import shutil
import sys
import unittest

import pytest

from ._decided import names_of
from ._options import CommandLine

INNER = "--zoobreak-inner"
NO_SKIPS = "--zoobreak-no-skips"
COMMAND_LINE = "zoobreak-command-line"  # the name under which the CommandLine is registered
CONFIGURATION_FILES = ("pytest.toml", ".pytest.toml", "pytest.ini", ".pytest.ini", "pyproject.toml", "tox.ini", "setup.cfg")


def name_of(item: pytest.Item) -> str:
    """Returns the word that selects a test, from where pytest was started."""
    return "::".join([_file_of(item), *names_of(item)])


def _file_of(item: pytest.Item) -> str:
    return os.path.relpath(item.path, item.config.invocation_params.dir)


def inner_pytest(item: pytest.Item, with_its_file: bool = False) -> list[str]:
    tests = [*[_file_of(item)] * with_its_file, name_of(item)]
    return [sys.executable, "-m", "pytest", "-s", INNER, *_forwarded(item.config), *_configuration(item.config), *tests]


def collecting_pytest(item: pytest.Item) -> list[str]:
    """Returns an inner pytest that only collects the file of a test."""
    return [*inner_pytest(item)[:-1], "--collect-only", _file_of(item)]


def replay_command(item: pytest.Item, with_its_file: bool = False) -> str:
    """It must run the test, also if the user has needed an option or a variable for that."""
    config = item.config
    words = [*_how_pytest_starts(), *_forwarded(config)]
    if config.getoption("inifilename") or config.getoption("rootdir") or _has_closer_configuration(item):
        words += _configuration(config)
    standing = [*config.getini("addopts"), *shlex.split(os.environ.get("PYTEST_ADDOPTS", ""))]
    for option in "m", "k":
        if any(re.match(f"-[qvxsl]*{option}", word) for word in standing):
            words += [f"-{option}", ""]
    if item.get_closest_marker("skipif") or issubclass(getattr(item, "cls", None) or object, unittest.TestCase):
        words.append(NO_SKIPS)
    if config.getoption("--zoobreak-real"):
        words.append("--zoobreak-real")
    return shlex.join([*words, _file_of(item) if with_its_file else name_of(item)]) + " --zoobreak-plan={plan}"


def _forwarded(config: pytest.Config) -> list[str]:
    command_line = config.pluginmanager.get_plugin(COMMAND_LINE)
    assert isinstance(command_line, CommandLine)
    return command_line.forwarded(config)


def _configuration(config: pytest.Config) -> list[str]:
    start = config.invocation_params.dir
    words = [] if config.inipath is None else ["-c", os.path.relpath(config.inipath, start)]
    return [*words, "--rootdir=" + os.path.relpath(config.rootpath, start)]


def _has_closer_configuration(item: pytest.Item) -> bool:
    """pytest looks for its configuration upwards from the tests that are named, so it can find another for one test alone."""
    below_root = [folder for folder in item.path.parents if item.config.rootpath in folder.parents]
    return any((folder / name).is_file() for folder in below_root for name in CONFIGURATION_FILES)


def _how_pytest_starts() -> list[str]:
    if os.path.basename(sys.argv[0]) != "pytest":
        return [getattr(sys, "orig_argv", [sys.executable])[0], "-m", "pytest"]
    return ["pytest" if shutil.which("pytest") == sys.argv[0] else sys.argv[0]]
