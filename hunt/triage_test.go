package hunt_test

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim"
)

// losingPlan returns a plan that fails, and a signature that it shows.
func losingPlan() (*scenarios.Plan, string) {
	p := servers().Draw(losingSeed())
	p.Bugs = []string{"ack-before-sync"}
	out, _ := scenarios.Run(servers(), p, scenarios.Options{})
	return p, out.Findings()[0].Signature
}

func TestRunningCandidatesAheadChangesNothing(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	p, signature := losingPlan()
	triage := func(workers int) (f hunt.Found, steps []reports.ShrinkStep) {
		quick := hunt.Triager{Pool: newPool(t, workers), Runs: 12, Replays: 20, Enough: 3, Quick: true, Progress: func(s reports.ShrinkStep) { steps = append(steps, s) }}
		f, err := quick.Triage(t.Context(), servers(), p, signature)
		require.NoError(t, err)
		return f, steps
	}
	alone, steps := triage(1)
	ahead, stepsAhead := triage(3)
	require.Equal(t, alone.Record(), ahead.Record())
	require.Equal(t, steps, stepsAhead)
	require.Len(t, steps, 12)
	require.NotEqual(t, p.Size(), alone.Plan.Size())
	require.Equal(t, 3, alone.Reproduced, "three replays that agree are enough")
}

func TestAnInterruptKeepsTheBestPlanSoFar(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	p, signature := losingPlan()
	var last reports.ShrinkStep
	f, err := hunt.Triager{Pool: newPool(t, 2), Runs: 400, Replays: 20, Progress: func(s reports.ShrinkStep) {
		if last = s; s.Size != reports.Size(p.Size()) {
			cancel()
		}
	}}.Triage(ctx, servers(), p, signature)
	require.NoError(t, err)
	require.Equal(t, last, reports.ShrinkStep{Runs: f.Runs, Size: reports.Size(f.Plan.Size())})
	require.Equal(t, 1, f.Reproduced)
	require.NotEmpty(t, reports.Story(f.Report("")))
	require.Contains(t, f.Notes[0], "stopped early")
}

func TestACanceledTriageKeepsAReplayThatMissedTheFinding(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	f, err := hunt.Triager{Pool: newPool(t, 1), Runs: 5, Replays: 2}.Triage(ctx, servers(), servers().Draw(1), "no: such finding")
	require.NoError(t, err)
	require.True(t, f.Unconfirmed())
	require.NotEmpty(t, f.Told().Digest)
}

func TestAFindingIsAnnouncedBeforeTheHuntGoesOn(t *testing.T) {
	t.Parallel()
	cfg, runs := losing(t, 2), 0
	cfg.Shrink, cfg.Confirm = 0, 0
	var after []int
	cfg.Listen.Run = func(*outcome.Outcome) { runs++ }
	cfg.Listen.Seen = func(hunt.Found) { after = append(after, runs) }
	_, found, err := hunt.Hunt(t.Context(), cfg)
	require.NoError(t, err)
	require.Len(t, after, len(found), "once for each signature")
	require.Equal(t, 5, after[0])
	require.Equal(t, 10, runs)
}

// crasher has servers that wake one after the other. The fourth ends the process with a panic.
func crasher() *scenarios.Scenario {
	s := fake("crasher", nil, nil)
	s.Servers, s.Service.Server = 5, func(_ scenarios.World, id int) sim.Boot {
		return boot(func() clock.Instant { return clock.Instant(id) * 1e9 }, func() {
			if id == 4 {
				panic("out of luck")
			}
		})
	}
	return s
}

func TestAPanicThatEndsTheWorkerHasAStackAndAHistory(t *testing.T) {
	t.Parallel()
	_, found, err := hunt.Hunt(t.Context(), hunt.Config{Scenarios: only(crasher()), From: 1, To: 1, Confirm: 1, Pool: newPool(t, 1)})
	require.NoError(t, err)
	f := found[0]
	require.Regexp(t, `^crasher: panic in \S+ \(triage_test.go:\d+\)$`, f.Report("").Headline())
	require.EqualValues(t, 3e9, f.Outcome.History.End.At, "the last event before the panic")
	again := scenarios.Recheck(crasher(), f.Plan, f.Outcome)
	require.Equal(t, f.Finding.Signature, again.Findings()[0].Signature)
}
