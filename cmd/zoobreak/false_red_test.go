//go:build linux

package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const onKazoo = `
import os, sys, time
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError
index, mode = int(os.environ["ZOOBREAK_INSTANCE"]), sys.argv[1]
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start()
`

// coordinated has a worker that leads again once the coordinator admits it, which is after the run's usual duration.
const coordinated = onKazoo + `
if index == 1:
    time.sleep(12)
    if mode == "correct":
        zk.create("/admitted")
    time.sleep(1000)
zk.create("/shard/candidate", ephemeral=True, makepath=True)
print("zoobreak: leading /shard")
print("zoobreak: not-leading /shard")
while not zk.exists("/admitted"):
    time.sleep(2)
print("zoobreak: leading /shard")
time.sleep(1000)
`

// refusing reads a node that is missing for 4 s. After a failure it sleeps for 50 ms, or tries again at once.
const refusing = onKazoo + `
until = time.monotonic() + 4
while time.monotonic() < until:
    try:
        zk.get("/stock")
    except NoNodeError:
        print("ERROR the request failed: nothing in stock; retrying")
        if mode == "correct":
            time.sleep(0.05)
`

const scheduling = onKazoo + `
item = f"noon-{index}" if mode == "correct" else "noon"
print(f"zoobreak: at-most-once jobs\nzoobreak: enqueuing jobs {item}\nzoobreak: processed jobs {item}")
`

func TestPythonServicesAndTheirFaultyTwins(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, program, excuse, says string
		code                        int
		flags                       []string
	}{
		{"a stopped coordinator", coordinated, "stopped-early", "rule leader-elected", 1, []string{"--clients=2"}},
		{"paced errors", refusing, "no-retry", "rule retry-storm", 1, []string{"--clients=1", "--finish"}},
		{"two producers", scheduling, "", "assumption-broken (no verdict)", 2, []string{"--clients=2", "--finish"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			l := enterLibrary(t, []string{"/usr/lib/python3/dist-packages/kazoo"})
			if l == nil {
				return
			}
			hunt := func(mode string) result {
				l.program = []string{"python3", "-c", c.program, mode}
				flags := []string{"hunt", "--seeds=1..1", "--workers=1", "--shrink=0", "--no-faults", "--duration=10s", "--plans=" + mode}
				return l.zoobreak(append(flags, c.flags...)...)
			}
			r := hunt("correct")
			assert.Zero(t, r.code, r.out+r.err)
			assert.Contains(t, r.out, c.excuse)
			r = hunt("faulty")
			assert.Equal(t, c.code, r.code, r.out+r.err)
			assert.Contains(t, r.out+r.err, c.says)
		})
	}
}
