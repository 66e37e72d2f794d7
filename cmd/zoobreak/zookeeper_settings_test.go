package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const asksForAMinute = `import os
from kazoo.client import KazooClient
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=60)
zk.start()
print(os.environ["ZOOKEEPER"], zk.command(b"conf"), flush=True)
`

func TestAProgramGetsTheSettingsOfItsTest(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	file := "roles: [{name: app, finish: true, command: /usr/bin/python3 app.py}]\nfixed: {knobs: {host_names: true, max_session: 50s}}\n"
	_, zoobreak := programsIn(t, map[string]string{"system.yaml": file, "app.py": asksForAMinute})
	r := zoobreak("run", "system.yaml", "--no-faults", "--output", "--min-session", "4s", "--max-session", "20s")
	assert.Equal(t, 0, r.code, r.out+r.err)
	for _, text := range []string{"zk1:2181,zk2:2181,zk3:2181", "minSessionTimeout=4000", "electionPort=3888", "timeout of 1m0s, and was granted 20s"} {
		assert.Contains(t, r.out, text)
	}
	assert.Contains(t, zoobreak("run", "system.yaml", "--min-session", "1m").err, "is longer than the longest, 50s")
	assert.Contains(t, zoobreak("run", "servers", "--max-session", "20s").err, "servers: --max-session goes with a program")
}
