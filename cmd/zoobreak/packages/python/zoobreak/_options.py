"""Decides which options of the outer pytest an inner one gets.

pytest has no public way to ask who has defined an option. So all are passed on, except those that are known to be about the
session as a whole. An option that is dropped could turn a failing test into a passing one; one too many is only noise.
"""
from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterator
from pathlib import Path

import pytest

# These select, order, repeat or report tests, or are set for the inner pytest in any case.
OF_PYTEST = """
    assert basetemp cache-clear cache-show capture co code-highlight collect-in-virtualenv collect-only collectonly color
    config-file continue-on-collection-errors debug deselect disable-pytest-warnings disable-warnings doctest-.* durations
    durations-min exitfirst failed-first ff force-short-summary full-trace fulltrace ignore ignore-glob junit-?prefix junit-?xml
    keep-?duplicates last-failed last-failed-no-failures lf lfnf log-(auto-indent|cli-.*|date-format|disable|file.*|format)
    max-warnings maxfail new-first nf no-fold-skipped no-header no-showlocals no-summary pastebin pdb pdbcls pyargs quiet
    report-chars rootdir runxfail setup-?(only|plan|show) show-capture showlocals stepwise(-reset|-skip)? strict(-config|-markers)?
    sw(-reset|-skip)? tb trace trace-?config verbose verbosity xfail-tb zoobreak-.*
"""
# The same of plugins, by their registered names. Without the plugin, a conftest.py may define such an option.
OF_PLUGINS = {
    "xdist": "numprocesses maxprocesses dist tx max-worker-restart maxschedchunk looponfail",
    "pytest_cov": "cov cov-.* no-cov no-cov-on-fail",
    "html": "html self-contained-html",
    "rerunfailures": "reruns reruns-.* force-reruns only-rerun rerun-except",
    "timeout": "timeout timeout[-_]method session-timeout",
    "allure_pytest": "alluredir",
}
OPTION = re.compile(r"--?[A-Za-z_][^\s=]*(=|$)|-[A-Za-z]")


class CommandLine:
    """Keeps the parser, which pytest shows only to the hook pytest_addoption."""

    def __init__(self, parser: pytest.Parser) -> None:
        self.parser = parser

    def forwarded(self, config: pytest.Config) -> list[str]:
        """Returns the options that decide what a test does, with their values."""
        words = _words(config)
        names = " ".join([OF_PYTEST, *(names for plugin, names in OF_PLUGINS.items() if config.pluginmanager.hasplugin(plugin))])
        # pytest reserves the lower-case letters. Of those, only -o and -p decide what a test does.
        stays_outside = re.compile("--({})(=|$)|-[a-nq-z]".format("|".join(names.split())))
        result = []
        for option in _options(words):
            if not stays_outside.match(option[0]):
                paths = self._count_paths(words + option) - self._count_paths(words)
                result += option[:len(option) - paths]
        return result

    def _count_paths(self, words: list[str]) -> int:
        """Only the parser knows whether a word after an option is its value, or names tests."""
        known, unknown = self.parser.parse_known_and_unknown_args(words)
        return len(known.file_or_dir) + len(unknown)


def _words(config: pytest.Config) -> list[str]:
    """Returns the arguments up to "--". The inner pytest reads the addopts of the configuration file by itself."""
    words = []
    for word in shlex.split(os.environ.get("PYTEST_ADDOPTS", "")) + [str(arg) for arg in config.invocation_params.args]:
        file = Path(config.invocation_params.dir, word[1:])
        words += file.read_text().splitlines() if word.startswith("@") and file.is_file() else [word]
    return words[:words.index("--")] if "--" in words else words


def _options(words: list[str]) -> Iterator[list[str]]:
    """Yields each option with the words up to the next one."""
    starts = [i for i, word in enumerate(words) if OPTION.match(word)]
    for start, end in zip(starts, starts[1:] + [len(words)]):
        yield words[start:end]
