//go:build linux

package main_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// reactsToLoss runs the code in its argument if the node that it has created is gone.
const reactsToLoss = `
import os, sys, time
from kazoo.client import KazooClient

def connect():
    zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
    zk.start()
    return zk

time.sleep(1)
zk = connect()
zk.create("/a")
zk.stop()
time.sleep(5)
zk = connect()
if not zk.exists("/a"):
    exec(sys.argv[1])
time.sleep(100)
`

const (
	redeploy = `{"kind":"redeploy","who":"servers","at":"3s","for":"1s"}`
	restore  = `{"kind":"restore","who":"servers","at":"3s","for":"1s","extra":"2s"}`
)

func enterDataLoss(t *testing.T, fault, reaction string) *libraryTest {
	t.Parallel()
	l := enterLibrary(t, []string{"/usr/lib/python3/dist-packages/kazoo"}, "python3", "-c", reactsToLoss, reaction)
	if l != nil {
		writeRealPlan(t, l.dir, "", "8s", fault)
	}
	return l
}

func TestAProcessIsJudgedAfterDataLoss(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, fault, reaction, says string
		code                        int
	}{
		{"declares", redeploy, `print("zoobreak: fail gone")`, "rule process-fail", 1},
		{"crashes", restore, `zk.get("/a")`, "rule process-crash", 1},
		{"recovers", redeploy, `zk.create("/a")`, "processes +pass", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := enterDataLoss(t, c.fault, c.reaction)
			if l == nil {
				return
			}
			r := l.zoobreak("replay", "p.json")
			assert.Equal(t, c.code, r.code, r.out+r.err)
			assert.Regexp(t, c.says, r.out)
		})
	}
}

func TestCheckDoesNotBlameServersForInjectedDataLoss(t *testing.T) {
	l := enterDataLoss(t, redeploy, `print("zoobreak: fail gone")`)
	if l == nil {
		return
	}
	l.zoobreak("replay", "--out=out", "p.json")
	saved, _ := filepath.Glob(filepath.Join(l.dir, "out", "program-*"))
	require.Len(t, saved, 1)
	r := zoobreak(t, "check", saved[0])
	assert.Equal(t, 2, r.code, r.out)
	assert.Contains(t, r.out, "a fault erased committed data")
	assert.Equal(t, 1, zoobreak(t, "check", "--model=agreement", saved[0]).code, "a checker that is named still runs")
}

func TestAPassSaysWhatDataLossLeavesUnchecked(t *testing.T) {
	l := enterDataLoss(t, redeploy, `print("zoobreak: acquired")`)
	if l == nil {
		return
	}
	r := l.zoobreak("replay", "p.json")
	require.Zero(t, r.code, r.out+r.err)
	assert.Contains(t, r.out, "not checked: the servers in a run with data-loss")
	assert.NotContains(t, r.out, "what no program declared: locks")
}
