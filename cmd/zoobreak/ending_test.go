package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// lateFailure fails long after the faults.
const lateFailure = `import os, socket, time, unittest

class Suite(unittest.TestCase):
    def test_late(self):
        host, port = os.environ["ZOOKEEPER"].split(",")[0].split(":")
        socket.create_connection((host, int(port))).close()
        time.sleep(int(os.environ.get("WAIT", 60)))
        self.assertEqual(1, 2)
`

func TestATestRunnerMustFinish(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"test_it.py": lateFailure})
	with := func(args ...string) result { return zoobreak(append(args, "--", "python3", "-m", "unittest")...) }
	r := with("run", "--clients", "1", "--out", "out")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Regexp(t, `fails the test test_late \(.*\): AssertionError: 1 != 2`, r.out)
	assert.Contains(t, r.out, `test_it.py", line 8, in test_late`)

	assert.Contains(t, with("run", "--clients", "1", "--env", "WAIT=999").out, "is still running the test test_late")
	assert.NotContains(t, with("run", "--clients", "1", "--env", "WAIT=9999", "--finish=false").out, "test_late")

	file := filepath.Join(dir, "out/program-seed-1/plan.json")
	plan, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, regexp.MustCompile(`,\s*"(engine": ?\d+|root": ?\{[^}]*\}|finish": ?\[[^\]]*\])`).ReplaceAll(plan, nil), 0o666))
	r = with("run", "--clients", "1", "--plan", file)
	assert.Empty(t, r.err)
	assert.NotContains(t, r.out, "test_late", "a stored plan keeps its ending")
}

func TestAProgramThatMustFinish(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, nil)
	run := func(script string) result {
		return zoobreak("run", "--clients", "1", "--finish", "--", "sh", "-c", script)
	}
	r := run("sleep 1000")
	assert.Equal(t, 1, r.code)
	assert.Contains(t, r.out, "is still running: it must finish")
	assert.Contains(t, r.out, "--finish -- sh")
	assert.NotContains(t, run("sleep 1000 & sleep 100").out, "process-hang")
}

func TestAMistakeInTheSetupIsNoFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"server.yaml": `{roles: [{name: db, server: true, command: "echo bad option"}], probe: "true"}`,
		"probe.yaml":  `{roles: [{name: db, server: true, command: sleep 999}], ready: "true", probe: ls /missing}`,
	})
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dos.sh"), []byte("#!/bin/sh\r\nsleep 9\r\n"), 0o777))
	for want, args := range map[string][]string{
		"| oops":                    {"--", "sh", "-c", "echo oops; exit 3"},
		"| after a fault":           {"--", "sh", "-c", "sleep 9; echo after a fault; exit 3"},
		"Windows line endings":      {"--", "./dos.sh"},
		"| bad option":              {"server.yaml"},
		"never connects or succeed": {"probe.yaml"},
		"no program follows":        {"--"},
	} {
		for _, command := range []string{"hunt", "run", "doctor"} {
			r := zoobreak(append([]string{command}, args...)...)
			assert.Equal(t, 64, r.code, "%s %v: %s", command, args, r.out)
			assert.Contains(t, r.err, want, command)
			assert.NotRegexp(t, `\[bug\]|\(deterministic\)`, r.out, command)
		}
	}
	saved, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out/*/plan.json"))
	assert.Empty(t, saved)
}

func TestAServerMustStayUp(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const file = `{roles: [{name: db, server: true, disk: true, command: "%s"}], probe: "true", faults: {max: 0}}`
	_, zoobreak := programsIn(t, map[string]string{
		"exits.yaml": fmt.Sprintf(file, "echo 1 > /simdisk/x; sleep 6; echo giving up"),
		"once.yaml":  fmt.Sprintf(file, "test -e /simdisk/x && sleep 999; echo 1 > /simdisk/x"),
	})
	r := zoobreak("run", "exits.yaml")
	assert.Equal(t, 1, r.code, r.err)
	assert.Regexp(t, "db1 does not stay up: .* giving up", r.out)
	r = zoobreak("run", "once.yaml")
	assert.Equal(t, 0, r.code, r.out+r.err)
}

func TestOnlyAFailureThatFollowsFromARefusalIsUndecided(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, nil)
	const prelude = `import ctypes, fcntl, os, select, socket, time
def call(n): return ctypes.CDLL(None, use_errno=True).syscall(n, 0, 0, 0, 0, 0)
def need(n): call(n); time.sleep(5); raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
print("zoobreak: acquiring")
`
	for _, c := range []struct {
		script, want string
		code         int
	}{
		{`call(272); print("zoobreak: fail lost a write")`, "does not appear to be the cause: client A was refused the system call unshare", 1},
		{`call(425); time.sleep(1); 1/0`, "does not appear to be the cause: client A was refused the system call io_uring_setup", 1},
		{`call(425); exit(1)`, "was refused the system call io_uring_setup", 2},
		{`loop = select.epoll(); call(425); exit(1)`, "process-crash", 1},
		{`loop = select.epoll(); call(425); exit("no io_uring")`, "was refused the system call io_uring_setup", 2},
		{`need(317)`, "was refused the system call seccomp", 2},
		{`need(272)`, "was refused the system call unshare", 2},
		{`need(237)`, "was refused the system call mbind", 2},
		{`fcntl.ioctl(socket.socket(), 0x7777)`, "was refused the ioctl 0x7777", 2},
		{`assert socket.socket().getsockopt(1, 57)`, "read the socket option 57 of level 1", 2},
	} {
		r := zoobreak("run", "--clients", "1", "--", "python3", "-c", prelude+c.script)
		assert.Equal(t, c.code, r.code, c.script)
		assert.Contains(t, r.out, c.want, c.script)
	}
	r := zoobreak("doctor", "--seeds", "1..1", "--", "sh", "-c", "unshare -m true")
	assert.Equal(t, 2, r.code, r.err)
	assert.Contains(t, r.out, "no run reached its end")
}

// slowServer accepts connections, and answers them from an instant on.
const slowServer = `import socket, sys, time
def warm_up(): time.sleep(int(sys.argv[1]))
listener = socket.create_server(("", 7000))
first = listener.accept()
warm_up()
while True:
    try: listener.accept()[0].send(b"ok\n")
    except OSError: pass
`

func TestAServiceThatDoesNotRecover(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const file = `{roles: [{name: db, server: true, command: python3 db.py %d}], faults: {max: 0}, ready: "true", probe: [bash, -c, "read -t 10 x < /dev/tcp/db1/7000"]}`
	_, zoobreak := programsIn(t, map[string]string{
		"db.py": slowServer, "soon.yaml": fmt.Sprintf(file, 15), "late.yaml": fmt.Sprintf(file, 50), "never.yaml": fmt.Sprintf(file, 999),
	})
	r := zoobreak("run", "soon.yaml")
	assert.Equal(t, 0, r.code, r.out+r.err)
	assert.Contains(t, zoobreak("run", "late.yaml").out, "it recovered at 6")
	r = zoobreak("run", "never.yaml")
	assert.Equal(t, 1, r.code, r.err)
	for _, want := range []string{"had not recovered 3m0s later", "at warm_up (db.py:2)", "port 7000 with probe1:"} {
		assert.Contains(t, r.out, want)
	}
}
