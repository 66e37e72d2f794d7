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
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const idleServer = "duration: 1s\n" + noFaults + "roles:\n- name: db\n  server: true\n  command: sleep 9999\n"

// fileCase is a scenario file, and the result of running it. If it says nothing, it must give no warning.
type fileCase struct {
	file string
	code int
	says string
}

func assertRuns(t *testing.T, files map[string]string, cases []fileCase) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, files)
	for _, c := range cases {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "system.yaml"), []byte(c.file), 0o666))
		r := zoobreak("run", "--seed", "1", "--no-faults", "system.yaml")
		assert.Equal(t, c.code, r.code, "%s\n%s%s", c.file, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.says, c.file)
		if c.says == "" {
			assert.NotContains(t, r.out+r.err, "warning", c.file)
		}
	}
}

func TestAFailureInTheMiddleOfAScriptGetsAWarning(t *testing.T) {
	const script, failure = "cat /missing; true\n", ", `cat /missing` ends with exit code 1"
	assertRuns(t, map[string]string{"setup.sh": script}, []fileCase{
		{idleServer + "probe: " + script, 0, "in the probe" + failure},
		{idleServer + "ready: 'true'\nprobe: " + script, 0, "in the probe" + failure},
		{idleServer + "  init: " + script, 0, "in the init of db" + failure},
		{idleServer + "- name: migrate\n  once: true\n  command: " + script, 0, "in the command of migrate" + failure},
		{idleServer + "setup: bash setup.sh", 0, "in setup" + failure},
		{idleServer + "setup: no-such-program x; true", 0, "`no-such-program x` fails (not found)"},
		{idleServer + "setup: cd /missing; true", 0, "set -e"},
		{idleServer + "setup: until cat /tmp/x; do touch /tmp/x; done; cat /missing || true", 0, ""},
		{idleServer + "setup: set -e; trap 'touch /tmp/x' EXIT; cat /tmp/x; true", 0, ""},
	})
}

func TestACheckThatDropsAFailureGivesNoVerdict(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, nil)
	const probed = "probe: 'true'\n"
	for _, c := range []fileCase{
		{"probe: cat /missing; true", 2, "in the probe, `cat /missing` ends with exit code 1"},
		{"probe: test -e /missing; true", 2, "the probe can succeed although `test -e /missing` fails"},
		{"  ready: cat /missing; true\n" + probed, 2, "in the ready of db"},
		{probed + "check: '! cat /etc/hosts; true'", 2, "the check can succeed although"},
		{"probe: cat /missing || true; true", 0, ""},
		{"probe: cat /missing; true\naccept: error-may-be-hidden", 0, ""},
		{probed + "setup: cat /missing; true", 0, "in setup"},
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "system.yaml"), []byte(idleServer+c.file), 0o666))
		r := zoobreak("hunt", "--seeds", "1..1", "--workers", "1", "system.yaml")
		assert.Equal(t, c.code, r.code, "%s\n%s%s", c.file, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.says, c.file)
	}
}

func TestAFailedAssertionIsNeverDropped(t *testing.T) {
	files := map[string]string{
		"sdk.sh": `echo '{"antithesis_assert": {"assert_type": "always", "message": "rows", "hit": true, "condition": '$1'}}' >> $ANTITHESIS_SDK_LOCAL_OUTPUT`,
	}
	assertRuns(t, files, []fileCase{
		{serverThat("sh sdk.sh 3"), 0, `always "rows" held in 1 report`},
		{serverThat("sh sdk.sh 0"), 1, "assert-always"},
		{serverThat("sh sdk.sh maybe"), 2, "an assertion that cannot be read"},
		{serverThat("sh sdk.sh maybe; sh sdk.sh 0"), 1, "assert-always"},
		{serverThat("echo INFO zoobreak: always rows 0"), 2, "true or false is missing"},
	})
}

func TestTheFinalCheck(t *testing.T) {
	const probed = idleServer + "probe: 'true'\n"
	const writesAtExit = "- {name: c, volumes: [/shared], command: 'trap \"sleep 3; touch /shared/end; exit\" TERM; sleep 999 & wait'}\nprobe: 'true'\n"
	assertRuns(t, nil, []fileCase{
		{probed + "check: 'true'", 0, "the final check succeeds"},
		{idleServer + writesAtExit + "check: test -e /shared/end", 0, ""},
		{probed + "check: echo sum; printf 99; exit 3", 1, "the check ends with exit code 3: sum / 99"},
		{idleServer + "check: test 1 = 2; true", 1, "final-check"},
		{probed + "check: 'echo zoobreak: always balanced false'", 1, "assert-always"},
		{probed + "check: sleep 9999", 1, "the check is still running after 2m"},
		{probed + "check: true; no-such-program", 64, "no-such-program: not found"},
		{probed + "check: echo f", 0, `prints "f", but exits with 0`},
	})
}

func TestTheFinalCheckWaitsForASlowServer(t *testing.T) {
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	const file = `roles: [{name: redis, server: true, disk: true, ready: 6379, command: sleep 4; exec redis-server --protected-mode no --dir /simdisk --appendonly yes}]
duration: 3s
faults: {kinds: [kill]}
setup: redis-cli -e -h redis set total 100
probe: 'true'
check: test "$(redis-cli -h redis get total)" = 100`
	r := hunt(file, "--seeds", "1..4")
	assert.Equal(t, 0, r.code, r.out+r.err)
	r = hunt(strings.Replace(file, "appendonly yes", "appendonly no", 1), "--seeds", "1..4")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "final-check")
}

func TestEachDistinctDeathOfADriverIsReported(t *testing.T) {
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	file := strings.Replace(syncedRedis, "duration: 2s", "duration: 8s", 1) + noFaults + slowCalls + `kind: set
  driver: |
    while read -r id host call value; do
      case $value in
        1002|1003) echo "no socket for $value" >&2; exit 1;;
        1004) kill -SEGV $$;;
        "") echo $id ok $(redis-cli -h $host smembers s);;
        *) redis-cli -e -h $host sadd s $value && echo $id ok;;
      esac
    done
`
	r := hunt(file, "--seeds", "1..2", "-v")
	assert.Equal(t, 2, r.code, r.out+r.err)
	assert.Equal(t, 1, strings.Count(r.out, "dies with exit code 1: no socket for"), r.out)
	assert.Contains(t, r.out, "dies with signal 11")
	assert.NotContains(t, r.out, "no process crashes")

	r = hunt(file+"  fail_on_crash: true", "--seeds", "1..2")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "process-crash")

	r = hunt(syncedRedis+noFaults+strings.Replace(redisSet, "add: ", "add: test $VALUE != 1002 || sh -c 'kill -ABRT $$'; ", 1), "--seeds", "1..2")
	assert.Contains(t, r.out, "dies with exit code 134")

	r = hunt(syncedRedis+noFaults+redisSet+"  fail_on_crash: true", "--seeds", "1..2")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out, "crashes, hangs.")
}

func TestAMistakeInTheTestIsNamed(t *testing.T) {
	if withRedis(t) == nil {
		return
	}
	const redis = syncedRedis + noFaults + "probe: redis-cli -e -h redis ping\n"
	client := func(port string) string {
		return strings.Replace(redis, "duration:", "  - {name: c, command: 'while sleep 0.5; do redis-cli -h redis -p "+port+" ping; done'}\nduration:", 1)
	}
	const shifted = "kind: log\n  commands: {append: redis-cli -e -h redis rpush l $VALUE, read: redis-cli -e -h redis lrange l 0 -1 | nl -v0}"
	assertRuns(t, nil, []fileCase{
		{client("6379") + "check: redis-cli -e -h redis ping", 0, ""},
		{client("6380"), 64, "the role c gets only errors"},
		{client(`6380 ping; echo "zoobreak: reachable end"; :`), 0, "the role c never gets a connection"},
		{redis + "check: redis-cli -e ping", 1, "the check exchanged no data with any server"},
		{redis + "check: redis-cli -h redis no-such-command", 0, `the check prints "ERR unknown command`},
		{redis + slowCalls + shifted, 1, "differs by +1"},
	})
}

func TestClientsThatDoNotShareTheirLockGetAWarning(t *testing.T) {
	files := map[string]string{"lock.sh": `exec 9>$1
while sleep 0.1; do
  flock 9; echo "zoobreak: acquired $2"
  sleep 0.1
  echo "zoobreak: releasing"; flock -u 9; echo "zoobreak: released"
done`, "racy.sh": `while sleep 0.5; do
  [ -e $1 ] && continue
  touch $1; echo "zoobreak: acquired"; sleep 0.1
  echo "zoobreak: releasing"; rm -f $1; echo "zoobreak: released"
done`}
	const workers = "duration: 2s\n" + noFaults + "roles:\n- name: worker\n  count: 2\n  volumes: [/shared]\n  command: sh lock.sh "
	assertRuns(t, files, []fileCase{
		{workers + "/shared/lock jobs", 0, ""},
		{workers + "/tmp/lock jobs", 1, "each may have locked something of its own"},
		{strings.Replace(workers, "lock.sh", "racy.sh", 1) + "/shared/lock", 1, ""},
		{workers + "/tmp/lock $(hostname)", 0, "mutual exclusion is not checked"},
	})
}

func TestAClientsCommandThatNeverSucceedsGetsAWarning(t *testing.T) {
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip(err)
	}
	system := func(command string) string {
		return "duration: 2s\n" + noFaults + "probe: redis-cli -e -h db1 ping\nroles:\n- {name: db, server: true, command: redis-server --protected-mode no}\n" +
			"- name: teller\n  command: while sleep 0.2; do cat /missing; redis-cli -h db1 ping; redis-cli -e " + command + "; done"
	}
	assertRuns(t, nil, []fileCase{
		{system("-h db1 decrby a 10"), 0, ""},
		{system("-h db1 decr a 10"), 0, `"redis-cli -e -h db1 decr a 10" never succeeds`},
		{system("-h bd1 decrby a 10"), 0, "never succeeds"},
		{system("-h db1 auth $PATH") + "\n  env: [PATH]", 0, `******" never succeeds`},
	})
}
