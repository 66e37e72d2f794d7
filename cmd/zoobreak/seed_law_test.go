package main_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// announcer writes each second for 12 s, and repeats no failed write. Only the loss of its last one shows.
const announcer = `import os, time
from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

print('zoobreak: eventually announced false', flush=True)
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4, command_retry={"max_tries": -1, "max_delay": 1})
zk.start(timeout=1000)
zk.retry(zk.ensure_path, "/round")
for n in range(1, 13):
    time.sleep(1)
    try:
        zk.set("/round", b"%d" % n)
    except KazooException:
        pass
while True:
    print('zoobreak: eventually announced', zk.retry(zk.get, "/round")[0] == b"12", flush=True)
    time.sleep(5)
`

const announcerRole = "roles:\n  - name: announcer\n    command: /usr/bin/python3 announcer.py\n"

// linesOfType returns the JSON lines of one type.
func linesOfType(t *testing.T, r result, name string) (all []object) {
	for _, line := range r.lines(t) {
		if line["type"] == name {
			all = append(all, line)
		}
	}
	return all
}

func TestASeedOfAProgramIsTheSameInEveryCommand(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"announcer.py": announcer, "a.yaml": announcerRole})
	hunt := zoobreak("hunt", "a.yaml", "--seeds", "5..6", "--shrink", "0", "--json")
	require.Equal(t, 1, hunt.code, hunt.out+hunt.err)
	runs := linesOfType(t, hunt, "run")
	require.Len(t, runs, 2)
	for i, code := range []int{0, 1} {
		alone := zoobreak("run", "a.yaml", "--seed", fmt.Sprint(5+i), "--json")
		assert.Equal(t, code, alone.code, alone.err)
		assert.Equal(t, runs[i]["digest"], linesOfType(t, alone, "run")[0]["digest"])
	}
	assert.Contains(t, zoobreak("run", "a.yaml", "--seed", "6").out, "which is that of the pattern lost-last-writes")
	assert.Equal(t, "fail", resultOfTest(t, zoobreak, 1, "--seeds", "6..6", "--", "a.yaml")["verdict"])
}

func TestAServerThatUsesZooKeeperGetsLateRuns(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const server = "zookeeper: 3\n" + announcerRole + "    server: true\n"
	_, zoobreak := programsIn(t, map[string]string{"announcer.py": announcer, "a.yaml": server, "b.yaml": server + "faults: {until: 5s}\n"})
	late := zoobreak("run", "a.yaml", "--seed", "6")
	assert.Equal(t, 1, late.code, late.out+late.err)
	assert.Contains(t, late.out, "which is that of the pattern lost-last-writes")
	limited := zoobreak("run", "b.yaml", "--seed", "6")
	assert.Equal(t, 0, limited.code, limited.out+limited.err)
}

// resolver looks its servers up for each new session, and ends if that fails, but not at its start.
const resolver = `import os, queue, socket, time
from kazoo.client import KazooClient

first = True
while True:
    host = os.environ["ZOOKEEPER"].split(":")[0]
    if not first:
        socket.gethostbyname(host)
    zk, states, first = KazooClient(os.environ["ZOOKEEPER"], timeout=4), queue.Queue(), False
    zk.add_listener(states.put)
    zk.start(timeout=1000)
    while states.get() != "LOST":
        pass
    zk.stop()
    zk.close()
`

func TestThoroughAddsRunsAndHostNames(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"resolver.py": resolver, "r.yaml": "roles: [{name: r, command: /usr/bin/python3 resolver.py}]\n"})
	usual := zoobreak("hunt", "r.yaml", "--seeds", "1..10", "--shrink", "0")
	require.Equal(t, 0, usual.code, usual.out+usual.err)
	assert.Contains(t, usual.out, "--with kills,pauses")

	thorough := zoobreak("hunt", "r.yaml", "--seeds", "1..10", "--shrink", "0", "--keep-going", "--with", "thorough", "-v", "--result", "r.json")
	assert.Contains(t, thorough.out, "gaierror")
	for _, pattern := range []string{"aged/", "lookups-after-expiry", "absent-minority", "half-open"} {
		assert.Contains(t, contentOf(t, dir, "r.json"), pattern)
	}
}
