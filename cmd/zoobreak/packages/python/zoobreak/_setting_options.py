"""Gives each setting an option of pytest. Releases add settings, so an option that the project has defined itself keeps its name."""
from __future__ import annotations

from collections.abc import Generator

import pytest

from ._table import LEVELS, SETTINGS

PLUGIN = "zoobreak-setting-options"  # the name under which SettingOptions is registered


def _option(name: str) -> str:
    return f"--zoobreak-{name}"


def _destination(name: str) -> str:
    return "zoobreak_" + name.replace("-", "_")


class SettingOptions:
    """Adds the options after those of the first conftest.py files."""

    def __init__(self, parser: pytest.Parser, plugins: pytest.PytestPluginManager) -> None:
        self.parser = parser
        self.names: list[str] = []  # of the settings that have got their option
        if any(str(getattr(plugin, "__file__", "")).endswith("conftest.py") for plugin in plugins.get_plugins()):
            self.add()  # a conftest.py loads this plugin, so it is too late for the hook below

    def load_conftests(self, early_config: pytest.Config, args: list[str]) -> Generator[None, object, None]:
        """pytest looks for those files beside the paths among the arguments, and takes the value of an unknown option for a path."""
        early_config.known_args_namespace.file_or_dir = self.parser.parse_known_args(_without_options(args)).file_or_dir
        yield
        self.add()

    pytest_load_initial_conftests = pytest.hookimpl(hookwrapper=True)(load_conftests)

    def add(self) -> None:
        groups = [*self.parser._groups, self.parser._anonymous]  # pytest has no public list of options
        taken = {name for group in groups for option in group.options for name in option.names()}
        for name in SETTINGS:
            if _option(name) not in taken:
                self.add_option(name)

    def add_option(self, name: str) -> None:
        group, (form, usage) = self.parser.getgroup("zoobreak"), SETTINGS[name]
        self.names.append(name)
        if form:
            group.addoption(_option(name), action="append", dest=_destination(name), metavar=form.upper(), help=usage)
        else:
            group.addoption(_option(name), action="store_true", dest=_destination(name), help=usage)
        for level in LEVELS.get(name, []):  # a switch with an optional value would take the path that follows it
            group.addoption(f"{_option(name)}={level}", action="store_const", const=level, dest=_destination(name), default=False,
                            help=f"the same at level {level}")

    def given(self, config: pytest.Config) -> dict[str, object]:
        return {name: config.getoption(_option(name)) or None for name in self.names}


def _without_options(args: list[str]) -> list[str]:
    options = [_option(name) for name in SETTINGS]
    valued = [_option(name) for name, (form, _) in SETTINGS.items() if form]
    return [word for before, word in zip(["", *args], args) if before not in valued and str(word).partition("=")[0] not in options]
