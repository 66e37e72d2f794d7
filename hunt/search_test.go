package hunt_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A strategy that learns asks for the same runs whatever the number of workers, and they run alike.
func TestASearchIsTheSameOnAnyNumberOfWorkers(t *testing.T) {
	slowtest.LongOnly(t, "it takes 300 runs")
	digests := func(workers int) (all []string) {
		strategy, err := search.New(search.Portfolio, only(servers()), 1)
		require.NoError(t, err)
		crashes := 0
		err = hunt.Search(context.Background(), newPool(t, workers).Lab.Workers, strategy, nil, func(x search.Try, a trial.Answer) bool {
			all = append(all, x.By+" "+a.Outcome.Digest)
			require.NotEmpty(t, a.States)
			require.Positive(t, a.CPU)
			if x.By == search.Crashes {
				crashes++
			}
			return len(all) == 150
		})
		require.NoError(t, err)
		require.Positive(t, crashes, "a run was swept")
		return all
	}
	require.Equal(t, digests(1), digests(3))
}

// A scenario that is about a bug has it under every strategy, and once, also in plans that are made of others.
func TestASearchKeepsTheBugsOfItsScenario(t *testing.T) {
	s, runs := sighted(), 0
	s.Fix = func(p *scenarios.Plan) { p.Bugs = []string{"ack-before-sync"} }
	strategy, err := search.New(search.Guided, only(s), 1)
	require.NoError(t, err)
	require.NoError(t, hunt.Search(t.Context(), newPool(t, 2).Lab.Workers, strategy, []string{"syncs-not-woken"}, func(x search.Try, a trial.Answer) bool {
		require.Equal(t, []string{"ack-before-sync", "syncs-not-woken"}, x.Plan.Bugs)
		require.NotEmpty(t, a.Outcome.Findings())
		runs++
		return runs == 20
	}))
}

// brief is one server whose run has a few dozen crash points.
func brief() *scenarios.Scenario {
	s := scenarios.Ensemble("brief", 1, 0)
	s.Duration, s.Settle, s.Faults.Max, s.Ops, s.Knobs = 550*time.Millisecond, 3*time.Second, 0, nil, false
	return s
}

func TestASweepOutlastsItsSeedsOnlyIfAskedTo(t *testing.T) {
	sweep := func(finish bool) (search.SweepProgress, int) {
		c := hunt.Config{Scenarios: only(brief()), From: 1, To: 18, Strategy: search.Crashes, FinishSweep: finish, Pool: newPool(t, 2)}
		summary, found, err := hunt.Hunt(context.Background(), c)
		require.NoError(t, err)
		require.Empty(t, found)
		return summary.Sweeps[0], summary.Runs
	}
	cut, runs := sweep(false)
	require.Equal(t, []int{18, 0, 2}, []int{runs, cut.Finished, cut.CrashesRun}) // the points are known after 16 runs
	whole, runs := sweep(true)
	require.Equal(t, []int{16 + cut.Crashes, 1, cut.Points}, []int{runs, whole.Finished, whole.PointsTried})
}
