"""The version in production: each worker adds to a counter, which is a number in decimal."""

import os
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
while True:
    try:
        zk.ensure_path("/count")
        data, stat = zk.get("/count")
        count = int(data or b"0") + 1
        zk.set("/count", b"%d" % count, version=stat.version)
    except KazooException:
        pass  # another worker was faster, or the connection is lost
    time.sleep(0.5)
