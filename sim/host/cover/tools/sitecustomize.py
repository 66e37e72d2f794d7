"""Measures a simulated Python with coverage.py. Python imports this module by itself, from PYTHONPATH."""
from __future__ import annotations

import _thread
import atexit
import importlib.machinery
import importlib.util
import json
import os
import signal
import sys
from _queue import Empty, SimpleQueue

HERE = os.path.dirname(__file__)
DATA = "/tmp/.zoobreak-cover"
PERIOD = 0.997  # seconds between saves; not round, so that they seldom meet the program's own timers
INSTALLED = "/site-packages/", "/dist-packages/"


def write(name: str, text: str) -> None:
    """A kill leaves either the old file or the new one."""
    os.makedirs(DATA, exist_ok=True)
    with open(f"{DATA}/{name}.new", "w") as file:
        file.write(text)
    os.replace(file.name, f"{DATA}/{name}.json")


class Measurement:
    """One thread makes all saves, because coverage.py's data in memory belongs to the thread that has opened it."""

    def __init__(self) -> None:
        coverage = importlib.import_module("coverage")
        self.library = os.path.dirname(coverage.__path__[0])
        with open(f"{HERE}/packages") as file:
            self.packages = [name.replace(".", "/") for name in file.read().split()]
        self.coverage = coverage.Coverage(data_file=None, data_suffix=False)
        self.start()
        self.start_saving()
        atexit.register(self.save)
        os.register_at_fork(after_in_child=self.start_saving)
        if signal.getsignal(signal.SIGTERM) == signal.SIG_DFL:
            signal.signal(signal.SIGTERM, self.terminate)

    def start(self) -> None:
        omit = [f"{HERE}/*", *(self.coverage.get_option("run:omit") or [])]
        if not self.packages:
            omit += [f"*{folder}*" for folder in INSTALLED]
        self.coverage.set_option("run:omit", omit)
        self.coverage.set_option("run:relative_files", False)
        self.coverage.set_option("run:branch", True)  # the lines follow from the branches, and the user may need either
        self.coverage.set_option("run:disable_warnings", ["no-data-collected", "module-not-imported", "module-not-measured", "no-sysmon"])
        self.coverage.start()

    def start_saving(self) -> None:
        self.requests: SimpleQueue[_thread.LockType] = SimpleQueue()
        _thread.start_new_thread(self.serve, ())  # threading would show it to the program

    def serve(self) -> None:
        name, saved = os.urandom(8).hex(), ""
        while True:
            try:
                waiter = self.requests.get(timeout=PERIOD)
            except Empty:
                waiter = None
            try:
                text = self.export()
            except Exception as error:
                text = failure(error)
            if text != saved:
                write(name, text)
                saved = text
            if waiter:
                waiter.release()

    def export(self) -> str:
        data = self.coverage.get_data()
        files = [{"path": path, "lines": sorted(data.lines(path) or []), "arcs": sorted(data.arcs(path) or [])}
                 for path in sorted(data.measured_files()) if self.is_users(path)]
        return json.dumps({"python": sys.executable, "library": self.library, "files": files})

    def is_users(self, path: str) -> bool:
        if os.path.dirname(path) in getattr(sys.modules.get("zoobreak"), "__path__", ()):
            return False
        named = any(f"/{package}/" in path or path.endswith(f"/{package}.py") for package in self.packages)
        return named or not any(folder in path for folder in INSTALLED)

    def save(self) -> None:
        saved = _thread.allocate_lock()
        saved.acquire()
        self.requests.put(saved)
        saved.acquire(timeout=PERIOD)

    def terminate(self, number: int, frame: object) -> None:
        """A handler of the program may call the former one, which must then do nothing, as without coverage."""
        if signal.getsignal(number) == self.terminate:
            self.save()
            signal.signal(number, signal.SIG_DFL)
            signal.raise_signal(number)


def failure(error: Exception) -> str:
    return json.dumps({"python": sys.executable, "error": str(error) or repr(error)})


def import_hidden_module() -> None:
    """Runs the sitecustomize that Python would have found without this one."""
    spec = importlib.machinery.PathFinder.find_spec(__name__, [folder for folder in sys.path if folder != HERE])
    if spec and spec.loader:
        spec.loader.exec_module(importlib.util.module_from_spec(spec))


import_hidden_module()
try:
    Measurement()
except Exception as problem:
    write("failure", failure(problem))
