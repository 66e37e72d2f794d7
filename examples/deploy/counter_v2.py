"""The same feature, done right: the counter keeps its format, and the new data has a node of its own."""

import os
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
while True:
    try:
        zk.ensure_path("/count/by")
        data, stat = zk.get("/count")
        both = zk.transaction()
        both.set_data("/count", b"%d" % (int(data or b"0") + 1), version=stat.version)
        both.set_data("/count/by", os.environ["ZOOBREAK_HOST"].encode())
        both.commit()
    except KazooException:
        pass  # the connection is lost
    time.sleep(0.5)
