"""The leader publishes its progress, with the workarounds for kazoo's known defects."""
import os
import threading

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError


def run_for_office(zk: KazooClient) -> None:
    suspended = threading.Event()
    zk.add_listener(lambda state: None if state == KazooState.CONNECTED else suspended.set())
    zk.start_async().wait()  # kazoo/start-timeout
    if not zk.Lock("/election").acquire(timeout=10) or suspended.is_set():  # kazoo/double-create and kazoo/stale-grant
        return
    print("zoobreak: leading /election")
    while not suspended.wait(0.25):
        zk.set_async("/election", b"progress").get(timeout=1)  # kazoo/silent-server


print("zoobreak: not-leading /election")
while True:
    client = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
    try:
        run_for_office(client)
    except (KazooException, KazooTimeoutError) as error:
        print("steps down after", repr(error))
    print("zoobreak: not-leading /election")
    client.stop()  # the end of the session removes all its nodes
    client.close()
