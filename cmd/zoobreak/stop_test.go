package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

// Each client takes the seat when it is free, checks that it has it, and leaves.
const seatProgram = `import contextlib, os, time, kazoo.client
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
while True:
    with contextlib.suppress(kazoo.exceptions.KazooException):
        zk.create("/seat", ephemeral=True)
        time.sleep(0.5)
        if zk.exists("/seat"):
            zk.delete("/seat")
    time.sleep(0.3)`

func runSeats(t *testing.T, stop string) *history.Log {
	plan := fmt.Sprintf(`{"version":1,"scenario":"program","seed":"1","noise":1,"servers":3,"clients":2,"duration":"3s","session_timeout":"4s",
"engine":12,"ops":[],"faults":[{"kind":"stop","who":"it","at":"0s","for":"1s","nth":1,%s}]}`, stop)
	dir, zoobreak := programsIn(t, map[string]string{"a.py": seatProgram, "plan.json": plan})
	r := zoobreak("run", "--plan=plan.json", "--clients=2", "--out=out", "--", "/usr/bin/python3", "a.py")
	require.Zero(t, r.code, r.out+r.err)
	saved, err := filepath.Glob(filepath.Join(dir, "out", "*", "history.jsonl"))
	require.NoError(t, err)
	require.Len(t, saved, 1, r.out)
	file, err := os.Open(saved[0])
	require.NoError(t, err)
	defer file.Close()
	log, err := history.ReadLines(file)
	require.NoError(t, err)
	return log
}

func TestARealProcessIsStoppedAtAStep(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	const checked, deletes = `"on":"reply","request":"exists:/seat=own"`, `"on":"request","request":"exists:/seat=own;delete:/seat"`
	for _, c := range []struct {
		stop  string
		parts []string
		sends bool // the delete leaves before the stop is over
	}{
		{checked + `,"with":"pause"`, []string{"stop", "pause"}, false},
		{checked + `,"with":"kill+expire"`, []string{"stop", "expire", "kill"}, false},
		{deletes + `,"with":"slowlink+restart","rival":"kill"`, []string{"stop", "slowlink", "restart", "kill"}, true},
		{deletes + `,"with":"cut","rivals":"pause+restart","after":"0.5s"`, []string{"stop", "cut", "pause", "restart"}, true},
	} {
		log := runSeats(t, c.stop)
		var parts []string
		for _, s := range log.FaultSpans() {
			parts = append(parts, s.On.Fault.Kind)
		}
		require.ElementsMatch(t, c.parts, parts, c.stop)
		stop := log.FaultSpans()[0].On
		isEarlyDelete := func(op history.Op) bool {
			return op.Client == stop.Hosts.Clients[0] && op.Name == "delete" && op.CallAt < stop.At.Add(time.Second)
		}
		assert.Equal(t, c.sends, slices.ContainsFunc(log.Ops, isEarlyDelete), c.stop)
	}
}
