package main_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func contentOf(t *testing.T, path ...string) string {
	b, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(b)
}

func TestAFindingIsSavedAtOnceAndAnInterruptIsPrompt(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	// Once the file slow exists, a run takes minutes.
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": `while [ -e slow ]; do :; done; echo "zoobreak: acquired job"; sleep 1000`})
	hunt := exec.Command(binary, "hunt", "--clients", "2", "--keep-going", "--seeds", "1..1000000", "--", "sh", "w.sh")
	hunt.Dir = dir
	require.NoError(t, hunt.Start())
	defer hunt.Process.Kill()
	require.Eventually(t, func() bool {
		found, _ := filepath.Glob(filepath.Join(dir, "zoobreak-out/program-*"))
		return len(found) > 0
	}, time.Minute, 10*time.Millisecond)
	finding := onlyFinding(t, dir)
	assert.Contains(t, contentOf(t, finding, "report.txt"), "client A acquires job", "the directory appears whole, with its timeline")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "slow"), nil, 0o666))
	time.Sleep(time.Second)
	require.NoError(t, hunt.Process.Signal(os.Interrupt))
	defer time.AfterFunc(30*time.Second, func() { hunt.Process.Kill() }).Stop()
	require.EqualError(t, hunt.Wait(), "exit status 1")
	require.NoError(t, os.Remove(filepath.Join(dir, "slow")))
	assert.Contains(t, zoobreak("replay", onlyFinding(t, dir), "--", "sh", "w.sh").out, "\nreproduced:")
}

func TestAHuntOfUndecidedRunsStopsEarly(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const program = `import ctypes, sys
print("zoobreak: acquiring", flush=True)
sys.exit(ctypes.CDLL(None).syscall(425, 1, 0) < 0)  # io_uring_setup
`
	dir, zoobreak := programsIn(t, map[string]string{"w.py": program})
	r := zoobreak("hunt", "--clients", "1", "--junit", "junit.xml", "--", "python3", "w.py")
	require.Equal(t, 2, r.code, r.out+r.err)
	assert.Regexp(t, `undecided in program, seed 1: .*io_uring`, r.out)
	assert.Regexp(t, `\n[23] runs in`, r.out)
	assert.Contains(t, r.out, "stopped early")
	assert.Contains(t, contentOf(t, dir, "junit.xml"), "<error")
}

const leaderless = `roles:
  - {name: idle, server: true, count: 3, command: sleep 1000}
  - {name: client, command: sleep 1000}
probe: "true"
`

func TestNoFaultIsAimedAtALeaderThatNeverIs(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"s.yaml": leaderless})
	digests := func(args ...string) map[string]string {
		all := map[string]string{}
		for line := range strings.Lines(zoobreak(append(args, "s.yaml", "--json")...).out) {
			var run struct {
				Type, Seed, Digest string
				Faults             json.RawMessage
			}
			if require.NoError(t, json.Unmarshal([]byte(line), &run)); run.Type == "run" {
				all[run.Seed] = run.Digest
				// Without a leader, "leader+clients" selects any server.
				assert.NotRegexp(t, `"clause":"[^"]*(leader[^+]|follower|established)`, string(run.Faults))
			}
		}
		return all
	}
	whole := digests("hunt", "--seeds", "1..12", "--workers", "2")
	require.Len(t, whole, 12)
	assert.Subset(t, whole, digests("hunt", "--seeds", "1..12", "--workers", "1", "--shard", "2/3"))
	assert.Subset(t, whole, digests("run", "--seed", "7"))
}

// pinger asks ZooKeeper for a session of as many seconds as its argument says, pings it, and fails when that session has expired.
const pinger = `import os, socket, struct, sys, time
session, password = 0, bytes(16)
print("zoobreak: acquiring", flush=True)
print("zoobreak: acquire-failed", flush=True)
while True:
    for server in os.environ["ZOOKEEPER"].split(","):
        try:
            with socket.create_connection((server.split(":")[0], 2181), 1) as s:
                s.sendall(struct.pack(">iiqiqi16s", 44, 0, 0, int(sys.argv[1]) * 1000, session, 16, password))
                timeout, session, _, password = struct.unpack(">iqi16s", s.recv(64)[8:40])
                if timeout == 0:
                    raise RuntimeError("expired")
                while s.send(struct.pack(">iii", 8, -2, 11)) and s.recv(64):
                    time.sleep(0.5)
        except (OSError, struct.error):
            time.sleep(0.2)
`

func TestAReplayAfterAChangeOfTimeoutIsNoPass(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const plan = `{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 1, "duration": "25s", "session_timeout": "4s",
"follow_sessions": true, "engine": 6, "ops": [], "faults": [{"kind": "cut", "who": "client 1", "at": "2s", "for": "7s"SCALED}]}`
	const triggered = `{"repro": 1, "rule": "process-crash", "signature": "process-crash: exit code 1", "engine": 6, "fired": ["at 0s on release 1 reset client 1"], "plan":
{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 1, "duration": "2s", "session_timeout": "4s", "engine": 6, "ops": [],
"faults": [{"kind": "reset", "who": "client 1", "at": "0s", "on": "release", "nth": 1}]}}`
	dir, zoobreak := programsIn(t, map[string]string{"w.py": pinger, "triggered.json": triggered,
		"scaled.json": strings.Replace(plan, "SCALED", `, "scaled": true`, 1), "fixed.json": strings.Replace(plan, "SCALED", "", 1)})
	r := zoobreak("shrink", "scaled.json", "--runs", "6", "--", "python3", "-S", "w.py", "4")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, contentOf(t, onlyFinding(t, dir), "plan.json"), `"scaled": true`)

	r = zoobreak("replay", "fixed.json", "--", "python3", "-S", "w.py", "20")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.err, "the plan has drifted")

	r = zoobreak("replay", "triggered.json", "--no-neighbors", "--", "python3", "-S", "w.py", "20")
	assert.Equal(t, 2, r.code, r.out+r.err)
	assert.Regexp(t, "the plan has drifted.*no longer fires", r.out)
}

func TestAPassSaysWhatWasNotChecked(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const file = `{roles: [{name: db, server: true, command: sleep 999}, {name: client, command: sleep 999}], probe: "true", faults: {kinds: [pause]}}`
	dir, zoobreak := programsIn(t, map[string]string{"s.yaml": file})
	hunt := zoobreak("hunt", "s.yaml", "--seeds", "1..4", "--junit", "junit.xml", "--result", "result.json")
	require.Equal(t, 0, hunt.code, hunt.out+hunt.err)
	assert.Contains(t, hunt.out, "Checked: recovery, crashes, hangs.")
	for where, text := range map[string]string{
		"hunt": hunt.out, "junit": contentOf(t, dir, "junit.xml"), "page": contentOf(t, dir, "zoobreak-out/index.html"),
		"merge": zoobreak("merge", "result.json").out, "merge --json": zoobreak("merge", "result.json", "--json").out,
		"run": zoobreak("run", "s.yaml").out, "run --json": zoobreak("run", "s.yaml", "--json").out,
	} {
		assert.Contains(t, text, "client declared nothing, so only crashes and hangs were checked", where)
		assert.Contains(t, text, "SIGTERM ended it", where)
		assert.Contains(t, text, "only recovery and crashes were checked", where)
	}
}

// waitsForPeer asks the first client for a word, and fails if it gets another one or none.
const waitsForPeer = `import os, socket, sys, time
if os.environ["ZOOBREAK_INSTANCE"] == "1":
    server = socket.create_server(("", 7000))
    while True:
        server.accept()[0].sendall(sys.argv[1].encode())
time.sleep(1)
try:
    word = socket.create_connection(("client1", 7000)).recv(9)
except OSError:
    word = b""
if word != b"right":
    print("zoobreak: fail no right word")
`

func TestAShrunkPlanKeepsThePeersOfAProgram(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"peer.py": waitsForPeer})
	hunt := zoobreak("hunt", "--clients", "2", "--seeds", "1..1", "--shrink", "30", "--", "python3", "peer.py", "wrong")
	require.Equal(t, 1, hunt.code, hunt.out+hunt.err)
	plans, err := filepath.Glob(filepath.Join(dir, "zoobreak-out", "*", "plan.json"))
	require.NoError(t, err)
	require.Len(t, plans, 1)
	plan, err := os.ReadFile(plans[0])
	require.NoError(t, err)
	assert.NotContains(t, string(plan), `"idle"`)
	fixed := zoobreak("replay", plans[0], "--", "python3", "peer.py", "right")
	assert.Zero(t, fixed.code, fixed.out+fixed.err)
}
