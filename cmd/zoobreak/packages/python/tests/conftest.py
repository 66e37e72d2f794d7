"""Run these tests with pytest, in this folder. Those that hunt need zoobreak on PATH, and some need kazoo or other plugins."""
import os
import re
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path
from urllib.parse import unquote

import pytest

pytest_plugins = ["pytester"]

ROUTINE = re.compile("ends within|test-stopping|test-tears-down|test-interrupted|test-began|test-ended")
IMPORTS = """import os, signal, sys, threading, time, unittest
import pytest, zoobreak
from zoobreak.properties import always, eventually
"""


class Project:
    """A user's project, in which pytest has this checkout's plugin and no other."""

    def __init__(self, pytester):
        self.path = pytester.path

    def write(self, name, text):
        file = self.path / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(IMPORTS * name.endswith(".py") + textwrap.dedent(text))

    def run(self, command, cwd=".", **env):
        done = subprocess.run(command, shell=isinstance(command, str), cwd=self.path / cwd, env={**os.environ, **env}, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=900)
        print(done.stdout)  # pytest shows it if the test fails
        return done

    def pytest(self, *arguments, **options):
        return self.run([sys.executable, "-m", "pytest", "-rA", *arguments], **options)

    def hunt(self, *arguments, **options):
        assert shutil.which("zoobreak"), "this test needs the zoobreak command on PATH"
        return self.pytest("--zoobreak-no-faults", "--zoobreak-seeds=1", *arguments, **options)

    def client(self, source, *arguments, test="test_it", **env):
        """Runs a test as a client would, but on this machine. Returns the exit code, and the lines for zoobreak."""
        self.write("test_a.py", source)
        done = self.pytest("-s", "--zoobreak-inner", *arguments, "test_a.py::" + test, ZOOBREAK_INSTANCE="2", **env)
        lines = [unquote(line) for line in done.stdout.splitlines() if line.startswith(("zoobreak: ", "Exception in", "ERROR: "))]
        return done.returncode, "\n".join(line for line in lines if not ROUTINE.search(line))


@pytest.fixture
def project(pytester, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).resolve().parent.parent))
    monkeypatch.setenv("ZOOBREAK_WITHOUT", "thorough,kills,pauses")  # these tests are not about the default faults
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
    monkeypatch.setenv("PYTEST_PLUGINS", "zoobreak.pytest_plugin")
    return Project(pytester)
