package main_test

import (
	"fmt"
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// startsOnce has a store that cannot restart, and an application that needs it.
const startsOnce = `probe: redis-cli -e -h db ping
faults: {kinds: [kill], roles: [db]}
settle: 10s
roles:
  - name: db
    server: true
    disk: true
    ready: 6379
    command: mkdir /simdisk/used || exit 3; exec redis-server --protected-mode no --hz 1
  - name: app
    server: true
    depends_on: [db]
    command: while redis-cli -e -h db ping; do sleep 2; done; %s exit 1
%s
`

func TestOneCauseIsOneFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const cause = "process-crash: exit code 3; role db"
	for _, c := range []struct {
		atExit, more, accept, want string
		code                       int
	}{
		{"", "", "G0", `(?s)What followed: service-recovers.*What followed: process-crash.*role app.*Other roles depend on db`, 1},
		{"", "", "service-recovers", "db crashed", 1},
		{"", "", cause, "Accepted: " + cause, 0},
		{`echo zoobreak:\ fail paid twice;`, "", cause, "paid twice", 1},
		{"", "expects: process-crash service-recovers", "G0", "service-recovers", 0},
		{"", "expects: service-recovers", cause, "It follows from: " + cause, 0},
	} {
		dir, zoobreak := programsIn(t, map[string]string{"app.yaml": fmt.Sprintf(startsOnce, c.atExit, c.more)})
		accepted := &fstest.MapFile{Data: fmt.Appendf(nil, `[{"rule": %q, "reason": "known"}]`, c.accept)}
		require.NoError(t, os.CopyFS(dir, fstest.MapFS{"testdata/zoobreak/accepted.json": accepted}))
		r := zoobreak("hunt", "app.yaml", "--seeds=1..2", "--workers=1", "--shrink=0")
		assert.Equal(t, c.code, r.code, r.out+r.err)
		assert.Regexp(t, c.want, r.out)
	}
}

func TestCrashesBelowTheMainProcess(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const (
		file   = "{probe: 'true', %s roles: [{name: app, server: true, command: sh app.sh}]}"
		all    = "checks: all,"
		thread = `python3 -c 'import threading; threading.Thread(target=lambda: 1/0).start()'`
	)
	for _, c := range []struct {
		script, checks, want string
		code                 int
	}{
		{thread, "", "A thread of app crashed: ZeroDivisionError", 1},
		{thread + " 2>/tmp/log", all, "A thread of app crashed: ZeroDivisionError", 1},
		{`python3 -c 'import os; os.wait() if os.fork() else 1/0'`, all, "A child process of app crashed: ZeroDivisionError", 1},
		{`python3 -c 1/0 &`, all, "A child process of app crashed: ZeroDivisionError", 1},
		{`sh -c 'kill -SEGV $$'`, all, "A child process of app crashed: signal 11", 1},
		{`python3 -c 1/0 || echo handled; sleep 9 & kill -9 $!`, all, "handled", 0},
	} {
		_, zoobreak := programsIn(t, map[string]string{"app.yaml": fmt.Sprintf(file, c.checks), "app.sh": c.script + "\nsleep 9999\n"})
		r := zoobreak("run", "app.yaml", "--no-faults")
		assert.Equal(t, c.code, r.code, r.out+r.err)
		assert.Contains(t, r.out+r.err, c.want)
	}
}
