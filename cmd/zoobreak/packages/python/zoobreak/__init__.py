"""Declarations, assertions and drivers for programs that run under zoobreak.

Each function prints one line, as docs/programs.md and docs/data-workloads.md specify it. None needs zoobreak or pytest.
"""
from ._declarations import (
    acquire_failed, acquired, acquired_shared, acquiring, always, applied, call, children, deleted, done, fail, follows, leading, leads, lease,
    lease_granted, missing, node, not_leading, permits, phantom, reachable, read, registered, release_failed, released, releasing, retract,
    returned, sometimes, unreachable, view, write,
)
from ._driver import Failed, drive

__all__ = [
    "Failed", "acquire_failed", "acquired", "acquired_shared", "acquiring", "always", "applied", "call", "children", "deleted", "done", "drive", "fail",
    "follows", "leading", "leads", "lease", "lease_granted", "missing", "node", "not_leading", "permits", "phantom", "reachable", "read",
    "registered", "release_failed", "released", "releasing", "retract", "returned", "sometimes", "unreachable", "view", "write",
]
