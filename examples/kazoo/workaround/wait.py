"""A consumer waits for a Barrier, and then for the jobs of a LockingQueue, with the workarounds for kazoo's known defects."""
import os
import time

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
gate = zk.Barrier("/gate")
if os.environ["ZOOBREAK_INSTANCE"] == "1":
    for n in range(10):
        gate.create()
        print(f"zoobreak: enqueuing /jobs job{n}")
        zk.retry(zk.LockingQueue("/jobs").put, b"job%d" % n)
        print(f"zoobreak: enqueued /jobs job{n}")
        time.sleep(0.5)
        gate.remove()
        time.sleep(0.5)
    raise SystemExit
while True:
    jobs = zk.LockingQueue("/jobs")
    try:
        while gate.wait(timeout=5) and (job := jobs.get(timeout=5)):  # kazoo/barrier-wait and kazoo/queue-wait
            print(f"zoobreak: processed /jobs {job.decode()}")
            if not jobs.consume():
                break
    except KazooException as error:
        print("starts again after", repr(error))
    zk.stop()  # kazoo/queue-own-lock: the end of the session frees its jobs
    zk.start_async().wait()
