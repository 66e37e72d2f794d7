"""Prepares the snapshot from which an inner pytest restarts. docs/design/snapshots.md describes that boot.

The simulator ends it at the first output, and before any module that it does not know. So no code of the user runs in it.
"""
from __future__ import annotations

import ast
import contextlib
import importlib
import logging
import os
import random
import sys
import time
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder
from pathlib import Path
from types import ModuleType

import pytest

from ._exit import STANDARD_LIBRARY


class Boot:
    """A plugin that ends the boot at the start of the session, unless a conftest.py comes before that."""

    def __init__(self) -> None:
        self.random_state: object = random.getstate()
        self.ended = False

    def prepare(self, config: pytest.Config) -> None:
        """Is called before pytest loads the first conftest.py."""
        files = {argument.partition("::")[0] for argument in config.known_args_namespace.file_or_dir}
        test = Path(os.path.normpath(config.invocation_params.dir / str(config.invocation_params.args[-1]).partition("::")[0]))
        before = [file for folder in reversed(test.parents) for name in ("__init__.py", "conftest.py") if (file := folder / name).is_file()]
        plugins = {plugin.__name__.partition(".")[0] for plugin in config.pluginmanager.get_plugins() if isinstance(plugin, ModuleType)}
        if len(files) == 1 and plugins <= {"_pytest", "zoobreak"} and all(config.rootpath in file.parents for file in before):
            import_kazoo([*before, test])
        if any(file.name == "conftest.py" for file in before):
            self.end()

    def pytest_sessionstart(self) -> None:
        self.end()

    def end(self) -> None:
        if self.ended:
            return
        self.ended = True
        os.write(1, b"")
        started = vars(logging)["_startTime"]  # relativeCreated counts from it
        vars(logging)["_startTime"] = time.time_ns() if isinstance(started, int) else time.time()
        if random.getstate() == self.random_state:  # or all seeds of a root would draw the same numbers in this life
            random.seed()


def import_kazoo(files: Sequence[Path]) -> None:
    """Imports the modules of kazoo that the files will import before any other statement, so that they cannot tell."""
    imports = LeadingImports([str(file.parent) for file in files])
    all(imports.read(str(file)) for file in files)
    with contextlib.suppress(ImportError):  # the user's own import reports it
        for name in imports.of_kazoo:
            importlib.import_module(name)


class LeadingImports:
    """Follows imports without running them. Its methods return false at the first thing that may run other code."""

    def __init__(self, folders: list[str]) -> None:
        self.folders = folders  # that pytest may put before sys.path
        self.of_kazoo: list[str] = []
        self.seen: set[str] = set()

    def read(self, file: str) -> bool:
        if file in self.seen:
            return True
        self.seen.add(file)
        try:
            statements = ast.parse(Path(file).read_bytes()).body
        except (OSError, SyntaxError, ValueError):
            return False
        return all(map(self.follow_statement, statements))

    def follow_statement(self, statement: ast.stmt) -> bool:
        if isinstance(statement, ast.Import):
            return all(self.follow(alias.name, takes_names=False) for alias in statement.names)
        if isinstance(statement, ast.ImportFrom):
            return statement.level == 0 and self.follow(str(statement.module), takes_names=True)
        return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)

    def follow(self, name: str, takes_names: bool) -> bool:
        top, *rest = name.split(".")
        if top in sys.modules or top in sys.builtin_module_names:
            return True
        own = PathFinder.find_spec(top, self.folders)
        spec = own or PathFinder.find_spec(top)
        if top == "kazoo" and own is None:
            self.of_kazoo.append(name)
            return True
        if spec is not None and is_standard(spec):
            return True
        for part in rest:
            if spec is None or not self.read_module(spec):
                return False
            spec = PathFinder.find_spec(part, spec.submodule_search_locations or [])
        return spec is not None and self.read_module(spec) and not (takes_names and spec.submodule_search_locations)

    def read_module(self, spec: ModuleSpec) -> bool:
        return spec.origin is not None and spec.origin.endswith(".py") and self.read(spec.origin)


def is_standard(spec: ModuleSpec) -> bool:
    return str(spec.origin).startswith(STANDARD_LIBRARY) and "-packages" not in str(spec.origin)
