"""The folders in which tests keep their plans."""
from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from ._decided import names_of

FOLDER = "zoobreak-plans"


def plans_of(item: pytest.Item) -> Path:
    return item.path.parent / FOLDER / item.path.stem / _file_name(".".join(names_of(item)))


def orphaned_plans(items: list[pytest.Item], whole_files: bool) -> Iterator[str]:
    """Renaming a test or its file, or removing its marker, must not end its regression tests unnoticed."""
    folders = {plans_of(item) for item in items if item.get_closest_marker("zoobreak")}
    known = {item.path for item in items} if whole_files else set()
    for directory in sorted({item.path.parent for item in items}):
        for orphan in sorted({plan.parent for plan in (directory / FOLDER).glob("*/*/*.json")} - folders):
            file = directory / (orphan.parent.name + ".py")
            if file in known or not file.exists():
                yield f"no test runs the plans in {os.path.relpath(orphan)}; if their test was renamed, rename the folder too"


def _file_name(test: str) -> str:
    """Returns a name that needs no quotes, and that no other test of the module has."""
    plain = re.sub(r"[^A-Za-z0-9_.]+", "-", test).strip("-")[:100]
    return test if plain == test else f"{plain}-{hashlib.sha256(test.encode()).hexdigest()[:6]}"
