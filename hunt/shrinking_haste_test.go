package hunt_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

const (
	// slowRecovery is too long for a hasty run, and short enough for one with the full waits.
	slowRecovery = 200 * time.Second
	sulks        = "eventually: serves"
)

// sulker has long sessions. It needs some time to serve again after a lost connection, and never does after a lost session.
func sulker(recovery time.Duration) *scenarios.Scenario {
	const session = 40 * time.Second
	return scenarios.Guests(fmt.Sprint("sulker-", recovery), 1, 1, session, 10*time.Second, func(p *guest.Process, _ []workloads.Op) {
		conn, events, _ := zk.Connect(p.Servers(), session, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		p.Eventually("serves", true)
		var recovered <-chan time.Time
		for expired := false; ; {
			select {
			case <-p.Context().Done():
				return
			case <-recovered:
				p.Eventually("serves", !expired)
			case e := <-events:
				expired = expired || e.State == zk.StateExpired
				if e.State == zk.StateDisconnected {
					p.Eventually("serves", false)
					recovered = time.After(recovery)
				}
			}
		}
	}).WithoutFaults()
}

// sulkingPlan has a reset, and then the expiry that the failure needs.
func sulkingPlan(s *scenarios.Scenario) *scenarios.Plan {
	p := s.Draw(1)
	p.Faults = []fault.Clause{
		{Kind: fault.Reset, Who: fault.Client(1), At: clock.Span(2 * time.Second)},
		{Kind: fault.Expire, Who: fault.Client(1), At: clock.Span(7 * time.Second)},
	}
	return p
}

func runSulker(s *scenarios.Scenario, p *scenarios.Plan, hasty bool) (_ *outcome.Outcome, fails bool) {
	out, _ := scenarios.Run(s, p, scenarios.Options{Hasty: hasty})
	_, fails = out.Find(sulks)
	return out, fails
}

func TestAHastyRunWaitsLessAndMayBlameASlowProgram(t *testing.T) {
	s := sulker(slowRecovery)
	p := sulkingPlan(s)
	full, fails := runSulker(s, p, false)
	require.True(t, fails)
	hasty, fails := runSulker(s, p, true)
	require.True(t, fails)
	require.Less(t, 3*hasty.VirtualNS, 2*full.VirtualNS)

	p.Faults = p.Faults[:1]
	_, fails = runSulker(s, p, false)
	require.False(t, fails)
	_, fails = runSulker(s, p, true)
	require.True(t, fails)
}

func TestAShrunkPlanFailsWithTheFullWaits(t *testing.T) {
	t.Parallel()
	var runs []int
	for _, recovery := range []time.Duration{time.Second, slowRecovery} {
		s := sulker(recovery)
		f, err := hunt.Triager{Pool: newPool(t, 1), Runs: 12, Replays: 1}.Triage(t.Context(), s, sulkingPlan(s), sulks)
		require.NoError(t, err)
		require.Equal(t, 1, f.Reproduced)
		require.Len(t, f.Plan.Faults, 1)
		require.Equal(t, fault.Expire, f.Plan.Faults[0].Kind)
		runs = append(runs, f.Runs)
	}
	require.LessOrEqual(t, runs[0], 12)
	require.Greater(t, runs[1], 12, "haste has misled the first search")
}

// expiring is a context whose deadline passes when a test says so.
type expiring struct {
	context.Context
	expired atomic.Bool
}

func (c *expiring) Err() error {
	if c.expired.Load() {
		return context.DeadlineExceeded
	}
	return nil
}

func TestACostlyFindingGetsItsLinesBeforeItIsShrunk(t *testing.T) {
	s := sulker(time.Second)
	p := sulkingPlan(s)
	seen, _ := runSulker(s, p, false)
	for events, isCostly := range map[uint64]bool{1000: false, 1_000_000: true} {
		ctx := &expiring{Context: t.Context()}
		var located []hunt.Found
		triager := hunt.Triager{Pool: newPool(t, 1), Runs: 5, Replays: 1, Progress: func(reports.ShrinkStep) { ctx.expired.Store(true) }}
		f, err := triager.Locating(events, *seen, func(f hunt.Found) { located = append(located, f) }).Triage(ctx, s, p, sulks)
		require.NoError(t, err)
		if !isCostly {
			require.Empty(t, located)
			continue
		}
		require.Len(t, located, 1)
		require.Zero(t, located[0].Runs)
		require.True(t, located[0].Outcome.History.Annotations.HasSites)
		require.Same(t, located[0].Outcome, f.Outcome, "a hunt that runs out of time keeps the lines")
	}
}
