"""Keeps pytest from rewriting the assertions of this package, as it does for each plugin.

Where pytest may not cache the result, as in many containers, each start of a client would compile all these modules again.
"""
from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder


class _PlainFinder:
    def find_spec(self, name: str, path: Sequence[str] | None, target: object = None) -> ModuleSpec | None:
        return PathFinder.find_spec(name, path) if name.startswith(("zoobreak._", "zoobreak.properties")) else None


if "pytest" in sys.modules:
    sys.meta_path.insert(0, _PlainFinder())
