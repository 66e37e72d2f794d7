"""Refuses an unknown option or key of the configuration that is close to a setting, and names that setting."""
from __future__ import annotations

import difflib

import pytest

from ._table import SETTINGS


class Spelling:
    """Its hooks run after the first conftest.py files, which may define such names for themselves."""

    def check_options(self, parser: pytest.Parser, args: list[str]) -> None:
        for word in parser.parse_known_and_unknown_args(args)[1]:
            name = word.partition("=")[0]
            if (near := _nearest(name)) and near != name:  # the settings get their options after this hook
                raise pytest.UsageError(f"there is no option {name}; did you mean {near}?")

    pytest_load_initial_conftests = pytest.hookimpl(trylast=True)(check_options)

    def pytest_configure(self, config: pytest.Config) -> None:
        """pytest only warns of an unknown key, and the tests would pass without the setting."""
        for key in config._get_unknown_ini_keys():  # pytest has no public list of them
            if near := _nearest("--" + key):
                raise pytest.UsageError(f"{config.inipath}: there is no key {key}; add {near} to addopts")


def _nearest(option: str) -> str | None:
    """Returns the option of the setting that an unknown one probably means."""
    prefix, _, name = option.lower().replace("_", "-").partition("zoobreak-")
    near = difflib.get_close_matches(name, SETTINGS, n=1, cutoff=0.75)
    return f"--zoobreak-{near[0]}" if prefix == "--" and near else None
