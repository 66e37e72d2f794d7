"""A service adds the credentials of each new tenant to its client, and keeps reading the tenants' nodes."""
import itertools
import os
import time
from contextlib import suppress

import zoobreak
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.security import make_digest_acl

TENANTS = 20

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
known: set[str] = set()
for tenant in itertools.cycle(f"tenant{i}" for i in range(TENANTS)):
    with suppress(KazooException), zoobreak.attempt("serve"):
        if tenant not in known:
            zk.add_auth("digest", f"{tenant}:password")
            zk.ensure_path(f"/{tenant}", [make_digest_acl(tenant, "password", all=True)])
            known.add(tenant)
        zk.get(f"/{tenant}")
    time.sleep(0.5)
