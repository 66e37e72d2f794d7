"""One function for each declaration and assertion."""
from __future__ import annotations

import contextlib
import itertools
import json
import os
import sys
from collections.abc import Iterable, Iterator
from typing import Literal

from ._output import emit, prose, text, word


def _declare(*words: str | int | None) -> None:
    emit("zoobreak:", *words)


def acquiring(lock: str | None = None) -> None:
    """The process begins to wait for a lock."""
    _declare("acquiring", lock and word(lock))


def acquired(lock: str | None = None, *, token: int = 0, session: int = 0) -> None:
    """It holds the lock. A fencing token or session of 0 means none."""
    _declare("acquired", lock and word(lock), token, session)


def acquired_shared(lock: str | None = None, *, token: int = 0, session: int = 0) -> None:
    """It holds the lock as a reader, which may overlap other readers."""
    _declare("acquired-shared", lock and word(lock), token, session)


def permits(lock: str, n: int) -> None:
    """The lock is a semaphore, which n processes may hold at once."""
    _declare("permits", word(lock), n)


def releasing(lock: str | None = None) -> None:
    """It begins to release the lock: by default, the one that it acquired last."""
    _declare("releasing", lock and word(lock))


def released(lock: str | None = None) -> None:
    """It has released the lock."""
    _declare("released", lock and word(lock))


def acquire_failed(reason: object = "") -> None:
    """The request for the lock failed, and may have taken effect."""
    _declare("acquire-failed", prose(reason))


def release_failed(reason: object = "") -> None:
    """The release failed, and may have taken effect."""
    _declare("release-failed", prose(reason))


def phantom(reason: object = "") -> None:
    """It was granted the lock, but its node does not exist."""
    _declare("phantom", prose(reason))


def lease(seconds: float) -> None:
    """It requests or renews a lease."""
    _declare("lease", f"{round(seconds * 1e9)}ns")


def lease_granted() -> None:
    """It has got the lease that it requested last."""
    _declare("lease-granted")


def leading(path: str, *, token: int = 0) -> None:
    """It leads the election whose nodes are at or below the path. A fencing token of 0 means none."""
    _declare("leading", word(path), token or None)


def not_leading(path: str) -> None:
    """It does not lead that election."""
    _declare("not-leading", word(path))


def registered(path: str) -> None:
    """It keeps one ephemeral node at or below the path."""
    _declare("registered", word(path))


def view(path: str, data: str | bytes) -> None:
    """It believes that the node has this data."""
    _declare("view", word(path), text(data))


def missing(path: str) -> None:
    """It believes that the node does not exist."""
    _declare("missing", word(path))


def children(path: str, names: Iterable[str]) -> None:
    """It believes that the node has these children."""
    _declare("children", word(path), *sorted(map(word, names)))


def arrived(barrier: str, parties: int) -> None:
    """It is about to enter a barrier for that many processes."""
    _declare("arrived", word(barrier), parties)


def passed(barrier: str) -> None:
    """The barrier has let it through."""
    _declare("passed", word(barrier))


def leaving(barrier: str) -> None:
    """It is about to leave a double barrier."""
    _declare("leaving", word(barrier))


def left(barrier: str) -> None:
    """It has left the double barrier."""
    _declare("left", word(barrier))


def enqueuing(queue: str, item: str | bytes) -> None:
    """It is about to put an item into a queue."""
    _declare("enqueuing", word(queue), text(item))


def enqueued(queue: str, item: str | bytes) -> None:
    """The put was acknowledged, so the item must be processed."""
    _declare("enqueued", word(queue), text(item))


def processed(queue: str, item: str | bytes) -> None:
    """It has finished its work on the item."""
    _declare("processed", word(queue), text(item))


def at_most_once(queue: str) -> None:
    """No item of the queue may be processed twice."""
    _declare("at-most-once", word(queue))


def retract(path: str) -> None:
    """Its declarations about the path end."""
    _declare("retract", word(path))


def read(counter: str, *, token: int | None = None) -> int | None:
    """Reads a counter that a lock should protect. Returns None if the counter has seen a greater token."""
    _declare("read", word(counter), token)
    answer = sys.stdin.readline().strip()
    return None if answer == "stale" else int(answer)


def write(counter: str, value: int, *, token: int | None = None) -> bool:
    """Writes that counter. Returns False if it has seen a greater token."""
    _declare("write", word(counter), value, token)
    return sys.stdin.readline().strip() == "ok"


def fail(message: object) -> None:
    """A check of the program's own has failed. The program goes on."""
    _declare("fail", prose(message))


def leads(term: int | None = None) -> None:
    """This server leads."""
    _declare("leads", term)


def follows() -> None:
    """This server does not lead."""
    _declare("follows")


def applied(index: int, state: str | int) -> None:
    """This server has applied its log up to an index. All servers must give the same hash of their state for it."""
    _declare("applied", index, word(str(state)))


def node(path: str, data: str | bytes) -> None:
    """This server has changed a node."""
    _declare("node", word(path), text(data))


def deleted(path: str) -> None:
    """This server has deleted a node."""
    _declare("deleted", word(path))


def call(thread: str | int, name: str, *arguments: str | bytes | int) -> None:
    """An operation begins: get KEY, put KEY VALUE, or one of your checker's with a JSON text."""
    _declare("call", word(thread), word(name), *map(text, arguments))


def returned(thread: str | int, outcome: Literal["ok", "fail", "unknown"], result: str | bytes | int | None = None) -> None:
    """The thread's operation has ended."""
    _declare("return", word(thread), outcome, None if result is None else text(result))


def done(job: str | bytes | int) -> None:
    """This worker has done a job."""
    _declare("done", word(job))


def _assert(kind: str, name: str, holds: bool | None, details: object) -> None:
    _declare(kind, json.dumps(name, ensure_ascii=False), None if holds is None else str(holds).lower(), prose(details))


def always(name: str, condition: object, details: object = "") -> None:
    """The condition must be true every time. If it is not, that is a finding, and the program goes on."""
    _assert("always", name, bool(condition), details)


def sometimes(name: str, condition: object, details: object = "") -> None:
    """The condition should be true at least once in a hunt."""
    _assert("sometimes", name, bool(condition), details)


def reachable(name: str, details: object = "") -> None:
    """This should be called at least once in a hunt."""
    _assert("reachable", name, None, details)


def unreachable(name: str, details: object = "") -> None:
    """This must never be called."""
    _assert("unreachable", name, None, details)


def _quote(value: str | bytes | int) -> str:
    return json.dumps(text(value), ensure_ascii=False)


def eventually(name: str, condition: object) -> None:
    """Says whether a condition of this process is true now. After the faults it must become true, and stay so."""
    _declare("eventually", _quote(name), str(bool(condition)).lower())


def within(name: str, key: str | bytes | int, seconds: float, *, during_faults: bool = False) -> None:
    """Some process must call happened with this name and key in time. The key is unique among those of the name.

    Faults stop the clock, unless during_faults is set, as for the timeout of a call.
    """
    _declare("within", _quote(name), _quote(key), f"{round(seconds * 1e9)}ns", "during-faults" if during_faults else None)


def happened(name: str, key: str | bytes | int) -> None:
    """Meets that deadline."""
    _declare("happened", _quote(name), _quote(key))


_attempts = itertools.count(1)


@contextlib.contextmanager
def attempt(name: str) -> Iterator[None]:
    """The block may raise an exception only because of a fault. Any other is a finding. The exception is passed on."""
    key = _quote(name), f"{os.getpid()}-{next(_attempts)}"  # the processes of a host share their output
    _declare("attempt", *key)
    try:
        yield
    except Exception as error:
        _declare("attempt-failed", *key, ": ".join(filter(None, (type(error).__name__, prose(error)))))
        raise
    _declare("attempt-ok", *key)
