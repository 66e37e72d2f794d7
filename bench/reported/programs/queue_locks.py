"""Workers put jobs into a LockingQueue and consume them. No lock may outlast its entry."""
import os
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
jobs = zk.LockingQueue("/jobs")
for _ in range(30):
    try:
        jobs.put(b"job")
        while jobs.get(timeout=0.3) and jobs.consume():
            pass
    except KazooException:
        jobs = zk.LockingQueue("/jobs")
        time.sleep(0.3)
while True:
    try:
        stray = set(zk.get_children("/jobs/taken")) - set(zk.get_children("/jobs/entries"))
        print(f'zoobreak: eventually "each lock has an entry" {str(not stray).lower()}')
    except KazooException:
        pass
    time.sleep(1)
