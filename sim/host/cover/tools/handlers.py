"""Merges what sitecustomize.py has saved into a data file of coverage.py, and prints the except blocks as JSON."""
from __future__ import annotations

import ast
import contextlib
import importlib
import json
import os
import sys
import tokenize
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path


def ran(statements: list[ast.stmt], lines: set[int]) -> bool:
    return not lines.isdisjoint(range(statements[0].lineno, (statements[-1].end_lineno or 0) + 1))


def handlers(node: ast.AST, lines: set[int], scope: tuple[str, ...], called: bool) -> Iterator[tuple[ast.ExceptHandler, str, bool]]:
    """Yields each except block with the name of its function, and whether that ran."""
    if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef, ast.ClassDef)):
        scope, called = (*scope, node.name), ran(node.body, lines)
    elif isinstance(node, ast.ExceptHandler):
        yield node, ".".join(scope) or "<module>", called
    for child in ast.iter_child_nodes(node):
        yield from handlers(child, lines, scope, called)


def describe(path: str, lines: set[int]) -> Iterator[dict[str, object]]:
    try:
        with tokenize.open(path) as file:
            source = file.read()
        tree = ast.parse(source)
    except SyntaxError:  # a template, or a file that the settings name and no process has imported
        return
    for handler, function, called in handlers(tree, lines, (), bool(lines)):
        caught = ast.get_source_segment(source, handler.type) if handler.type else None
        yield {"file": shown(path), "line": handler.lineno, "function": function, "function_ran": called,
               "code": " ".join(["except", *(caught or "").split()]), "entered": ran(handler.body, lines)}


def shown(path: str) -> str:
    return os.path.relpath(path) if Path.cwd() in Path(path).parents else path


def wants_branches() -> bool:
    """coverage.py combines only data of one kind. The user's own data file also shows what a command line has asked for."""
    coverage = importlib.import_module("coverage")
    settings = coverage.Coverage()
    own = coverage.CoverageData(settings.get_option("run:data_file"))
    with contextlib.suppress(coverage.CoverageException):
        own.read()
        if os.path.isfile(own.data_filename()) and own.measured_files():
            return bool(own.has_arcs())
    return bool(settings.get_option("run:branch"))


def save(data_file: Path, lines: dict[str, set[int]], arcs: dict[str, set[tuple[int, int]]] | None) -> None:
    coverage = importlib.import_module("coverage")
    relative = coverage.Coverage(data_file=None).get_option("run:relative_files")
    names = {path: shown(path) if relative else path for path in lines}
    data_file.parent.mkdir(exist_ok=True)
    data = coverage.CoverageData(str(data_file))
    data.erase()
    if arcs is None:
        data.add_lines({name: lines[path] for path, name in names.items()})
    else:
        data.add_arcs({name: arcs[path] for path, name in names.items()})
    data.write()


def main(library: str, folder: str, data_file: str) -> None:
    sys.path.insert(0, library)
    lines: dict[str, set[int]] = defaultdict(set)
    arcs: dict[str, set[tuple[int, int]]] = defaultdict(set)
    for saved in Path(folder).glob("*.json"):
        for file in json.loads(saved.read_bytes())["files"]:
            if os.path.isfile(file["path"]):  # otherwise only a simulated host had it
                lines[file["path"]].update(file["lines"])
                arcs[file["path"]].update((start, end) for start, end in file["arcs"])
    result = Path(data_file)
    save(result, lines, arcs if wants_branches() else None)
    save(result.parent / "branches" / result.name, lines, arcs)
    json.dump([handler for path in lines for handler in describe(path, lines[path])], sys.stdout)


if __name__ == "__main__":
    main(*sys.argv[1:])
