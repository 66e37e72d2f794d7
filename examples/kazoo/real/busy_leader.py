"""Shows without zoobreak that a kazoo client which keeps sending does not notice a partition.

    python3 busy_leader.py PORT    # of a ZooKeeper server on 127.0.0.1
"""
import os
import select
import socket
import sys
import threading
import time

from kazoo.client import KazooClient

PORT = int(sys.argv[1])
SESSION, PARTITION = 4, 20  # seconds


def relay(proxy: socket.socket, partitioned: threading.Event) -> None:
    """Relays one connection until the partition, and then leaves it open and silent."""
    with proxy.accept()[0] as client, socket.create_connection(("127.0.0.1", PORT)) as server:
        while not partitioned.is_set():
            for source in select.select([client, server], [], [], 0.01)[0]:
                (server if source is client else client).sendall(source.recv(65536))
        time.sleep(2 * PARTITION)


def connect(port: int) -> KazooClient:
    client = KazooClient(f"127.0.0.1:{port}", timeout=SESSION)
    client.start()
    return client


def observe(name: str) -> None:
    def report(event: str) -> None:
        print(f"{name} client, {time.monotonic() - began:.1f} s: {event}", flush=True)

    proxy, partitioned = socket.create_server(("127.0.0.1", 0)), threading.Event()
    threading.Thread(target=relay, args=(proxy, partitioned), daemon=True).start()
    leader, rival = connect(proxy.getsockname()[1]), connect(PORT)
    node = leader.create("/leader-", ephemeral=True, sequence=True)
    began = time.monotonic()
    rival.exists(node, watch=lambda _: report("the server has deleted its node"))
    leader.add_listener(report)
    partitioned.set()
    while time.monotonic() < began + PARTITION:
        time.sleep(0.25)
        if name == "busy":
            leader.set_async(node, b"progress")
    report(f"still {leader.state}")


threads = [threading.Thread(target=observe, args=(name,)) for name in ("idle", "busy")]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
os._exit(0)  # the clients would wait for their silent connections
