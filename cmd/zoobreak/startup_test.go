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

// withRedis returns a function that runs one seed of a scenario file, or nil in the process outside the namespace.
func withRedis(t *testing.T) func(file string, args ...string) result {
	slowtest.EndToEnd(t)
	if _, err := exec.LookPath("redis-server"); err != nil {
		t.Skip(err)
	}
	if !netns.Enter(t) {
		return nil
	}
	dir, zoobreak := programsIn(t, nil)
	return func(file string, args ...string) result {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "system.yaml"), []byte(file), 0o666))
		return zoobreak(append([]string{"run", "system.yaml"}, args...)...)
	}
}

// orderedSystem fails unless each step finds the ones before it done, and init has run exactly once.
const orderedSystem = `roles:
  - name: cache
    server: true
    depends_on: [db]
    init: redis-cli -e -h db2 ping
    command: sleep 9999
  - name: db
    server: true
    count: 2
    disk: true
    sequential: true
    init: |
      [ $ZOOBREAK_INSTANCE = 1 ] || redis-cli -e -h db1 ping || exit 1
      echo once >>/simdisk/init
    ready: redis-cli -e -h $ZOOBREAK_HOST ping
    command: |
      [ "$(cat /simdisk/init)" = once ] || echo "zoobreak: fail init is lost or repeated"
      sleep 3
      exec redis-server --protected-mode no --dir /simdisk --appendonly yes --appendfsync always
  - name: client
    command: |
      [ "$(redis-cli -h db1 get stage)" = done ] || echo "zoobreak: fail the client started early"
      sleep 9999
setup: redis-cli -e -h db1 set stage done
ready: sleep 9
probe: redis-cli -e -h db1 ping
duration: 3s
faults: {kinds: [powerloss], roles: [db], from: 1s, until: 2s}
`

func TestClientsAndFaultsWaitForTheStart(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	r := run(orderedSystem, "--seed", "2")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Regexp(t, `the system was ready at 2\d\.`, r.out, "its ready runs twice")
	assert.Regexp(t, `powerloss.*fired [1-9]`, r.out)
}

const loneRedis = `faults: {kinds: [slowlink]}
ready_timeout: 3s
roles:
  - {name: client, command: "sleep 1; redis-cli -h db1 set key value; echo '{\"antithesis_setup\": {\"status\": \"complete\"}}' >>$ANTITHESIS_OUTPUT_DIR/sdk.jsonl; sleep 9999"}
  - name: db
    server: true
    command: redis-server --protected-mode no
`

func TestSetupHasTheVariablesOfTheWorkload(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	r := run(`roles: [{name: db, server: true, command: redis-server --protected-mode no}]
setup: test "$NAME" = members
workload:
  kind: set
  env: {NAME: members}
  commands: {add: redis-cli -e -h $HOST sadd $NAME $VALUE, read: redis-cli -e -h $HOST smembers $NAME}
  interval: 500ms
duration: 1s
ready_timeout: 2s
faults: {max: 0}
`)
	assert.Equal(t, 0, r.code, r.out+r.err)
}

func TestWhatShowsReadiness(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	assert.Contains(t, run(loneRedis+"probe: redis-cli -e -h db1 ping\n").out, "the system was ready at 0.5")
	assert.Contains(t, run(loneRedis+"ready: setup_complete\n").out, "the system was ready at 1.5")

	r := run(loneRedis + "probe: redis-cli -h db1 get key | grep value\n")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out, "note: the probe does not succeed without clients")
}

func TestASystemThatIsNeverReadyIsASetupError(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	for rest, want := range map[string]string{
		"ready: redis-cli -e ping\n":                     "the ready command ends with exit code 1\n  | Could not connect",
		"setup: sleep 99\n":                              "the setup command has not ended",
		"probe: redis-cli -h db1 get key | grep other\n": "the probe ends with exit code 1",
		"    ready: redis-cli -e -h db1 nonsense\n":      "the ready command of db1 ends with exit code 1",
		"    init: echo no room; false":                  "the init command of db1 ends with exit code 1\n  | no room",
	} {
		r := run(loneRedis + rest)
		assert.Equal(t, 64, r.code, rest+r.out)
		assert.Contains(t, r.err, want)
		assert.Equal(t, !strings.Contains(rest, "init"), strings.Contains(r.err, "Ready to accept connections"), r.err)
	}
}

func TestStepsOfAStart(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	const script = "    files: {/opt/step: \"#!/bin/sh\\ntrue\"}\n"
	const probe = "probe: redis-cli -e -h db1 ping\n"
	for _, c := range []struct {
		file string
		code int
		want string
	}{
		{loneRedis + script + "    init: /opt/step\n" + probe, 0, "the system was ready"},
		{loneRedis + script + "    ready: /opt/step\n", 64, "lacks the role's files"},
		{strings.Replace(loneRedis, "3s", "30s", 1) + probe + "ready: test -e /tmp/tried || { touch /tmp/tried; sleep 9999; }\n", 0, "the system was ready at 13."},
		{strings.ReplaceAll(loneRedis+probe, "db", "setup"), 0, "the system was ready at 0.5"},
		{strings.ReplaceAll(loneRedis+probe, "db", "probe"), 0, "the system was ready at 0.5"},
	} {
		r := run(c.file)
		assert.Equal(t, c.code, r.code, "%s\n%s%s", c.file, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.want, c.file)
	}
}

func TestASetupErrorShowsARepeatedLineOnce(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	r := run("roles: [{name: db, server: true, command: 'echo no zone $TZ; exit 3', ready: 'false'}]\n")
	assert.Equal(t, 64, r.code, r.out)
	assert.Equal(t, 1, strings.Count(r.err, "| no zone UTC\n"), r.err)
}

const kazooServer = `import os, time
from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=20)
zk.start(timeout=2)
zk.create("/members/" + os.environ["ZOOBREAK_INSTANCE"], ephemeral=True, makepath=True)
time.sleep(9999)
`

const kazooSystem = `roles: [{name: node, server: true, count: 2, depends_on: zookeeper, command: /usr/bin/python3 server.py}]
ready: [/usr/bin/python3, -c, "import kazoo.client as k; z = k.KazooClient('${ZOOKEEPER}'); z.start(); assert len(z.get_children('/members')) == 2"]
probe: "true"
duration: 2s
faults: {kinds: [kill], roles: [zookeeper]}
`

func TestZooKeeperRunsBesideTheServers(t *testing.T) {
	slowtest.EndToEnd(t)
	if err := exec.Command("/usr/bin/python3", "-c", "import kazoo").Run(); err != nil {
		t.Skip("kazoo: ", err)
	}
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"server.py": kazooServer, "system.yaml": kazooSystem})
	r := zoobreak("run", "system.yaml")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Regexp(t, `kill.*fired [1-9]`, r.out)
}

// forgetfulSetup never syncs what its set-up writes.
const forgetfulSetup = `roles:
  - name: db
    server: true
    disk: strict
    command: |
      if [ -e /simdisk/started ] && [ "$(cat /simdisk/data* | wc -c)" != 40 ]; then echo "zoobreak: fail the data is lost"; fi
      [ -e /simdisk/started ] || { : >/simdisk/started; sync; for n in 1 2 3 4 5 6 7 8; do echo data >/simdisk/data$n; done; }
      exec redis-server --protected-mode no --save ''
setup: redis-cli -e -h db1 ping
probe: redis-cli -e -h db1 ping
duration: 3s
faults: {kinds: [powerloss], from: 1s, until: 2s}
`

func TestAPowerLossUndoesTheSetupOnlyWithStartupCrashes(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	r := run(forgetfulSetup, "--seed", "2")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Regexp(t, `powerloss.*fired [1-9]`, r.out)
	assert.Contains(t, run(forgetfulSetup+"with: [startup-crashes]\n", "--seed", "2").out, "the data is lost")
}

func TestMessagesToSyslogAreOutput(t *testing.T) {
	run := withRedis(t)
	if run == nil {
		return
	}
	r := run(`roles: [{name: db, server: true, command: redis-server --protected-mode no --logfile /dev/null --syslog-enabled yes}]
probe: redis-cli -e -h db1 ping
duration: 1s
`, "--no-faults")
	assert.Regexp(t, `db1 +redis\[\d+\]: Ready to accept connections`, r.out)
}
