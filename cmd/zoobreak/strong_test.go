package main_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// huntByDefault hunts a Python program with no setting about its faults, apart from those given.
func huntByDefault(t *testing.T, program, mode string, flags ...string) result {
	dir, _ := programsIn(t, map[string]string{"a.py": program})
	c := exec.Command(binary, slices.Concat([]string{"hunt", "--workers=1", "--shrink=0"}, flags, []string{"--", "/usr/bin/python3", "a.py", mode})...)
	c.Dir, c.Env = dir, []string{"PATH=/usr/bin:/bin"}
	r := run(t, c)
	r.out += r.err
	return r
}

const patientKazoo = `import os, sys, time, kazoo.client, kazoo.exceptions
forever, mode = {"max_tries": -1, "max_delay": 0.5}, sys.argv[1]
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4, connection_retry=forever, command_retry=forever)
zk.start_async().wait()
`

// createsAtStart tolerates a lost reply, but not a node of an earlier life.
const createsAtStart = patientKazoo + `def create(path, **how):
    tries = []
    def attempt():
        tries.append(1)
        try:
            zk.create(path, **how)
        except kazoo.exceptions.NodeExistsError:
            if len(tries) == 1:
                raise {}["node"] if mode == "mistake" else sys.exc_info()[1]
    zk.retry(attempt)
create("/job" + str(os.getpid() if mode == "numbered" else 0), ephemeral=mode == "ephemeral")
time.sleep(1e6)
`

func TestTheFirstKillShowsWhetherATestCanStartTwice(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	const guard = "this test cannot start twice"
	hunt := func(mode string, flags ...string) result {
		return huntByDefault(t, createsAtStart, mode, append(flags, "--clients=1", "--seeds=4..4", "--without=thorough,pauses")...)
	}
	r := hunt("persistent")
	assert.Equal(t, 2, r.code, r.out)
	for _, part := range []string{guard, "/job0", "a.py:10", "number of the life", "without=kills"} {
		assert.Contains(t, r.out, part)
	}
	for _, r := range []result{hunt("numbered"), hunt("persistent", "--without=kills")} {
		assert.Zero(t, r.code, r.out)
	}
	for _, r := range []result{hunt("ephemeral"), hunt("mistake"), hunt("persistent", "--with=kills")} {
		assert.Equal(t, 1, r.code, r.out)
		assert.NotContains(t, r.out, guard)
	}
}

// holdsLock gives up its lock as soon as its connection is in doubt, so only a pause makes two holders.
const holdsLock = patientKazoo + `import threading
doubt = threading.Event()
zk.add_listener(lambda state: doubt.set())
while True:
    doubt.clear()
    try:
        node = zk.exists("/lock") or zk.create("/lock", ephemeral=True, include_data=True)[1]
        if zk.client_id and node.ephemeralOwner == zk.client_id[0] and not doubt.is_set():
            print("zoobreak: acquired", flush=True)
            doubt.wait()
            print("zoobreak: released", flush=True)
    except kazoo.exceptions.KazooException:
        pass
    time.sleep(0.5)
`

func TestAnOverlapThatNeedsAnUnaskedPauseIsANote(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	hunt := func(flags ...string) result {
		return huntByDefault(t, holdsLock, "", append(flags, "--clients=2", "--seeds=5..5", "--without=thorough,kills,expire")...)
	}
	r := hunt("-v")
	require.Zero(t, r.code, r.out)
	assert.Contains(t, r.out, "with=pauses makes this a finding")
	r = huntByDefault(t, strings.Replace(holdsLock, "doubt = ", "threading.Timer(1, {}.pop, [0]).start()\ndoubt = ", 1), "",
		"--clients=2", "--seeds=5..5", "--without=thorough,kills,expire")
	assert.Equal(t, 1, r.code, r.out)
	assert.NotContains(t, r.out, "ME-belief [limitation]", "an unrelated bug makes the overlap no finding")
	for _, r := range []result{hunt("--with=pauses"), hunt("--strict")} {
		assert.Equal(t, 1, r.code, r.out)
		assert.Contains(t, r.out, "ME-belief [limitation]")
	}
}
