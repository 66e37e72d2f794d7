package zootest

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// unlucky depends on the timing seed alone.
func unlucky(seed rng.Key) bool { return seed.Chance(1, 8) }

func init() {
	victims = append(victims, testing.InternalTest{Name: "Timed", F: func(t *testing.T) {
		Hunt(t, small, func(p *Process) {
			if unlucky(p.Seed()) {
				t.Error("unlucky")
			}
			alone(p)
		})
	}}, testing.InternalTest{Name: "Unrepeatable", F: func(t *testing.T) {
		Hunt(t, small, func(p *Process) {
			if os.Mkdir("failed", 0o777) == nil {
				t.Error("only once")
			}
		})
	}})
}

// A plan that no longer shows its failure is tried with other timings if another build saved it.
func TestAPlanOfAnotherBuildIsJudgedByItsSignature(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	for name, c := range map[string]struct {
		engine        int
		release, note string
	}{
		"same build":   {scenarios.Engine, runtime.Version(), ""},
		"first engine": {0, runtime.Version(), "saved by engine 1 and this is engine"},
		"other Go":     {scenarios.Engine, "go1.25.0-other", "saved with go1.25.0-other and this is go"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := calm("Timed")
			r.Signature, r.Digest, r.Engine, r.Go = failedRule+": an assertion does not hold", "0123456789abcdef", c.engine, c.release
			passed, output := victim(t, keeping(t, "Timed-1.json", r), "^Timed$", withNeighbors,
				"-zoobreak.plan="+filepath.Join(kept, "Timed-1.json"))
			require.False(t, passed, output)
			if c.note == "" {
				require.NotContains(t, output, "its signature is compared")
				require.Contains(t, output, "the plan itself passes, but its neighbors failed 1 of ")
				return
			}
			require.Contains(t, output, c.note)
			require.Regexp(t, `(?s)the plan itself does not show it, but timing variant \d+ does.*unlucky`, output)
		})
	}
}

func TestASavedPlanRecordsItsEngine(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Timed$", "-zoobreak.seeds=1..40")
	require.False(t, passed, output)
	r, err := hunt.LoadRepro(files(t, filepath.Join(dir, kept, "*.json"))[0])
	require.NoError(t, err)
	require.Equal(t, scenarios.Engine, r.Engine)
	line, _ := r.Line()
	r, err = hunt.ParseLine(line)
	require.NoError(t, err)
	require.Equal(t, scenarios.Engine, r.Engine)
	require.Equal(t, runtime.Version(), r.Go)
}

func TestAFailureThatNoNewProcessShowsIsNotSaved(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Unrepeatable$", "-zoobreak.seeds=1..1", "-zoobreak.no-faults", inOneProcess, onStockRuntime) // so no other run comes first
	require.False(t, passed, output)
	require.Contains(t, output, "replayed 0 of 20")
	require.NotContains(t, output, ": deterministic")
	require.Contains(t, output, "The plan was not saved")
	require.Empty(t, files(t, filepath.Join(dir, kept, "*")))

	_, output = victim(t, t.TempDir(), "^Unrepeatable$", "-zoobreak.seeds=6..6", inOneProcess, onStockRuntime) // it has no simple run
	require.Contains(t, output, "a run that only observed the programs broke test-failed")
}

// The plan in the directory of a finding says nothing about itself; the file beside it does.
func TestThePlanOfAnOldFindingDirectoryIsJudgedByItsSignature(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	record := reports.Record{Version: 1, Scenario: "Timed", Digest: "0123456789abcdef", Engine: 4}
	record.Finding.Signature = failedRule + ": an assertion does not hold"
	require.NoError(t, os.WriteFile(filepath.Join(dir, hunt.PlanFile), calm("Timed").Plan.JSON(), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, hunt.FindingFile), hunt.Encode(record), 0o666))
	passed, output := victim(t, t.TempDir(), "^Timed$", withNeighbors, "-zoobreak.plan="+filepath.Join(dir, hunt.PlanFile))
	require.False(t, passed, output)
	require.Regexp(t, `(?s)saved by engine 4.*timing variant \d+ does.*unlucky`, output)
}
