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

// countsToTen ends with a check of the total of two clients. A sequential node tells whether a life is a second one. With "resets",
// that life counts from 0 again, and with "endless" it has a bug while it counts on.
const countsToTen = patientKazoo + `is_second = int(zk.retry(zk.create, "/life", sequence=True)[5:]) > 1
counter = zk.Counter("/total")
if is_second and mode == "resets":
    zk.set("/total", b"0")
for i in range(1000 if mode == "endless" else 10):
    counter += 1
    assert not (is_second and mode == "endless" and i == 2), "/total is wrong"
    time.sleep(0.01 if mode in ("quick", "resets") else 0.25)
if counter.value > 20 or is_second and mode == "resets":
    print("zoobreak: fail /total is wrong", flush=True)
time.sleep(1e6)
`

func TestALoadOfAFixedNumberOfUpdatesCannotStartTwice(t *testing.T) {
	if !withKazoo(t) {
		return
	}
	for mode, isRepeated := range map[string]bool{"quick": true, "slow": true, "resets": false, "endless": false} {
		r := huntByDefault(t, countsToTen, mode, "--clients=2", "--seeds=4..4", "--without=thorough,pauses,reset,expire", "--no-neighbors")
		assert.Contains(t, r.out, "/total is wrong")
		assert.Equal(t, isRepeated, strings.Contains(r.out, "made its 10 updates of /total again"), r.out)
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
