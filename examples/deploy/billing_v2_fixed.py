"""The new version, fixed: a charge keeps its key, and the currency has a hash of its own."""

import os
import time
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from redis import Redis, RedisError

store = Redis("redis1", socket_timeout=2)
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()


def charge(order: int) -> None:
    """The key makes a charge idempotent, so any worker may repeat it."""
    store.hset("currencies", f"order-{order}", "EUR")
    store.hsetnx("charges", f"order-{order}", order)


while True:
    with suppress(KazooException, RedisError):  # another worker was faster, or a connection is lost
        zk.ensure_path("/next")
        data, stat = zk.get("/next")
        order = int(data or b"1")
        charge(order)
        time.sleep(1)  # stands for sending the receipt
        zk.set("/next", b"%d" % (order + 1), version=stat.version)
    time.sleep(0.5)
