package search

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

const second = clock.Span(time.Second)

func TestABranchCutsAPlanInItsOwnTime(t *testing.T) {
	s, c := scenarios.Servers(), newCorpus()
	p := s.Draw(1)
	before := fault.Clause{Kind: fault.Kill, Who: fault.Server(1), At: 2 * second, For: second}
	after := fault.Clause{Kind: fault.Kill, Who: fault.Server(2), At: 4 * second, For: second}
	p.Faults = []fault.Clause{before, after}
	c.learn(Try{Scenario: s, Plan: p}, Seen{Ready: 20 * second, States: []coverage.State{{ID: 1, At: 23 * second}}})

	x, _ := c.make(deck{}, Branches, s, rng.New(1))
	require.Contains(t, x.Plan.Faults, before)
	require.NotContains(t, x.Plan.Faults, after)
	require.Len(t, x.Plan.Noise, 2)
	require.Equal(t, 23*second+1, x.Plan.Noise[1].From)
}

func TestASweepCrashesInTheTimeOfItsPlan(t *testing.T) {
	points := timedPoints([]Point{{1, 19 * second}, {2, 23 * second}, {3, 31 * second}}, 20*second, 10*second)
	require.Equal(t, []sweepPoint{{fault.Clause{Who: fault.Server(2), At: 3 * second}, images}}, points)
}

func TestASweepKeepsAScenariosBanOnZeroTails(t *testing.T) {
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Knobs.NoZeroTails = true
	w := newSweep(Try{Scenario: s, Plan: p}, Seen{Points: []Point{{Server: 2, At: second}}}, nil)
	require.True(t, w.crash(s, rng.New(1)).Knobs.NoZeroTails)
}
