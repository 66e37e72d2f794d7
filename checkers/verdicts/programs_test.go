package verdicts

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// TestVerdictsOnPrograms checks histories of guests: each mistake of bench/recipes, their correct forms, the programs of
// zootest's tests, and real clients. To add a case, put the history.jsonl of its run into the archive, and use -rewrite.
func TestVerdictsOnPrograms(t *testing.T) {
	t.Parallel()
	require.False(t, *rewrite && testing.Short(), "-rewrite needs all runs")
	files, err := readArchive("testdata/programs.zip")
	require.NoError(t, err)
	var got strings.Builder
	for _, f := range files {
		fmt.Fprintln(&got, f.path)
		check := checkers.Court(f.log)
		for _, c := range append(programs.All(), checkers.Belief(), checkers.Effects()) {
			result := check(c)
			require.NotEqual(t, outcome.Unknown, result.Verdict, "%s: %s", f.path, result.Reason)
			for _, finding := range findings(result) {
				fmt.Fprintf(&got, "\t%s\n", finding)
			}
			for _, e := range result.Excused {
				fmt.Fprintf(&got, "\t%s: %d excused as %s %v\n", e.Rule, e.Count, e.Name, e.Evidence)
			}
		}
	}
	const file = "testdata/programs.txt"
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o666))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	if testing.Short() {
		want = want[:min(len(want), got.Len())]
	}
	require.Equal(t, string(want), got.String(), "if the change is intended: go test ./checkers/verdicts -rewrite")
}
