"""Places one order, and says what happens to it. With the argument "blindly", a retry does not look for the order first."""
import os
import sys
import time

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry


def orders() -> int:
    zk.sync("/")
    return sum(child.startswith("order") for child in zk.get_children("/"))


def place() -> None:
    if "blindly" in sys.argv or not orders():
        zk.create("/order1-", sequence=True)


retry = KazooRetry(max_tries=-1, max_delay=0.2)
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4, connection_retry=retry.copy())
zk.add_listener(lambda state: print("state", state))
zk.start_async().wait()
print("addresses", os.environ["ZOOKEEPER"], os.environ["ZOOBREAK_HOST"], retry(zk.get, "/zookeeper/config")[0])
retry(place)
if retry(orders) > 1:
    print("zoobreak: fail placed twice")
while True:
    before = time.monotonic()
    time.sleep(0.1)
    if time.monotonic() - before > 1:
        print("it was paused")
