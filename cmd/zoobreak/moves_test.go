//go:build linux

package main_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// follower stays connected. If the file "once" exists, it looks up the servers only at its start.
const follower = `
import os, socket, time
from kazoo.client import KazooClient

hosts = os.environ["ZOOKEEPER"].split(",")
if os.path.exists("once"):
    hosts = [socket.gethostbyname(host.split(":")[0]) for host in hosts]
KazooClient(hosts, timeout=4, connection_retry={"max_tries": -1, "max_delay": 1}).start_async()
time.sleep(1000)
`

func TestAClientCanFollowServersThatMove(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	files := map[string]string{
		"follower.py": follower,
		"f.yaml":      "roles: [{name: f, command: /usr/bin/python3 follower.py}]\nwith: [moves]\nfaults: {kinds: [reset]}\n",
	}
	_, correct := programsIn(t, files)
	r := correct("hunt", "f.yaml", "--seeds", "1..6")
	require.Zero(t, r.code, r.out+r.err)

	files["once"] = ""
	dir, wrong := programsIn(t, files)
	r = wrong("hunt", "f.yaml", "--seeds", "1..6", "--out", "out")
	require.Contains(t, r.out, "rule client-recovers")
	plans, _ := filepath.Glob(filepath.Join(dir, "out", "*", "plan.json"))
	require.NotEmpty(t, plans)
	r = correct("run", "f.yaml", "--plan", plans[0])
	assert.Zero(t, r.code, "shrinking must keep the names:\n%s%s", r.out, r.err)
	assert.Regexp(t, `move .*fired 1`, r.out)
}
