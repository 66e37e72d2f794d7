package main_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// lateHolder works under a lock until its session has expired. Its argument says which thread then releases the lock.
const lateHolder = `
import os, sys, threading, time
from contextlib import suppress
from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError
from kazoo.retry import KazooRetry

def release():
    print("zoobreak: released /lock", flush=True)

def work():
    try:
        while True:
            KazooRetry(max_tries=-1, max_delay=0.05, ignore_expire=False)(zk.set, "/", b"")
            time.sleep(0.1)
    except Exception:
        if sys.argv[1] == "worker":
            release()

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4, connection_retry={"max_tries": -1, "max_delay": 1})
zk.start_async().wait()
with suppress(NodeExistsError):
    KazooRetry(max_tries=-1)(zk.create, "/lock", ephemeral=True)
print("zoobreak: acquired /lock", flush=True)
if sys.argv[1] == "listener":
    zk.add_listener(lambda state: state == "LOST" and release())
threading.Thread(target=work).start()
time.sleep(1000)
`

func TestOnlyAListenerIsBlamedForReleasingAtLost(t *testing.T) {
	slowtest.LongOnly(t, "it hunts ten seeds twice, and keeps going")
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/python3", "/usr/lib/python3/dist-packages/kazoo"})
	if l == nil {
		return
	}
	hunt := func(releaser string) string {
		l.program = []string{"python3", "-c", lateHolder, releaser}
		r := l.zoobreak("hunt", "--clients", "1", "--seeds", "1..10", "--shrink", "0", "--keep-going")
		return r.out + r.err
	}
	require.Contains(t, hunt("listener"), "rule holder-notified [bug]")
	output := hunt("worker")
	require.Contains(t, output, "it may have been waiting in a call")
	require.NotContains(t, output, "rule holder-notified [bug]")
}
