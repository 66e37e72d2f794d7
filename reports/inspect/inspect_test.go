package inspect_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/inspect"
)

var rewrite = flag.Bool("rewrite", false, "write the golden file instead of comparing with it")

// Somebody looks at how a lock was lost, and mistypes now and then.
func TestAWalk(t *testing.T) {
	f, err := hunt.Open(filepath.Join("..", "page", "testdata", "lost-update"))
	require.NoError(t, err)
	w := inspect.Begin(f)
	var b strings.Builder
	b.WriteString(w.Hello())
	for _, line := range []string{
		"help", "previous", "", "back", "story", "of 2", "of server 1", "print B", "go 5s", "next", "to closeSession", "p tree", "print tree /lock/7109d2f0c3685e20-lock-0000000000", "print tree /none",
		"print", "fault", "fault", "go 1", "back", "print resource /lock", "step", "of X", "go 1e9", "go -1s", "to nothing like it", "dance",
		"go 1", "messages", "to commit", "messages", "print node 2", "next fault", "next node 2",
	} {
		answer, over := w.Do(line)
		require.False(t, over)
		b.WriteString("> " + line + "\n" + answer)
	}
	_, over := w.Do("quit")
	require.True(t, over)
	file := filepath.Join("testdata", "walk.txt")
	if *rewrite {
		require.NoError(t, os.MkdirAll("testdata", 0o777))
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "run the test with -rewrite to make the golden file")
	require.Equal(t, string(want), b.String())
}

func TestThereMayBeNothingToWalkThrough(t *testing.T) {
	w := inspect.Begin(reports.Finding{Outcome: &outcome.Outcome{}})
	require.Contains(t, w.Hello(), "The finding has no history.")
	for _, line := range []string{"next", "print", "story", "go 1"} {
		answer, _ := w.Do(line)
		require.Equal(t, "The finding has no history.\n", answer)
	}
}
