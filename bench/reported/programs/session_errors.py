"""A client keeps reading. Once a call has said that a session has expired, no call may succeed in that session."""
import os
import time

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, SessionExpiredError

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
session = expired = None
while True:
    try:
        zk.exists("/")
        if current := zk.client_id:
            session = current
            print(f'zoobreak: always "an expired session stays expired" {str(session != expired).lower()}')
    except SessionExpiredError:
        expired = session
    except ConnectionLoss:
        pass
    time.sleep(0.2)
