"""Passes the settings of markers and of the command line on to zoobreak, which checks them and reads the variables itself."""
from __future__ import annotations

import datetime
from collections.abc import Iterable, Mapping

import pytest

from ._table import LEVELS, SETTINGS

# Those that Python reserves end in an underscore. The marker's older name for "with" is faults.
KEYWORDS = {name.replace("-", "_") + "_" * (name in ("for", "with")): name for name in SETTINGS}


def add_options(group: pytest.OptionGroup) -> None:
    for name, (form, usage) in SETTINGS.items():
        if form:
            group.addoption(f"--zoobreak-{name}", action="append", metavar=form.upper(), help=usage)
        else:
            group.addoption(f"--zoobreak-{name}", action="store_true", help=usage)
        for level in LEVELS.get(name, []):  # a switch with an optional value would take the path that follows it
            group.addoption(f"--zoobreak-{name}={level}", action="store_const", const=level, dest=f"zoobreak_{name}", default=False,
                            help=f"the same at level {level}")


def of_command_line(config: pytest.Config) -> list[str]:
    given = {name: config.getoption(f"--zoobreak-{name}") or None for name in SETTINGS}
    return ["--settings-from=option", *as_flags(given)]


def as_flags(settings: Mapping[str, object]) -> list[str]:
    """A value of None is not set. Of a mapping, such as patterns with their reasons, only the keys count."""
    return [f"--set={name}={text}" for name, value in settings.items() for text in _texts(value)]


def _texts(value: object) -> list[str]:
    if value is None:
        return []
    if isinstance(value, datetime.timedelta):
        return [f"{value.total_seconds():f}s"]
    if isinstance(value, Iterable) and not isinstance(value, str):
        return [str(element) for element in value]
    return [str(value)]
