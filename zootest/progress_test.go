//go:build unix

package zootest

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	victims = append(victims, testing.InternalTest{Name: "Interrupted", F: func(t *testing.T) {
		interruptGrace = time.Minute // on a busy machine, the replay for the timeline takes longer than usual
		for _, name := range []string{"first", "second"} {
			t.Run(name, func(t *testing.T) { Hunt(t, World{Clients: 2, Duration: 3 * time.Second}, interrupting) })
		}
	}}, testing.InternalTest{Name: "Impatient", F: func(t *testing.T) {
		quietFor, interruptGrace = 0, time.Minute
		Hunt(t, World{Clients: 1, Duration: time.Second}, func(p *Process) {
			if p.Seed().Chance(1, 20) && os.Mkdir("interrupted", 0o777) == nil {
				syscall.Kill(os.Getppid(), syscall.SIGINT)
			}
		})
	}})
}

// interrupting is unlocked, and interrupts the test in its second run, which is the first of shrinking.
func interrupting(p *Process) {
	if p.Name() == "client A" && os.Mkdir("ran once", 0o777) != nil && os.Mkdir("ran twice", 0o777) == nil {
		syscall.Kill(os.Getppid(), syscall.SIGINT)
	}
	unlocked(p)
}

func TestAFindingIsPrintedAtOnceAndShrinkingCanBeLimited(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	_, output := victim(t, t.TempDir(), "^Broken$", "-zoobreak.shrink=0")
	require.Regexp(t, `(?s)zoobreak: Broken: seed 1 fails: .*The plan has \d+ fault`, output)
	_, output = victim(t, t.TempDir(), "^Broken$", "-zoobreak.shrink=-1")
	require.Contains(t, output, `-zoobreak.shrink is "-1"; it must be`)
}

func TestCtrlCReportsAndSavesTheBestPlanSoFar(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Interrupted$", "-zoobreak.seeds=1..1", onStockRuntime)
	require.False(t, passed)
	require.Regexp(t, `(?s)interrupted; reporting.*breaks the rule here.*Shrinking was stopped early.*nothing was run: interrupted`, output)
	require.Len(t, files(t, filepath.Join(dir, "testdata/zoobreak/*")), 1)
}

func TestAHuntPrintsItsProgressAndTheSeedsThatRanBeforeCtrlC(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	// The victim needs real files to send only one signal, because a second ends the test at once.
	passed, output := victim(t, t.TempDir(), "^Impatient$", "-zoobreak.seeds=101..100000", onStockRuntime)
	require.False(t, passed)
	require.Regexp(t, `zoobreak: Impatient: run 1 of 99900 after \d+s(; about .* left, .*)?\n`, output)
	require.Regexp(t, `zootest: interrupted after run \d+, with no failure in seeds 101\.\.\d+ `, output)
}

func TestAFindingThatCannotBeSavedIsPrintedInFull(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	for _, folder := range []string{"testdata", "zoobreak-out"} {
		require.NoError(t, os.Symlink("missing/folder", filepath.Join(dir, folder))) // not even root can write there
	}
	_, output := victim(t, dir, "^Broken$", "-zoobreak.shrink=0", "-test.v=false")
	require.Regexp(t, `(?s)Guarantee:.*-zoobreak.plan=zb1:.*could not be saved`, output)
}
