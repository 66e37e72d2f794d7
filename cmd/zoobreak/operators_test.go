package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runsPlan returns a function that runs a scenario file with these faults alone, or nil in the process outside the namespace.
func runsPlan(t *testing.T) func(file, noise, faults string) result {
	run := withRedis(t)
	if run == nil {
		return nil
	}
	return func(file, noise, faults string) result {
		plan := filepath.Join(t.TempDir(), "plan.json")
		text := `{"version": 1, "engine": 7, "scenario": "system", "service": "db", "guest_servers": true, "from_ready": true, "seed": "1", "noise": ` + noise +
			`, "servers": 2, "clients": 0, "duration": "9s", "session_timeout": "1s", "ops": [], "faults": [` + faults + `]}`
		require.NoError(t, os.WriteFile(plan, []byte(text), 0o666))
		return run(file, "--plan", plan, "--output")
	}
}

// impatientApp exits unless its database, which is slow to start, answers at once.
const impatientApp = `roles:
  - {name: db, server: true, command: "sleep 1; exec redis-server --protected-mode no", ready: redis-cli -e -h db1 ping}
  - {name: app, server: true, depends_on: db, command: "redis-cli -e -h db1 ping || exit 1; exec sleep 9999"}
probe: redis-cli -e -h db1 ping
`

func TestMostPlansRestartRolesInOrder(t *testing.T) {
	run := runsPlan(t)
	if run == nil {
		return
	}
	const blackout = `{"kind": "powerloss", "who": "servers", "at": "1s", "for": "1s"}`
	ordered, unordered := 0, 0
	for _, noise := range []string{"1", "2", "3", "4", "5", "6"} {
		if r := run(impatientApp, noise, blackout); r.code == 0 {
			ordered++
		} else {
			assert.Contains(t, r.out, "during its start, while db1, on which it depends, is unavailable", r.err)
			unordered++
		}
	}
	assert.Greater(t, ordered, unordered)
	assert.Positive(t, unordered)
}

// crashOnlyApp exits whenever its database is away. The probe needs it.
const crashOnlyApp = `roles:
  - {name: db, server: true, command: "sleep 2.5; exec redis-server --protected-mode no", ready: redis-cli -e -h db1 ping}
  - {name: app, server: true, depends_on: db, command: "while redis-cli -e -h db1 set app up; do sleep 0.5; done; exit 1"}
probe: redis-cli -h db1 get app | grep up
`

func TestACrashLoopEndsWithTheOutageThatCausedIt(t *testing.T) {
	run := runsPlan(t)
	if run == nil {
		return
	}
	r := run(crashOnlyApp, "1", `{"kind": "kill", "who": "server 1", "at": "0s", "for": "9s"}`)
	assert.Regexp(t, `service-recovers +pass`, r.out, r.err)
	assert.Contains(t, r.out, "it recovers later")
}

const operatedSystem = `roles:
  - name: db
    server: true
    count: 2
    command: "redis-server --save '' --protected-mode no; exit $?"
    patterns: [{match: 'Received SIGTERM', declare: reachable shutdown}]
probe: test "$(redis-cli -h db2 get key)" != 2
actions:
  - {name: poison, command: "redis-cli -e -h $ZOOBREAK_HOST set key $ZOOBREAK_INSTANCE"}
  - {name: stop, signal: TERM}
`

func TestActionsReachTheirServer(t *testing.T) {
	run := runsPlan(t)
	if run == nil {
		return
	}
	const poison = `{"kind": "action.poison", "who": "server 2", "at": "1s"}`
	r := run(operatedSystem, "1", poison)
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "an operator performs the action poison on db2")
	assert.Contains(t, r.out, "the action poison ends with exit code 0")

	// The signal passes the shell, and the server that it stops comes back empty, without a finding.
	r = run(operatedSystem, "1", poison+`, {"kind": "action.stop", "who": "server 2", "at": "2s"}`)
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, r.out, "Received SIGTERM")
}

// rotatingServer says what it finds at each start. Only two of its calls rename or delete a file on the disk.
const rotatingServer = `roles:
  - name: db
    server: true
    count: 2
    disk: true
    command: cd /simdisk; echo "found <$(ls -m)>"; touch a b /tmp/a; sleep 2; rm -f /tmp/a missing; mv a c; rm b; touch d; exec sleep 9999
probe: "true"
`

func TestAKillAfterEachRenameOrDeletion(t *testing.T) {
	run := runsPlan(t)
	if run == nil {
		return
	}
	for nth, want := range map[string]string{"1": "found <b, c>", "2": "found <c>"} {
		r := run(rotatingServer, "1", `{"kind": "kill", "who": "server 1", "at": "0s", "for": "1s", "on": "renamed", "nth": `+nth+`}`)
		assert.Contains(t, r.out, want, r.err)
	}
}
