"""Properties: functions of ZooKeeper's true tree, which zoobreak calls outside the simulation. See docs/properties.md.

    @always
    def a_task_has_one_worker(tree: Tree) -> None:
        for task in tree.children("/tasks"):
            assert len(tree.glob(f"/assigned/*/{task.name}")) <= 1

The pytest plugin checks those of a test's module, classes and conftest.py files.
A script that ends with serve() is the checker of a scenario file.
"""
from __future__ import annotations

import os
import re
import sys
import traceback
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple, TypeVar

from ._words import describe, join, split

__all__ = ["Process", "Stat", "Tree", "Znode", "always", "eventually", "serve"]

Function = TypeVar("Function", bound=Callable[..., object])
_KIND = "_zoobreak_property"  # the attribute that marks a function
_ORIGIN = "_zoobreak_origin"  # the one that has the marked function itself; functools.wraps copies both
_defined: list[Callable[..., object]] = []  # all that were marked in this process, so that none is left unchecked in silence


def always(check: Function) -> Function:
    """Marks an invariant: its assertions must hold after every transaction, also before the program has created its nodes."""
    return _mark(check, "always")


def eventually(check: Function) -> Function:
    """Marks a property whose assertions must come to hold after the faults, and stay so."""
    return _mark(check, "eventually")


def _mark(check: Function, kind: str) -> Function:
    if not callable(check):
        raise TypeError(f"@{kind} takes no argument; a property has the name of its function")
    function = getattr(check, "__func__") if isinstance(check, (staticmethod, classmethod)) else check
    setattr(function, _KIND, kind)
    setattr(function, _ORIGIN, function)
    _defined.append(function)
    return check


def _origin(check: Callable[..., object]) -> object:
    return getattr(check, _ORIGIN)


@dataclass(frozen=True)
class Process:
    """A simulated process. For a test or a program, index is its ZOOBREAK_INSTANCE."""

    index: int
    role: str
    instance: int  # within the role, from 1


class Stat(NamedTuple):
    """What a client would be told about a node. Aversion is always 0."""

    czxid: int
    mzxid: int
    ctime: int
    mtime: int
    version: int
    cversion: int
    aversion: int
    ephemeral_owner: int
    data_length: int
    num_children: int
    pzxid: int


class Znode:
    """A node, which need not exist. It is valid until the property returns."""

    # The content is requested when it is first read, which is how zoobreak knows what a property depends on.
    def __init__(self, pipe: _Pipe, path: str, when: str = "now", listing: _Listing | None = None, index: int = 0) -> None:
        self._pipe, self._when, self._listing, self._index = pipe, when, listing, index
        self.path = path
        self.name = path.rpartition("/")[2]

    def __repr__(self) -> str:
        return self.path

    @cached_property
    def _content(self) -> list[bytes]:
        peeked = self._listing.content(self._index) if self._listing else []
        return peeked or self._pipe.ask("node", self._when, self.path)

    def __bool__(self) -> bool:
        """A missing node is false, so that "assert tree.get(path)" tests something."""
        return self.exists

    @property
    def exists(self) -> bool:
        return self._content[0] == b"true"

    @property
    def data(self) -> bytes:
        return self._content[1]

    @property
    def text(self) -> str:
        """The data, as UTF-8."""
        return self.data.decode(errors="replace")

    @property
    def owner(self) -> Process | None:
        """The process that owns an ephemeral node."""
        return _process(self._content[2:])

    @cached_property
    def stat(self) -> Stat:
        return Stat(*map(int, self._pipe.ask("stat", self._when, self.path)[:len(Stat._fields)]))


class Tree:
    """The committed state of ZooKeeper. A property must depend on it alone, because it runs again only when what it read has changed."""

    def __init__(self, pipe: _Pipe) -> None:
        self._pipe, self._listed = pipe, 0

    def __repr__(self) -> str:
        return "tree"

    def get(self, path: str) -> Znode:
        """Returns the node at a path, which need not exist."""
        node = Znode(self._pipe, path)
        bool(node)  # a malformed path fails here
        return node

    def children(self, path: str) -> list[Znode]:
        """Returns the children of a node, sorted by name. A missing node has none."""
        return self._list("children", path)

    def glob(self, pattern: str) -> list[Znode]:
        """Returns the nodes that match a pattern, in which * stands for a part of one name: "/workers/*/task-7"."""
        return self._list("glob", pattern)

    def changes(self, pattern: str) -> list[tuple[Znode, Znode]]:
        """Returns each matching node that the last transaction created, set or deleted, before and after it."""
        return [(Znode(self._pipe, after.path, "before"), after) for after in self._list("changes", pattern)]

    @property
    def author(self) -> Process | None:
        """The process whose session made the last transaction, or ended with it."""
        return _process(self._pipe.ask("author"))

    def _list(self, verb: str, argument: str) -> list[Znode]:
        paths = self._pipe.ask(verb, argument)
        listing = _Listing(self._pipe, self._listed, len(paths))
        self._listed += len(paths)
        return [Znode(self._pipe, path.decode(errors="replace"), "now", listing, i) for i, path in enumerate(paths)]


class _Listing:
    """The nodes that one request has listed. A property that reads a few usually reads all, so it then gets all in one request."""

    SINGLE_READS, WORDS_OF_NODE = 4, 5

    def __init__(self, pipe: _Pipe, first: int, size: int) -> None:
        self.pipe, self.first, self.size, self.reads, self.call = pipe, first, size, 0, pipe.calls
        self.contents: list[bytes] = []

    def content(self, index: int) -> list[bytes]:
        """Returns nothing for a node that needs a request of its own."""
        if self.call != self.pipe.calls:  # the property has kept the node, whose number now means another
            return []
        if self.reads == self.SINGLE_READS and self.size > 2 * self.SINGLE_READS:
            self.contents = self.pipe.ask("peek", str(self.first), str(self.size))
        self.reads += 1
        content = self.contents[index * self.WORDS_OF_NODE:(index + 1) * self.WORDS_OF_NODE]
        if content:
            self.pipe.unreported.append(str(self.first + index))
        return content


def _process(words: list[bytes]) -> Process | None:
    return Process(int(words[0]), words[1].decode(), int(words[2])) if int(words[0]) else None


class _Pipe:
    def __init__(self) -> None:
        if "ZOOBREAK_CHECKER_IN" not in os.environ:
            raise SystemExit("this is a checker of properties; name it in a scenario file, as \"checker\", and zoobreak starts it")
        self._in, self._out = open(os.environ["ZOOBREAK_CHECKER_IN"], "rb"), open(os.environ["ZOOBREAK_CHECKER_OUT"], "wb")
        self.calls = 0
        self.unreported: list[str] = []  # the numbers of the nodes that were read without a request

    def send(self, *words: str | int) -> None:
        if self.unreported:
            numbers, self.unreported = self.unreported, []
            self.ask("read", *numbers)
        self._out.write(join(*words).encode() + b"\n")
        self._out.flush()

    def receive(self) -> list[bytes]:
        line = self._in.readline()
        if not line:
            os._exit(0)  # pytest would go on to write its caches and reports, which the programs under test can see
        return split(line)

    def ask(self, *request: str) -> list[bytes]:
        self.send(*request)
        sign, *words = self.receive()
        if sign == b"!":
            raise ValueError(words[0].decode(errors="replace"))
        return words


def _marked(owner: object) -> dict[str, Callable[..., object]]:
    """Returns the properties of a module, or of a class and its bases, by the names of their attributes."""
    values = {name: value for space in reversed(getattr(owner, "__mro__", [owner])) for name, value in vars(space).items()}
    functions = {name: value.__func__ if type(value) in (staticmethod, classmethod) else value for name, value in values.items()}
    return {name: f for name, f in functions.items() if type(f) is type(_marked) and hasattr(f, _KIND)}


def serve() -> None:
    """Checks the properties of the main module for zoobreak. It does not return."""
    _serve(_marked(sys.modules["__main__"]).items(), (AssertionError,))


def _serve(properties: Iterable[tuple[str, Callable[..., object]]], failures: tuple[type[BaseException], ...]) -> None:
    from ._stateless import is_stateless  # simulated clients import this module too, and need not pay for that

    pipe, checks = _Pipe(), dict(properties)
    pipe.send("zoobreak-checker", 1)
    for name, check in checks.items():
        pipe.send(getattr(check, _KIND), name, *(["stateless"] if is_stateless(check) else []))
    pipe.send("ready")
    while True:
        words = pipe.receive()
        if words[:1] == [b"check"]:
            pipe.calls += 1
            pipe.send(*_call(checks[words[1].decode()], Tree(pipe), failures))


def _call(check: Callable[..., object], tree: Tree, failures: tuple[type[BaseException], ...]) -> list[str | int]:
    try:
        result = check(tree)
    except failures as e:
        message = re.sub(r"\n +\+ +(where|and) ", r", \1 ", str(e))  # on one line, pytest's explanation would read as a sum
        return ["fail", *describe(e, message or traceback.extract_tb(e.__traceback__)[-1].line or "an assertion fails")]
    except BaseException as e:  # also sys.exit and pytest.skip
        return ["error", *describe(e, f"{type(e).__name__}: {e}")]
    # Nothing that a function returns may pass unread: a false condition, a message, or a coroutine that has not run.
    if result is None or result is True:
        return ["ok"]
    return ["fail", "it returns False"] if result is False else ["error", f"it returns a {type(result).__name__}; use assert"]
