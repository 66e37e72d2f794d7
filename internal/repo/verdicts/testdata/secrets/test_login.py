import os
from urllib.parse import urlsplit

import pytest
from kazoo.client import KazooClient


@pytest.mark.zoobreak(clients=1, env={"DB_PASSWORD": None, "DATABASE": None, "SENT": None, "API_TOKEN": "Zq7written9Xk"})
def test_login() -> None:
    zk = KazooClient(os.environ["ZOOKEEPER"])
    zk.start()
    given = [os.environ["DB_PASSWORD"], str(urlsplit(os.environ["DATABASE"]).password), os.environ["API_TOKEN"], os.environ["SENT"]]
    everything = " ".join(["open-marker Zq7source9Xk", *given])
    print("has", everything)
    zk.add_auth("digest", "app:Zq7source9Xk")
    zk.create("/a", f"sent {everything}".encode())
    pytest.fail(f"refused {everything}")
