package readme

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/built"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// zoobreak is the program, built once for all tests.
var zoobreak string

func TestMain(m *testing.M) {
	if os.Getenv(asCurl) != "" {
		if err := curl(os.Args[1:]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(22) // curl's own, with --fail
		}
		os.Exit(0)
	}
	os.Exit(built.Run(m, func(command string) { zoobreak = command }))
}

// shortSeedsInCI is for a test of commands that strong seeds make too slow for CI. make long runs them as they are printed.
func shortSeedsInCI(t *testing.T) {
	if !slowtest.Long() {
		slowtest.ShortSeeds(t)
	}
}

// parallelWithShortSeedsInCI is t.Parallel for such a test.
func parallelWithShortSeedsInCI(t *testing.T) {
	if slowtest.Long() {
		t.Parallel()
	} else {
		slowtest.ParallelWithShortSeeds(t)
	}
}

// call runs the program in a directory of its own, and returns its output and exit code.
func call(t *testing.T, args ...string) (out string, code int) {
	t.Helper()
	c := exec.Command(zoobreak, args...)
	c.Dir, c.Env = t.TempDir(), slowtest.Env(t, os.Environ()...)
	b, err := c.CombinedOutput()
	if _, exited := err.(*exec.ExitError); !exited {
		require.NoError(t, err)
	}
	return string(b), c.ProcessState.ExitCode()
}

var (
	verbRow = regexp.MustCompile("(?m)^\\| `zoobreak ([a-z]+)[^\n]*")
	flag    = regexp.MustCompile(`--[a-z-]+`)
	verb    = regexp.MustCompile(`(?m)^  ([a-z]+) {2,}[A-Z]`)
)

// The table of docs/commands.md has the verbs that there are, and each has the flags that its row names.
func TestCommandLineTable(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	var documented []string
	for _, row := range verbRow.FindAllStringSubmatch(document(t, "docs/commands.md"), -1) {
		documented = append(documented, row[1])
		help, code := call(t, row[1], "--help")
		require.Equal(t, 0, code)
		require.Contains(t, help, "zoobreak "+row[1], "the help of %s", row[1])
		for _, f := range flag.FindAllString(row[0], -1) {
			require.Contains(t, help, f, "the help of %s", row[1])
		}
	}
	help, _ := call(t, "--help")
	var there []string
	for _, m := range verb.FindAllStringSubmatch(help, -1) {
		there = append(there, m[1])
	}
	require.ElementsMatch(t, there, append(documented, "help"))
}

// Exit codes 1 and 70 need a failure, which the tests of cmd/zoobreak have at hand.
func TestExitCodes(t *testing.T) {
	t.Parallel()
	saved := t.TempDir()
	table := document(t, "docs/commands.md")
	for _, c := range []struct {
		code int
		says string
		args []string
	}{
		{0, "PASS  servers, seed 1", []string{"run", "servers", "--seed", "1", "--out", saved}},
		{2, "stopped on request", []string{"replay", filepath.Join(saved, "servers-seed-1"), "--until", "5"}},
		{64, `no scenario is called "nothing"`, []string{"run", "nothing", "--seed", "1"}},
		{64, `--seeds "5..x" is not a range`, []string{"hunt", "--seeds", "5..x"}},
		{64, "no such file", []string{"replay", "missing.json"}},
	} {
		out, code := call(t, c.args...)
		require.Equal(t, c.code, code, "%v:\n%s", c.args, out)
		require.Contains(t, out, c.says)
		require.Contains(t, table, fmt.Sprintf("\n| %d | ", c.code))
	}
}

// long marks a test that builds a module of its own, or hunts.
func long(t *testing.T) {
	t.Helper()
	slowtest.EndToEnd(t)
	if testing.Short() {
		t.Skip("it runs the go command, or a hunt")
	}
}
