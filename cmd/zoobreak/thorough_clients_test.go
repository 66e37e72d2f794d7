package main_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestADeadlineRunsWhileAMinorityIsAwayForMinutes(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	const program = `import itertools, os, sys, time, kazoo.client
zk = kazoo.client.KazooClient(",".join(os.environ["ZOOKEEPER"].split(",")[:int(sys.argv[1])]), timeout=4)
zk.start_async().wait()
for i in itertools.count():
    print("zoobreak: within read", i, "2s", flush=True)
    zk.retry(zk.exists, "/a")
    print("zoobreak: happened read", i, flush=True)
    time.sleep(1)`
	const plan = `{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 1, "duration": "130s",
"session_timeout": "4s", "follow_sessions": true, "await_progress": true, "judge_failover": true, "engine": 12, "ops": [],
"faults": [{"kind": "isolate", "who": "server 1", "at": "2s", "for": "120s"}, {"kind": "reset", "who": "client 1", "at": "4s"}]}`
	_, zoobreak := programsIn(t, map[string]string{"a.py": program, "plan.json": plan})
	knowing := func(servers string) result {
		return zoobreak("run", "--plan=plan.json", "--clients=1", "--", "/usr/bin/python3", "a.py", servers)
	}
	r := knowing("3")
	require.Zero(t, r.code, r.out+r.err)
	r = knowing("1")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "for 10s of recovery")
}

func TestAThoroughHuntPausesABriefHolder(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const program = `import contextlib, os, time, kazoo.client
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
while True:
    with contextlib.suppress(kazoo.exceptions.KazooException), zk.Lock("/lock"):
        print("zoobreak: acquired", flush=True)
        time.sleep(0.001)
        print("zoobreak: released", flush=True)
    time.sleep(1)`
	_, zoobreak := programsIn(t, map[string]string{"a.py": program})
	r := zoobreak("hunt", "-v", "--seeds=1..10", "--with=thorough,pauses", "--without=expire,reset,stop", "--clients=2", "--workers=1", "--shrink=0",
		"--", "/usr/bin/python3", "a.py")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Regexp(t, `(?s)ME-belief \[limitation\].*is paused \(pause\)`, r.out)
}
