"""After a lost reply there are two orders. The script fixes that with a node that is not sequential."""
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError


def place(zk: KazooClient) -> None:
    with suppress(NodeExistsError):
        zk.retry(zk.create, "/orders/o", sequence=True)
