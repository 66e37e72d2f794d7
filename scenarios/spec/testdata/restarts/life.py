"""Prints what must differ between the lives of a client, and how old its readings of the clock are, in seconds."""
import kazoo.client
import logging
import os
import random
import time
import uuid

import library


def show(name: str, value: object) -> None:
    print(f"\n{name}={value}", flush=True)


def live() -> None:
    show("pid", os.getpid())
    show("uuid", uuid.uuid4())
    show("random", random.random())
    show("hash", hash(kazoo.client.__name__))
    show("library", library.ID)
    with open("/proc/self/stat") as stat, open("/proc/uptime") as uptime:
        show("age.process", float(uptime.read().split()[0]) - int(stat.read().split()[21]) / 100)
    show("age.logging", logging.makeLogRecord({}).relativeCreated / 1000)
    show("age.library", time.time() - library.IMPORTED)
    time.sleep(1000)


if __name__ == "__main__":
    live()
