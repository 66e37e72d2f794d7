"""A new version that also records who has counted last. It reads both formats, but writes one that version 1 cannot read."""

import json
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
        count = (json.loads(data)["count"] if data.startswith(b"{") else int(data or b"0")) + 1
        zk.set("/count", json.dumps({"count": count, "by": os.environ["ZOOBREAK_HOST"]}).encode(), version=stat.version)
    except KazooException:
        pass  # another worker was faster, or the connection is lost
    time.sleep(0.5)
