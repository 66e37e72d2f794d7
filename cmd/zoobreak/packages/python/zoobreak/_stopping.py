"""Ends a test that runs until SIGTERM in a way that lets it report its failures."""
from __future__ import annotations

import os
import signal
import threading
import time
from collections.abc import Callable
from types import FrameType
from typing import Union

from ._client import Client
from ._output import emit

Handler = Union[Callable[[int, Union[FrameType, None]], object], int, None]

# How long an interrupted test may take to tear down, in virtual time. zoobreak reports a hang after twice that.
TEARDOWN_SECONDS = 60


class Stopped(SystemExit):
    """Interrupts a test at the end of the run. Event loops and "except Exception" let a SystemExit pass."""


class Stopping:
    """Takes SIGTERM. A test that has a Client ends by itself then, and so does one with a handler. Any other is interrupted."""

    def __init__(self, client: Client | None, announce: Callable[[], None], overdue: Callable[[], None]) -> None:
        self.client, self.announce, self.overdue = client, announce, overdue
        self.requested = self.interrupted = self.finished = False
        self.phase: str | None = None  # of the test, while it is in one
        self.handler: Handler = signal.SIG_DFL  # the one that the test believes to be installed

    def install(self) -> None:
        """Stays in front of a handler that the test sets, because only the signal tells an early exit from a requested one."""
        set_handler, get_handler = signal.signal, signal.getsignal

        def set_behind(number: int, handler: Handler) -> Handler:
            if number != signal.SIGTERM:
                return set_handler(number, handler)
            set_handler(number, self.take)  # it fails outside the main thread, as the test expects
            former, self.handler = self.handler, handler
            return former

        def get_behind(number: int) -> Handler:
            return self.handler if number == signal.SIGTERM else get_handler(number)

        def uninstall() -> None:
            if signal.signal is set_behind:
                vars(signal).update(signal=set_handler, getsignal=get_handler)
                set_handler(signal.SIGTERM, self.handler)

        self.handler = set_handler(signal.SIGTERM, self.take)
        self.uninstall = uninstall
        vars(signal).update(signal=set_behind, getsignal=get_behind)
        os.register_at_fork(after_in_child=uninstall)

    def take(self, number: int, frame: FrameType | None) -> None:
        self.requested = True
        self.announce()
        if self.client is not None:
            self.client._end()
        elif not self.interrupted:
            emit("\nzoobreak: test-stopping")
        if callable(self.handler):
            self.handler(number, frame)
        elif self.client is None and self.handler != signal.SIG_IGN and not self.interrupted:
            self.interrupted = True
            emit("zoobreak: test-interrupted")
            if self.finished:
                self.finish()
            threading.Thread(target=self.watch, daemon=True).start()
            if self.phase in ("setup", "call"):
                raise Stopped(0)

    def finish(self) -> None:
        """Says that pytest has ended. The process goes on while the test's threads do, but not beyond SIGTERM."""
        self.finished = True
        if self.interrupted:
            self.uninstall()
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
            signal.raise_signal(signal.SIGTERM)

    def watch(self) -> None:
        """A test that was written to die of SIGTERM need not be able to end, so that is no hang."""
        time.sleep(TEARDOWN_SECONDS)
        self.overdue()
