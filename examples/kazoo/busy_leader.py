"""The leader publishes its progress without waiting for replies, and resigns when its connection is in doubt."""
import os
import threading

from kazoo.client import KazooClient, KazooState


def publish() -> None:
    print("zoobreak: leading /election")
    while not suspended.wait(0.25):
        zk.set_async("/election", b"progress")
    print("zoobreak: not-leading /election")


suspended = threading.Event()
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.add_listener(lambda state: None if state == KazooState.CONNECTED else suspended.set())
zk.start_async().wait()
print("zoobreak: not-leading /election")
while True:
    suspended.clear()
    zk.Election("/election").run(publish)
