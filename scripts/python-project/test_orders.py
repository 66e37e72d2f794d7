import pytest
from kazoo.client import KazooClient

import orders


@pytest.mark.zoobreak(ensemble=False, threads=False, with_="lost-replies", seeds=2)
def test_places_one_order() -> None:
    zk = KazooClient("localhost:2181", command_retry={"max_tries": -1})
    zk.start()
    zk.ensure_path("/orders")
    orders.place(zk)
    assert len(zk.get_children("/orders")) == 1
    zk.stop()
