//go:build linux

package main_test

import (
	"os/exec"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

// startUpsIn counts those of a verbose hunt, without the runs in new processes.
func startUpsIn(out string) (all int) {
	for _, m := range regexp.MustCompile(`(\d+) runs? started afresh`).FindAllStringSubmatch(out, -1) {
		n, _ := strconv.Atoi(m[1])
		all += n
	}
	return all
}

func planOfOnlyFinding(t *testing.T, dir string) *scenarios.Plan {
	t.Helper()
	p, _, err := hunt.LoadPlan(onlyFinding(t, dir))
	require.NoError(t, err)
	return p
}

func TestFurtherRunsShareTheWarmUpOfAJVM(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterLibrary(t, []string{"/usr/bin/javac", zooKeeperJar})
	if l == nil {
		return
	}
	compiled := run(t, exec.Command("javac", "-J-XX:TieredStopAtLevel=1", "-cp", zooKeeperJar, "-d", l.dir+"/classes", "testdata/SlowStart.java"))
	require.Zero(t, compiled.code, compiled.err)
	hunt := func(mistake, seeds string, code int) string {
		l.shell("rm -rf zoobreak-out")
		l.program = []string{"java", "-Xshare:auto", "-cp", zooKeeperJar + ":classes", "SlowStart", mistake}
		r := l.zoobreak("hunt", "-v", "--seeds", seeds, "--clients", "1", "--workers", "1", "--shrink", "0")
		require.Equal(t, code, r.code, r.out+r.err)
		require.NotContains(t, r.err, "snapshots are off")
		return r.out
	}
	out := hunt("round", "1..20", 1)
	assert.Positive(t, planOfOnlyFinding(t, l.dir).Root.Warm, "a warm run finds it, and a new process confirms that run's digest")
	assert.Contains(t, out, "of them also skipped")
	assert.Equal(t, 1, startUpsIn(out), out)
	for _, mistake := range slowtest.Size([]string{"member"}, []string{"member", "root", "config"}) {
		assert.Contains(t, hunt(mistake, "1..20", 1), mistake)
		assert.Zero(t, planOfOnlyFinding(t, l.dir).Root.Warm, "only the start sends that request")
	}
	if slowtest.Long() {
		hunt("none", "1..10", 0)
	}
}

func TestOnlyAServerThatUsesZooKeeperStartsLate(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const file = "zookeeper: 3\nroles:\n- {name: app, command: /usr/bin/python3 a.py}\n- {name: cache, server: true, command: sleep infinity}\n"
	const user = "- {name: broker, server: true, command: /usr/bin/python3 a.py}\n"
	const program = `import os, signal, kazoo.client
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"])
zk.add_listener(lambda state: print("zoobreak: always connected", state == "CONNECTED", flush=True))
zk.start_async()
signal.pause()`
	for content, startUps := range map[string]int{file: 1, file + user: 2} {
		dir, zoobreak := programsIn(t, map[string]string{"a.py": program, "a.yaml": content})
		r := zoobreak("hunt", "a.yaml", "-v", "--seeds", "1..3", "--workers", "1", "--shrink", "0")
		require.Equal(t, 1, r.code, r.out+r.err)
		assert.Equal(t, []string{"cache"}, planOfOnlyFinding(t, dir).EarlyRoles)
		assert.Equal(t, startUps, startUpsIn(r.out), r.out)
	}
}

func TestLateRunsSkipTheLoadOfTheCalmRun(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const program = `import os, signal, time, kazoo.client
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"])
zk.start_async()
time.sleep(5)
zk.create_async("/done")
print("zoobreak: eventually sent true", flush=True)
signal.pause()`
	_, zoobreak := programsIn(t, map[string]string{"a.py": program})
	r := zoobreak("hunt", "-v", "--seeds", "1..6", "--clients", "1", "--workers", "1", "--", "/usr/bin/python3", "a.py")
	require.Zero(t, r.code, r.out+r.err)
	assert.NotContains(t, r.err, "snapshots are off")
	assert.Contains(t, r.out, "5 of them also skipped", "all late runs of seeds 1 and 6 but the first")
}
