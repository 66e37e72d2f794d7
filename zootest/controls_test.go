package zootest

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	victims = append(victims, testing.InternalTest{Name: "Faultless", F: func(t *testing.T) {
		if _, err := os.CreateTemp(".", "process-"); err != nil {
			t.Fatal(err)
		}
		Hunt(t, World{Clients: 1, Duration: 3 * time.Second, Moves: true}, alone, NoFaults(), Workers(1))
	}})
}

func TestAHuntWithoutFaultsOnOneWorker(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Faultless$")
	require.True(t, passed, output)
	require.Contains(t, output, "Not tested: any fault.")
	require.NotContains(t, output, "warning")
	if runtime.GOOS == "linux" {
		require.Len(t, files(t, filepath.Join(dir, "process-*")), 1, "what the set-up of a worker writes stays private")
	}

	passed, output = victim(t, dir, "^Fine$", "-zoobreak.no-faults")
	require.True(t, passed, output)
	require.Contains(t, output, "Not tested: any fault.")
	require.Contains(t, output, "warning: Fine: -zoobreak.no-faults is set")

	passed, output = victim(t, dir, "^Fine$", "-zoobreak.workers=0")
	require.False(t, passed)
	require.Contains(t, output, `-zoobreak.workers is "0"`)
}

func TestKeepingGoingSavesEachFindingOnce(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	var saved [2][]string
	for i := range saved {
		passed, output := victim(t, dir, "^Broken$", "-zoobreak.keep-going", "-zoobreak.shrink=0")
		require.False(t, passed)
		require.Contains(t, output, "seed 1 fails", "a saved plan that fails does not end the test")
		saved[i] = files(t, filepath.Join(dir, kept, "*.json"))
	}
	require.Greater(t, len(saved[0]), 1)
	require.Equal(t, saved[0], saved[1])
}

func TestANewFindingKeepsTheSavedPlanOfItsSignature(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	victim(t, dir, "^Broken$", "-zoobreak.shrink=0")
	file := files(t, filepath.Join(dir, kept, "*.json"))[0]
	old, err := hunt.LoadRepro(file)
	require.NoError(t, err)
	old.Plan.Idle = []int{2} // so that it passes
	require.NoError(t, os.WriteFile(file, old.JSON(), 0o666))

	_, output := victim(t, dir, "^Broken$", "-zoobreak.shrink=0")
	require.Len(t, files(t, strings.TrimSuffix(file, ".json")+"-*.json"), 1, output)
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, old.JSON(), text)
}

func TestAPassIsShort(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^Fine$")
	require.True(t, passed, output)
	require.Regexp(t, `(?s)Saw \d+ acquisitions.*Checked: lost updates.*Not tested: restarts`, output)
	require.LessOrEqual(t, strings.Count(output, "\n")-strings.Count(output, "zoobreak: "), 13, output) // without progress
	require.NotRegexp(t, `violat|warning|never`, output)
}
