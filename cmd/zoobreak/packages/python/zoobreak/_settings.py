"""Passes the settings of markers and of the command line on to zoobreak, which checks them and reads the variables itself."""
from __future__ import annotations

import datetime
from collections.abc import Iterable, Mapping

import pytest

from ._setting_options import PLUGIN, SettingOptions
from ._table import SETTINGS

# Those that Python reserves end in an underscore. The marker's older name for "with" is faults.
KEYWORDS = {name.replace("-", "_") + "_" * (name in ("for", "with")): name for name in SETTINGS}


def of_command_line(config: pytest.Config) -> list[str]:
    options = config.pluginmanager.get_plugin(PLUGIN)
    assert isinstance(options, SettingOptions)
    return ["--settings-from=option", *as_flags(options.given(config))]


def of_marker(keywords: Mapping[str, object]) -> dict[str, object]:
    """A false value turns off a pattern or a list of names, as in expect=HAS_BUG and "process-crash"."""
    return {KEYWORDS[name]: (value or None) if name in ("expect", "packages") else value for name, value in keywords.items()}


def as_flags(settings: Mapping[str, object]) -> list[str]:
    """A value of None is not set. Of a mapping, such as patterns with their reasons, only the keys count."""
    return [f"--set={name}={text}" for name, value in settings.items() for text in texts(value)]


def texts(value: object) -> list[str]:
    """Returns the values that one keyword gives its setting."""
    if value is None:
        return []
    if isinstance(value, datetime.timedelta):
        return [f"{value.total_seconds():f}s"]
    if isinstance(value, Iterable) and not isinstance(value, str):
        return [str(element) for element in value]
    return [str(value)]
