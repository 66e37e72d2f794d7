//go:build linux

package main_test

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const (
	lostOrder    = `{"kind":"reset","who":"client 1","at":"0s","on":"replying","nth":1,"request":"write#1"}`
	placedTwice  = "process-fail: placed twice"
	zooKeeperJar = "/usr/share/java/zookeeper.jar"
)

func realProgram(t *testing.T, name string) string {
	file, err := filepath.Abs(filepath.Join("testdata", "real", name))
	require.NoError(t, err)
	return file
}

func enterOrders(t *testing.T, arguments ...string) *libraryTest {
	t.Parallel()
	needs := []string{"/usr/lib/python3/dist-packages/kazoo", zooKeeperJar, "/usr/bin/java"}
	return enterLibrary(t, needs, append([]string{"python3", realProgram(t, "orders.py")}, arguments...)...)
}

func realPlan(duration string, faults ...string) string {
	return fmt.Sprintf(`{"version":1,"scenario":"program","seed":"1","noise":1,"engine":11,"servers":3,"clients":1,`+
		`"duration":%q,"session_timeout":"4s","faults":[%s]}`, duration, strings.Join(faults, ","))
}

func writeRealPlan(t *testing.T, dir, signature, duration string, faults ...string) {
	text := fmt.Sprintf(`{"repro":1,"signature":%q,"plan":%s}`, signature, realPlan(duration, faults...))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "p.json"), []byte(text), 0o666))
}

// untilItSays repeats a command, because a busy machine can spoil a run in real time.
func (l *libraryTest) untilItSays(text string, args ...string) (r result) {
	for range 8 {
		if r = l.zoobreak(args...); strings.Contains(r.out+r.err, text) {
			return r
		}
	}
	l.Fatalf("it never says %q:\n%s%s", text, r.out, r.err)
	return r
}

func onBothServers(t *testing.T, test func(t *testing.T, flag string)) {
	t.Parallel()
	t.Run("builtIn", func(t *testing.T) { test(t, "--apache=false") })
	t.Run("apache", func(t *testing.T) { test(t, "--apache") })
}

func TestRealReplayReproduces(t *testing.T) {
	onBothServers(t, func(t *testing.T, server string) {
		l := enterOrders(t, "blindly")
		if l == nil {
			return
		}
		writeRealPlan(t, l.dir, placedTwice, "1s", lostOrder, `{"kind":"clockjump","who":"client 1","at":"0s","shift":"1s"}`)
		r := l.untilItSays("reproduced in 1 of 1 run on real processes", "replay", "--real", server, "--runs=1", "--trace", "--out=out", "p.json")
		assert.Equal(t, 1, r.code)
		assert.Regexp(t, `^zoobreak: .*not isolated.*\nzoobreak: left out, because it needs a simulated process: .*clockjump.*\n`, r.err)
		assert.Contains(t, r.out, "addresses 127.0.0.1:")
		assert.NotContains(t, r.out, "10.0.0.")
		saved, _ := filepath.Glob(filepath.Join(l.dir, "out", "program-*"))
		require.Len(t, saved, 1)
		assert.Regexp(t, `check +witness +pass`, zoobreak(t, "check", saved[0]).out)
	})
}

// The outage is longer than the session, which must outlast it.
func TestRealReplayAppliesFaultsToACorrectProgram(t *testing.T) {
	onBothServers(t, func(t *testing.T, server string) {
		l := enterOrders(t)
		if l == nil {
			return
		}
		writeRealPlan(t, l.dir, "", "14.5s", lostOrder,
			`{"kind":"kill","who":"majority","at":"2s","for":"5s"}`, `{"kind":"expire","who":"client 1","at":"10s"}`,
			`{"kind":"pause","who":"client 1","at":"12s","for":"1.2s"}`, `{"kind":"restart","who":"client 1","at":"14s"}`)
		effects := `(?s)state SUSPENDED.*\n +1\d\.\d+s +client A +state LOST.*it was paused.*is killed.*addresses`
		for try := 1; ; try++ {
			r := l.zoobreak("replay", "--real", server, "--runs=1", "--trace", "p.json")
			require.Equal(t, 2, r.code, r.out+r.err)
			require.Contains(t, r.out, "which proves nothing")
			if regexp.MustCompile(effects).MatchString(r.out) && strings.Count(r.out, "state LOST") == 1 && strings.Contains(r.err, "fired: 5 of 5") {
				break
			}
			require.Less(t, try, 8, r.out+r.err)
		}
	})
}

func TestRealTestFailsOnlyWithThePlansFinding(t *testing.T) {
	l := enterOrders(t, "blindly")
	if l == nil {
		return
	}
	test := []string{"hunt", "--plans=plans", "--plan=p.json", "--real", "--runs=1"}
	writeRealPlan(t, l.dir, placedTwice, "1s", lostOrder)
	assert.Contains(t, l.untilItSays("verdict: fail", test...).out, "reproduced in 1 of 1")
	writeRealPlan(t, l.dir, "view-converges: stale data", "1s", lostOrder)
	assert.Contains(t, l.untilItSays("which is not the plan's finding", test...).out, "verdict: skipped")
}

func TestRealReplayEndsWithTheUnshrunkPlan(t *testing.T) {
	l := enterOrders(t, "blindly")
	if l == nil {
		return
	}
	text := fmt.Sprintf(`{"repro":1,"signature":%q,"plan":%s,"neighbors":{"original":%s}}`, placedTwice, realPlan("1s"), realPlan("1s", lostOrder))
	require.NoError(t, os.WriteFile(filepath.Join(l.dir, "p.json"), []byte(text), 0o666))
	l.untilItSays("before shrinking\nzoobreak: run 2 of 2 shows \""+placedTwice, "replay", "--real", "--runs=2", "p.json")
}

// conversation is a command that is running.
type conversation struct {
	*exec.Cmd
	t      *testing.T
	input  io.Writer
	output *bufio.Reader
	heard  string
}

func converse(t *testing.T, dir string, words ...string) *conversation {
	c := &conversation{Cmd: exec.CommandContext(t.Context(), words[0], words[1:]...), t: t}
	c.Dir, c.Env = dir, slowtest.Env(t, pathWithJDK(), "TMPDIR="+dir)
	output, err := c.StdoutPipe()
	require.NoError(t, err)
	c.input, err = c.StdinPipe()
	require.NoError(t, err)
	c.Stderr, c.output = c.Stdout, bufio.NewReader(output)
	require.NoError(t, c.Start())
	t.Cleanup(func() { c.Wait() })
	return c
}

// await returns what the command prints up to a text.
func (c *conversation) await(text string) string {
	from := len(c.heard)
	for !strings.HasSuffix(c.heard[from:], text) {
		r, _, err := c.output.ReadRune()
		require.NoError(c.t, err, "waiting for %q after:\n%s", text, c.heard)
		c.heard += string(r)
	}
	return strings.TrimSuffix(c.heard[from:], text)
}

func TestRealReplayWaitsAtABreakpoint(t *testing.T) {
	t.Parallel()
	l := enterLibrary(t, []string{zooKeeperJar, "/usr/bin/jdb"})
	if l == nil {
		return
	}
	compiled := run(t, exec.Command("javac", "-J-XX:TieredStopAtLevel=1", "-cp", zooKeeperJar, "-d", l.dir, realProgram(t, "Orders.java")))
	require.Zero(t, compiled.code, compiled.err)
	writeRealPlan(t, l.dir, placedTwice, "8s", lostOrder)
	replay := converse(t, l.dir, binary, "replay", "--real", "--debug=1", "p.json", "--", "java", "-cp", zooKeeperJar+":.", "Orders")
	replay.await("client 1 waits for a debugger at 127.0.0.1:5005")
	jdb := converse(t, l.dir, "jdb", "-J-XX:TieredStopAtLevel=1", "-attach", "127.0.0.1:5005")
	jdb.await("main[1]")
	fmt.Fprintln(jdb.input, "stop in Orders.retry\ncont")
	jdb.await("Breakpoint hit")
	jdb.await("main[1]")
	time.Sleep(7 * time.Second)
	fmt.Fprintln(jdb.input, "clear Orders.retry\ncont")
	replay.await("reproduced in 1 of 1 run on real processes, under a debugger")
}

func TestRealRunLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	for _, s := range []syscall.Signal{syscall.SIGINT, syscall.SIGKILL} {
		dir := t.TempDir()
		script := `touch "$TMPDIR/a" "$ZOOBREAK_DIR/b" || exit; sleep 600 & echo "child $!"; wait`
		c := converse(t, dir, binary, "replay", "--real", "--trace", "--clients=1", "--", "sh", "-c", script)
		c.await("child ")
		child := c.await("\n")
		left := func() (files int, running bool) {
			entries, _ := os.ReadDir(dir)
			command, _ := os.ReadFile("/proc/" + child + "/cmdline") // that of a zombie is empty
			return len(entries), len(command) > 0
		}
		files, _ := left()
		require.Equal(t, 1, files)
		require.NoError(t, c.Process.Signal(s))
		require.Eventually(t, func() bool {
			files, running := left()
			return files == 0 && !running
		}, time.Minute, 20*time.Millisecond, s)
	}
}

func TestRealRunDoesNotCountAfterAStall(t *testing.T) {
	l := enterOrders(t, "blindly")
	if l == nil {
		return
	}
	writeRealPlan(t, l.dir, placedTwice, "6s", lostOrder)
	c := converse(t, l.dir, append([]string{binary, "replay", "--real", "--runs=1", "--trace", "p.json", "--"}, l.program...)...)
	c.await("state CONNECTED")
	require.NoError(t, c.Process.Signal(syscall.SIGSTOP))
	time.Sleep(2 * time.Second)
	require.NoError(t, c.Process.Signal(syscall.SIGCONT))
	c.await("run 1 of 1 does not count")
	c.await("not reproduced")
}

func TestRealReplayRefuses(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	writeRealPlan(t, dir, placedTwice, "1s")
	servers := "name: own\nroles: [{name: db, server: true, count: 1, command: [sleep, '600']}]\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "own.yaml"), []byte(servers), 0o666))
	for words, want := range map[string]string{
		"--real p.json":                            "no stored command is executed",
		"--real -- own.yaml":                       "it has servers of its own",
		"--real -- servers":                        "its clients are no commands",
		"--real --no-ensemble -- true":             "it has no ensemble",
		"--real -- false":                          "ends with exit code 1 before its first connection",
		"--real --at=1s p.json -- true":            "--at does not go with --real",
		"--real --runs=0 p.json -- true":           "at least 1",
		"--debug=1 p.json -- true":                 "go with --real",
		"--real --debug=1:x p.json -- true":        "such as 1 or 2:5005",
		"--real --debug=2 p.json -- true":          "does not run client 2",
		"--real --debug=1 p.json -- true":          "begins with java or python",
		"--real --debug=1 --apache p.json -- true": "needs the built-in servers",
	} {
		r := zoobreakIn(t, dir, strings.Fields("replay "+words)...)
		assert.Equal(t, 64, r.code, words)
		assert.Contains(t, r.err, want, words)
	}
}
