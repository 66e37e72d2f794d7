package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The Go test of the README breaks a real lock in a module outside this one, and its plan
// breaks it again in a new process. With the fix it passes. Under -short it is only compiled and vetted.
func TestGoTestOfALock(t *testing.T) {
	t.Parallel()
	dir := moduleOf(t, goBlock(t, document(t, "README.md"), hunted))
	if testing.Short() {
		out, err := inModule(t, dir, "vet", "./...")
		require.NoError(t, err, out)
		return
	}
	slowtest.EndToEnd(t)
	out, err := inModule(t, dir, "test", "-count=1", "-timeout=0")
	require.Error(t, err, "the lock of the page held:\n%s", out)
	requireShown(t, blocksOf(t, "README.md", "text")[1], out)
	command := reproduce.FindStringSubmatch(out)
	require.NotNil(t, command, "no command to reproduce:\n%s", out)
	replay := []string{"test", "-count=1", "-run", command[1], "-zoobreak.plan=" + command[2]}
	for range replays {
		if out, err = inModule(t, dir, replay...); err != nil {
			break
		}
	}
	require.Error(t, err, "the saved plan did not fail in %d runs:\n%s", replays, out)
	failure(t, out)

	fixTheLock(t, dir)
	t.Run("fixed", func(t *testing.T) {
		slowtest.LongOnly(t, "a pass runs all 100 seeds")
		out, err := inModule(t, dir, "test", "-count=1", "-timeout=0")
		require.NoError(t, err, out)
	})
}

func fixTheLock(t *testing.T, dir string) {
	require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(fixedLock(t)), 0o666))
}

func TestTheBenchmarkHasTheFixedLock(t *testing.T) {
	require.Equal(t, fixedLock(t), document(t, "bench/loop/testdata/fixed/lock_test.go"))
}

func fixedLock(t *testing.T) string {
	fixed := goBlock(t, document(t, "README.md"), hunted)
	for _, diff := range blocksOf(t, "docs/go-test.md", "diff")[:2] {
		fixed = patched(t, fixed, diff)
	}
	return fixed
}

// In tier B it breaks the lock, too, and a replay is the very same run. With the fix it passes.
func TestGoTestOfALockInTierB(t *testing.T) {
	t.Parallel()
	slowtest.LongOnly(t, "it hunts in tier B with no setting")
	dir := moduleOf(t, goBlock(t, document(t, "README.md"), hunted))
	run := func(args ...string) ([]byte, error) {
		c := exec.Command(zoobreak, append([]string{"test", "--tier", "B", "-v", "-vet=off"}, args...)...)
		c.Dir, c.Env = dir, moduleEnv(t)
		return c.CombinedOutput()
	}
	exactly := func(args ...string) string {
		out, err := run(args...)
		require.Error(t, err, "the lock of the page held:\n%s", out)
		return string(out)
	}
	found := exactly()
	failure(t, found)
	require.Contains(t, found, "deterministic, replayed 2 of 2")
	plan, digest := regexp.MustCompile(`-zoobreak\.plan=testdata\S+`).FindString(found), regexp.MustCompile(`zoobreak\.digest \w+`).FindString(found)
	require.NotEmpty(t, plan, found)
	require.NotEmpty(t, digest, found)
	require.Contains(t, exactly(plan), digest, "the first plan is that of the worst bug, which need not be the one of the page")

	fixTheLock(t, dir)
	out, err := run()
	require.NoError(t, err, "%s", out)
}

// replays is how often the saved plan is run until it fails. The page promises for guests
// that a plan nearly always runs alike, not always: which of the two ways in which a lock
// breaks is seen, and once in a while whether it does, is up to the Go scheduler.
const replays = 3

// The ordinary test of docs/reference/test-server.md passes, and its fault fires: without that it would fail.
func TestOrdinaryTest(t *testing.T) {
	t.Parallel()
	long(t)
	block := goBlock(t, document(t, "docs/reference/test-server.md"), ordinary)
	dir := moduleOf(t, block)
	out, err := inModule(t, dir, "test", "-count=1", "-v")
	require.NoError(t, err, out)
	require.Contains(t, out, "--- PASS: TestTheLockOutlivesALostReply")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(strings.Replace(block, `"/lock/*", 1`, `"/lock/*", 2`, 1)), 0o666))
	out, err = inModule(t, dir, "test", "-count=1")
	require.Error(t, err, out)
	require.Contains(t, out, "zooserver: lose-reply create /lock/* nth 2: never fired (1 matched)")
}

// The program of docs/reference/built-in-client.md is served, and gets its lock.
func TestProgramOfOurs(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	long(t)
	out, err := inModule(t, moduleOf(t, goBlock(t, document(t, "docs/reference/built-in-client.md"), ours)), "test", "-count=1", "-v")
	require.NoError(t, err, out)
	require.Regexp(t, `send this token with every protected write: 0x\w+`, out)
}

// Every scenario that there is has a word in docs/reference/scenarios.md.
func TestScenariosAreDocumented(t *testing.T) {
	t.Parallel()
	text := document(t, "docs/reference/scenarios.md")
	list, code := call(t, "list", "scenarios")
	require.Zero(t, code)
	for _, line := range strings.Split(strings.TrimSpace(list), "\n") {
		name, _, _ := strings.Cut(line, " ")
		require.Contains(t, text, "`"+name+"`")
	}
}

// What stands before the blocks that are run.
const (
	hunted   = "<!-- internal/repo/readme compiles and runs this block -->\n```go\n"
	ordinary = "<!-- internal/repo/readme runs this block in an ordinary test -->\n```go\n"
	ours     = "<!-- internal/repo/readme runs this block -->\n```go\n"
)

func goBlock(t *testing.T, text, marker string) string {
	t.Helper()
	require.Equal(t, 1, strings.Count(text, marker), "blocks that are marked to be run")
	_, rest, _ := strings.Cut(text, marker)
	block, _, found := strings.Cut(rest, "```")
	require.True(t, found, "the block ends")
	return block
}

var (
	finding   = regexp.MustCompile(`lock_test\.go:\d+: [^\n]*, rule (ME-effect \[bug\]|ME-(?:effect|belief) \[limitation\]|program-stuck \[bug\].*LockWithData)`)
	reproduce = regexp.MustCompile(`To reproduce:  go test .*-run '(\S+)' \S+ -zoobreak\.plan=(\S+)`)
)

// failure returns the rule and the class that a failing test names.
func failure(t *testing.T, out string) string {
	t.Helper()
	m := finding.FindStringSubmatch(out)
	require.NotNil(t, m, "nothing that the page names at a line of lock_test.go:\n%s", out)
	return m[1]
}

// moduleOf writes a module of its own around the test. It asks for the versions that this
// repository asks for, so that a filled module cache is all it needs.
func moduleOf(t *testing.T, test string) (dir string) {
	t.Helper()
	dir = t.TempDir()
	here, err := filepath.Abs(root)
	require.NoError(t, err)
	write := func(name, content string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666))
	}
	write("lock_test.go", test)
	write("go.sum", document(t, "go.sum"))
	write("go.mod", strings.Join([]string{
		"module example.org/mylock", version(t, "go"),
		"require github.com/zoobreak/zoobreak v0.0.0",
		"require " + version(t, "github.com/go-zookeeper/zk"),
		"replace github.com/zoobreak/zoobreak => " + here, "",
	}, "\n"))
	return dir
}

// version returns the line of this repository's go.mod that says which version of a thing
// is asked for.
func version(t *testing.T, of string) string {
	t.Helper()
	line := regexp.MustCompile(`(?m)^\s*(` + regexp.QuoteMeta(of) + ` \S+)`).FindStringSubmatch(document(t, "go.mod"))
	require.NotNil(t, line, "go.mod says nothing about %s", of)
	return line[1]
}

// moduleEnv is the environment for the go command in such a module. It keeps the caller's GOFLAGS, with which
// make test turns off go vet: that would analyze every dependency again. A hunt near its timeout has no verdict, so it has none.
func moduleEnv(t *testing.T) []string {
	return append(slowtest.Env(t, os.Environ()...), "GOFLAGS="+os.Getenv("GOFLAGS")+" -mod=mod -timeout=0", "GOWORK=off")
}

func inModule(t *testing.T, dir string, args ...string) (string, error) {
	c := exec.Command("go", args...)
	c.Dir, c.Env = dir, moduleEnv(t)
	out, err := c.CombinedOutput()
	return string(out), err
}
