"""Decides which properties apply to a test, and finds those that apply to none."""
from __future__ import annotations

import ast
import inspect
import os
import re
from collections.abc import Callable, Iterator
from functools import lru_cache, partial
from pathlib import Path
from types import ModuleType
from typing import NamedTuple

import pytest

from ._arguments import arguments_of
from .properties import _KIND, _defined, _marked, _origin


class Property(NamedTuple):
    name: str  # by which findings and plans know it
    owner: object  # a module or a class
    attribute: str
    function: Callable[..., object]

    def bind(self, item: pytest.Item, instance: object) -> Callable[..., object]:
        """Returns a function of the tree alone. Its other parameters are those of the test's case."""
        check: Callable[..., object] = getattr(instance, self.attribute)
        wanted = list(inspect.signature(check).parameters)[1:]
        bound = partial(check, **{name: value for name, value in arguments_of(item).items() if name in wanted})
        setattr(bound, _KIND, getattr(check, _KIND))
        return bound


def properties_of(item: pytest.Item) -> list[Property]:
    """Returns those of the test's conftest.py files, module and classes. Of several with one name, the closest keeps it."""
    owners = [(os.path.relpath(_file(m).with_suffix(""), item.path.parent), m) for m in _conftests(item)]
    owners += [(item.path.stem, node.obj) for node in item.listchain() if isinstance(node, pytest.Module)]
    owners += [(node.name, node.obj) for node in item.listchain() if isinstance(node, pytest.Class)]
    found: list[Property] = []
    for label, owner in reversed(owners):
        closer, own = found, []
        for attribute, function in _marked(owner).items():
            if any(p.function is function and p.attribute == attribute for p in closer) or _is_opt_in(item, owner, attribute):
                continue
            taken = any(p.name == attribute for p in closer)
            own.append(Property(f"{label}.{attribute}" if taken else attribute, owner, attribute, function))
        found = own + closer
    return found


def checks_of(item: pytest.Item) -> list[tuple[str, Callable[..., object]]]:
    properties = properties_of(item)
    instances = {owner: owner() if isinstance(owner, type) else owner for owner in dict.fromkeys(p.owner for p in properties)}
    return [(p.name, p.bind(item, instances[p.owner])) for p in properties]


def left_out(item: pytest.Item) -> Iterator[str]:
    """Warns of the properties of a conftest.py that other modules import, and the test's does not."""
    applied = [p.function for p in properties_of(item)]
    for conftest in _conftests(item):
        for name, function in _marked(conftest).items():
            if function not in applied:
                yield f"the property {name} is not checked here: once a module imports it from conftest.py, each one must"


def _file(module: ModuleType) -> Path:
    return Path(vars(module).get("__file__") or "")


def _conftests(item: pytest.Item) -> list[ModuleType]:
    """Returns those above a test, the outermost first."""
    modules = [p for p in item.config.pluginmanager.get_plugins() if isinstance(p, ModuleType) and _file(p).name == "conftest.py"]
    return sorted((m for m in modules if _file(m).parent in item.path.parents), key=lambda m: len(_file(m).parts))


def _is_opt_in(item: pytest.Item, owner: object, name: str) -> bool:
    """A project that imports a property from conftest.py has chosen the modules for which it holds."""
    if not isinstance(owner, ModuleType) or _file(owner).name != "conftest.py":
        return False
    return not {name, "*"}.isdisjoint(_imported_from_conftest(_file(owner).parent, tuple(item.config.getini("python_files"))))


@lru_cache(maxsize=None)
def _imported_from_conftest(folder: Path, patterns: tuple[str, ...]) -> frozenset[str]:
    """Reads files and not collected modules, so that a test has the same properties when it runs alone."""
    names: set[str] = set()
    for parent, folders, files in os.walk(folder):
        folders[:] = [f for f in folders if not f.startswith(".") and not os.path.exists(os.path.join(parent, f, "pyvenv.cfg"))]
        for file in (Path(parent, f) for f in files if any(map(Path(parent, f).match, patterns))):
            try:
                source = file.read_bytes()
                nodes = ast.parse(source).body if re.search(rb"conftest\s+import", source) else []
            except (OSError, SyntaxError, ValueError):  # pytest reports that, if it collects the file
                continue
            imports = [node for node in nodes if isinstance(node, ast.ImportFrom) and (node.module or "").endswith("conftest")]
            names.update(alias.name for node in imports for alias in node.names)
    return frozenset(names)


class IdleProperty(NamedTuple):
    file: str
    warning: str


def idle_properties(items: list[pytest.Item], whole_files: bool) -> Iterator[IdleProperty]:
    """Yields each property that has been defined in this process, and that no marked test has."""
    marked = [item for item in items if item.get_closest_marker("zoobreak")]
    checked = {id(_origin(f)) for item in {item.parent: item for item in marked}.values() for f in _checked_or_overridden(item)}
    nodes = list(dict.fromkeys(node for item in items for node in item.listchain() if isinstance(node, (pytest.Module, pytest.Class))))
    unmarked = set(nodes).difference(node for item in marked for node in item.listchain())
    homes = {id(_origin(f)): node for node in nodes if node in unmarked for f in _marked(node.obj).values()}
    test_files = {str(node.path) for node in nodes}
    for function in _defined:
        code = getattr(inspect.unwrap(function), "__code__", None)
        name, file = getattr(function, "__name__", repr(function)), code.co_filename if code else ""
        # The tests that would check it may not have been asked for.
        if id(function) in checked or not (whole_files if file in test_files else marked):
            continue
        if id(function) in homes:
            yield IdleProperty(file, f"nothing checks the property {name}: no test of {homes[id(function)].nodeid} is marked zoobreak")
        else:
            place = f" ({os.path.relpath(file)}:{code.co_firstlineno})" if code else ""
            yield IdleProperty(file, f"nothing checks the property {name}{place} in this run: it must be a function with a name "
                                     "of its own in a marked test's module, class or conftest.py, or be imported there")


def _checked_or_overridden(item: pytest.Item) -> Iterator[Callable[..., object]]:
    for p in properties_of(item):
        for base in getattr(p.owner, "__mro__", [p.owner]):
            yield _marked(base).get(p.attribute, p.function)
