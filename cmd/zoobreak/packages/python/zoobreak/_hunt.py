"""Starts the zoobreak command for one test, and reads its result. docs/reference/framework-protocol.md specifies both."""
from __future__ import annotations

import importlib.metadata
import json
import os
import shutil
import subprocess
import tempfile
import threading
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import TypedDict

from ._words import Frame

# How long a hunt that is stopped may take to save its finding.
STOP_SECONDS = 20


class SetupError(Exception):
    """The test could not be run."""


class Result(TypedDict, total=False):
    """The fields that are used here."""

    verdict: str
    headline: str
    frames: list[Frame]
    report: str
    warnings: list[str]
    without_faults: str
    expected_failure: str


def binary() -> str:
    """Returns the command that was installed with this package, whether or not its environment is activated."""
    try:
        files = importlib.metadata.files("zoobreak") or []
    except importlib.metadata.PackageNotFoundError:
        files = []
    installed = [os.path.normpath(f.locate()) for f in files if f.name == "zoobreak"]
    for candidate in [*installed, "zoobreak"]:
        if found := shutil.which(candidate):
            return found
    raise SetupError("the zoobreak command is neither installed with this package nor on PATH")


def hunt(arguments: Sequence[str], cwd: Path, env: Mapping[str, str], progress: Callable[[str], None]) -> Result:
    """Runs the command. It ends when its standard input is closed, so neither a timeout nor a kill leaves it running."""
    command = [binary(), "hunt", "--json", "--lifeline", *arguments]
    with tempfile.TemporaryFile() as errors:
        with subprocess.Popen(command, cwd=cwd, env={**os.environ, **env}, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=errors) as process:
            lines = []
            try:
                for line in map(json.loads, process.stdout or ()):
                    lines.append(line)
                    if line["type"] == "progress":
                        progress(line["text"])
            except BaseException as e:  # Ctrl-C, or the signal of a plugin for timeouts
                so_far = stop(process)
                if so_far.get("verdict") != "fail":
                    raise
                if isinstance(e, (KeyboardInterrupt, SystemExit)):  # pytest will show no result of this test
                    progress(so_far["headline"] + "\n" + so_far["report"].rstrip())
                    raise
                return so_far
        errors.seek(0)
        notes = errors.read().decode(errors="replace")
    if not lines or lines[-1]["type"] != "result":
        raise SetupError(notes.strip() or f"zoobreak ended with {process.returncode}, and without a result")
    result: Result = lines[-1]
    return result


def stop(process: subprocess.Popen[bytes]) -> Result:
    """Ends the command, and returns its result so far. That is empty if it gives none."""
    assert process.stdin is not None and process.stdout is not None
    overdue = threading.Timer(STOP_SECONDS, process.kill)
    overdue.start()
    try:
        process.stdin.close()
        result: Result = json.loads(process.stdout.read().splitlines()[-1])
        return result
    except (IndexError, ValueError):
        return Result()
    finally:
        overdue.cancel()
