"""Workers create, update and delete jobs, and follow all jobs with a TreeCache. A removed job must stay removed."""
import os
import time
from contextlib import suppress

import zoobreak
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.recipe.cache import TreeCache, TreeEvent

removed: set[str] = set()


def on_event(event: TreeEvent) -> None:
    if event.event_data is None:
        return
    path = event.event_data.path
    if event.event_type == TreeEvent.NODE_REMOVED:
        removed.add(path)
    else:
        zoobreak.always("a removed job stays removed", path not in removed, path)


zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
while True:
    cache = TreeCache(zk, "/jobs")
    cache.listen(on_event)
    with suppress(KazooException), zoobreak.attempt("start"):
        cache.start()
        break
    cache.close()
    time.sleep(1)
for _ in range(20):
    with suppress(KazooException), zoobreak.attempt("job"):
        job = zk.create("/jobs/job", b"open", sequence=True)
        time.sleep(0.3)
        zk.set(job, b"done")
        zk.delete(job)
    time.sleep(0.2)
while True:
    print("zoobreak: children /jobs", *sorted(cache.get_children("/jobs", ())))
    time.sleep(1)
