"""Correct programs. The argument names one."""
import os
import sys
import time
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError


def connect() -> KazooClient:
    zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4, command_retry={"max_tries": -1, "max_delay": 1})
    zk.start_async().wait()
    return zk


def fill(zk: KazooClient, items: int) -> None:
    for item in range(items):
        with suppress(NodeExistsError):
            zk.retry(zk.create, f"/items/{item}", makepath=True)
        time.sleep(1)


def finishes() -> None:
    zk = connect()
    fill(zk, 6)
    assert len(zk.retry(zk.get_children, "/items")) == 6


def gives_up() -> None:
    zk = connect()
    while True:
        if not zk.exists_async("/items").wait(55):
            sys.exit("ZooKeeper has been away for too long")
        time.sleep(1)


def sleeps() -> None:
    zk = connect()
    fill(zk, 3)
    time.sleep(30)
    assert len(zk.retry(zk.get_children, "/items")) == 3


def server() -> None:
    zk = connect()
    print("zoobreak: eventually filled false", flush=True)
    fill(zk, 8)
    while True:
        print("zoobreak: eventually filled", len(zk.retry(zk.get_children, "/items")) == 8, flush=True)
        time.sleep(2)


globals()[sys.argv[1]]()
