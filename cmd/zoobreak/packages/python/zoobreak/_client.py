"""What a simulated client knows about itself and its run."""
from __future__ import annotations

import os
import threading


class Client:
    """One simulated process of a marked test. It is the value of the fixture zoobreak_client."""

    def __init__(self) -> None:
        self._running = True
        self._until_end = threading.Lock()  # unlike an Event, a signal handler can release it without a deadlock
        self._until_end.acquire()

    @property
    def index(self) -> int:
        """The number of this client, from 1. A tree's author and a node's owner have the same numbers."""
        return int(os.environ["ZOOBREAK_INSTANCE"])

    @property
    def connect_string(self) -> str:
        """The addresses of the simulated ensemble."""
        return os.environ["ZOOKEEPER"]

    def running(self) -> bool:
        """Reports whether the run goes on. It ends when the faults are over and all properties are decided."""
        return self._running

    def await_end(self) -> None:
        """Waits until running() is false."""
        with self._until_end:
            pass

    def _end(self) -> None:
        if self._running:
            self._running = False
            self._until_end.release()
