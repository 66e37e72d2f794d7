"""Each path names the line that uses it, so a wrong call site shows."""
import os
import sys
import time

from kazoo.client import KazooClient
from kazoo.recipe.cache import TreeCache


def here() -> str:
    return f"/line-{sys._getframe(1).f_lineno}"


def größe(round: int) -> None:
    zk.create_async(here() + f"/{round}/a/b", makepath=True)
    zk.exists_async(here()).rawlink(lambda _: zk.get_children_async(here()))
    zk.retry(zk.exists, here())


zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4, command_retry={"max_tries": -1})
zk.start()
TreeCache(zk, here()).start()
print("printed in", here())
for round in range(6):
    größe(round)
    time.sleep(1)
print("zoobreak: fail declared in", here())
