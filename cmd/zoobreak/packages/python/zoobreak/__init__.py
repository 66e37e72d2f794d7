"""Declarations, assertions and drivers for programs that run under zoobreak.

Each function prints one line, as docs/programs.md and docs/data-workloads.md specify it. None needs zoobreak or pytest.
"""
from . import _imports  # noqa: F401 (it must come first)
from ._client import Client
from ._declarations import (
    acquire_failed, acquired, acquired_shared, acquiring, always, applied, arrived, at_most_once, attempt, call, children, deleted,
    done, enqueued, enqueuing, eventually, fail, follows, happened, leading, leads, lease, lease_granted, leaving, left, missing,
    node, not_leading, passed, permits, phantom, processed, reachable, read, registered, release_failed, released, releasing,
    retract, returned, sometimes, unreachable, view, within, write,
)
from ._driver import Failed, drive

__all__ = [
    "Client", "Failed", "acquire_failed", "acquired", "acquired_shared", "acquiring", "always", "applied", "arrived", "at_most_once",
    "attempt", "call", "children", "deleted", "done", "drive", "enqueued", "enqueuing", "eventually", "fail", "follows", "happened",
    "leading", "leads", "lease", "lease_granted", "leaving", "left", "missing", "node", "not_leading", "passed", "permits",
    "phantom", "processed", "reachable", "read", "registered", "release_failed", "released", "releasing", "retract", "returned",
    "sometimes", "unreachable", "view", "within", "write",
]
