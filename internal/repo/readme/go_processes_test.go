//go:build unix

package readme

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// placeOfFailure matches the line and the rule of a report, as the pages show them. It leaves out the class: a page shows
// the most harmful finding of a whole hunt, and these hunts stop at their first.
var placeOfFailure = regexp.MustCompile(`\w+\.go:\d+: [A-Z][^,]*, rule \S+`)

// requireFailsAndPassesAsProcesses hunts the test of a module, until it fails where a page shows. After the fix it must pass.
func requireFailsAndPassesAsProcesses(t *testing.T, dir, shown string, fix func()) {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	hunt := []string{"test", "-count=1", "-v", "-zoobreak.processes", "-zoobreak.no-neighbors"}
	out, err := inModule(t, dir, hunt...)
	require.Error(t, err, out)
	require.NotEmpty(t, placeOfFailure.FindString(shown))
	require.Equal(t, placeOfFailure.FindString(shown), placeOfFailure.FindString(out), out)
	require.Contains(t, out, "deterministic, replayed")

	fix()
	out, err = inModule(t, dir, append(hunt, "-zoobreak.seeds=1..10")...)
	require.NoError(t, err, out)
	require.Regexp(t, `10 seeds passed(?s:.*)each client was a process`, out)
}

func TestGoTestOfALockAsProcesses(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	dir := moduleOf(t, goBlock(t, document(t, "README.md"), hunted))
	requireFailsAndPassesAsProcesses(t, dir, blocksOf(t, "README.md", "text")[1], func() { fixTheLock(t, dir) })
}

func TestTheTutorialAsProcesses(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	const page = "docs/tutorial.md"
	code, diffs := blocksOf(t, page, "go"), blocksOf(t, page, "diff")
	service, test := code[0], patched(t, code[1]+"\n"+code[2], diffs[0])
	dir := moduleOf(t, "package tasks")
	write := func(service, test string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks.go"), []byte(service), 0o666))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks_test.go"), []byte(test), 0o666))
	}
	write(service, test)
	requireFailsAndPassesAsProcesses(t, dir, blocksOf(t, page, "text")[0], func() { write(patched(t, service, diffs[1]), patched(t, test, diffs[2])) })
}
