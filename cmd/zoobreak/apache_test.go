package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
)

// withApache reports whether the test goes on in this process, which then has only loopback.
func withApache(t *testing.T) bool {
	slowtest.EndToEnd(t)
	t.Setenv(apachezk.HomeEnv, "") // a later release has the fixes
	realproc.Need(t)
	if _, err := apachezk.ClassPath(); err != nil {
		t.Skip("needs Debian's package zookeeper")
	}
	return netns.Enter(t)
}

func TestApacheLosesAnAcknowledgedWrite(t *testing.T) {
	slowtest.LongOnly(t, "its plan starts three JVMs")
	if !withApache(t) {
		return
	}
	out := t.TempDir()
	r := run(t, exec.Command(binary, "replay", "../../examples/apache/ZOOKEEPER-4643.json", "--out", out))
	require.Equal(t, 1, r.code, r.out+r.err)
	pages, _ := filepath.Glob(filepath.Join(out, "*", "report.html"))
	require.Len(t, pages, 1)
	assert.Contains(t, r.out, pages[0])
	page, err := os.ReadFile(pages[0])
	require.NoError(t, err)
	for _, step := range []string{
		"servers of Apache ZooKeeper 3.8.0", "create /n0: ok", "saves currentEpoch 2, although", "server 1 is killed", "because the epoch is compared first",
		"which removes 0x100000002 (create /n0)", "without /n0", "issues.apache.org/jira/browse/ZOOKEEPER-4643",
	} {
		assert.Contains(t, string(page), step)
	}
}

func TestEachPlanOfApacheShowsItsBug(t *testing.T) {
	slowtest.LongOnly(t, "each plan starts three JVMs")
	if !withApache(t) {
		return
	}
	plans, _ := filepath.Glob("../../examples/apache/*.json")
	require.NotEmpty(t, plans)
	for _, plan := range plans {
		r := run(t, exec.Command(binary, "replay", plan, "--json"))
		assert.Contains(t, r.out, "("+bugOfPlan(plan)+")", r.err)
	}
}

// bugOfPlan returns the bug that a plan's file is named after.
func bugOfPlan(file string) string {
	bug := strings.TrimSuffix(filepath.Base(file), ".json")
	if strings.HasPrefix(bug, "ZOOKEEPER-") {
		return bug
	}
	return strings.ReplaceAll(bug, "-", " ")
}

func TestEachPlanOfTodaysApacheShowsItsBug(t *testing.T) {
	slowtest.LongOnly(t, "each plan starts three JVMs")
	realproc.Need(t)
	if apachezk.Release() != "3.9.5" {
		t.Skip("needs ZooKeeper 3.9.5 in " + apachezk.HomeEnv)
	}
	if !netns.Enter(t) {
		return
	}
	plans, _ := filepath.Glob("../../examples/apache/3.9.5/*.json")
	require.NotEmpty(t, plans)
	for _, plan := range plans {
		r := run(t, exec.Command(binary, "replay", plan, "--json"))
		assert.Contains(t, r.out, `"known":{"id":"`+bugOfPlan(plan)+`"}`, r.err)
	}
}

func TestApacheWithoutALoggerGetsAWarning(t *testing.T) {
	if !withApache(t) {
		return
	}
	home := t.TempDir() // the jar's manifest names all its dependencies but a logger
	require.NoError(t, os.Symlink("/usr/share/java/zookeeper.jar", filepath.Join(home, "zookeeper.jar")))
	args := []string{"run", "apache", "--seed", "1", "--no-faults", "--zookeeper", home}
	r := run(t, exec.Command(binary, append(args, "--strict")...))
	require.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out+r.err, "server-log cannot work on Apache ZooKeeper 3.8.0 without a logger")
	assert.Contains(t, r.out, "not checked: server-log")
	assert.NotRegexp(t, `check +server-log`, r.out)
}

func TestAMissingInstallationOfApacheIsOneSentence(t *testing.T) {
	realproc.Need(t)
	r := run(t, exec.Command(binary, "hunt", "apache", "--zookeeper", t.TempDir()))
	assert.Equal(t, 64, r.code)
	assert.Regexp(t, `^zoobreak: .* is no installation of Apache ZooKeeper: .*\n$`, r.err)
}

// The plan expires a session. Apache's servers have no command for that, so a client closes the session.
func TestAProgramRunsOnApache(t *testing.T) {
	if !withApache(t) {
		return
	}
	if _, err := os.Stat("/usr/lib/python3/dist-packages/kazoo"); err != nil {
		t.Skip(err)
	}
	const plan = `{"version":1,"scenario":"program","seed":"0","noise":1,"servers":3,"clients":1,"duration":"2s","session_timeout":"4s",
		"date":"2026-01-01T00:00:00Z","follow_sessions":true,"faults":[{"kind":"expire","who":"client 1","at":"1.5s"}],"ops":[]}`
	const program = `
import os, signal
from kazoo.client import KazooClient
zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start()
zk.create("/member", ephemeral=True)
print("zoobreak: registered /member")
signal.pause()`
	file := filepath.Join(t.TempDir(), "plan.json")
	require.NoError(t, os.WriteFile(file, []byte(plan), 0o666))
	r := run(t, exec.Command(binary, "replay", file, "--apache", "--clients", "1", "--", "/usr/bin/python3", "-c", program))
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Regexp(t, `check +server-log +pass`, r.out)
	assert.Contains(t, r.out, "rule registered-once")
	assert.Regexp(t, `To reproduce: .* --apache`, r.out)
}
