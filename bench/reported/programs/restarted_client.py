"""A periodic job starts its client, reads, and stops the client. It must work again after any outage."""
import os
import threading
import time
from contextlib import suppress

import zoobreak
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

worked = threading.Event()


def check_health() -> None:
    while True:
        zoobreak.eventually("the job keeps working", worked.wait(5))
        worked.clear()


threading.Thread(target=check_health, daemon=True).start()
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
while True:
    with suppress(KazooException, KazooTimeoutError), zoobreak.attempt("job"):
        zk.start(timeout=1)
        try:
            zk.exists("/work")
        finally:
            zk.stop()
            zk.close()
        worked.set()
    time.sleep(1)
