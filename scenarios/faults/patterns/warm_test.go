package patterns

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestARunThatNeedsTheStartIsNotWarm(t *testing.T) {
	const warm = clock.Span(time.Second)
	seen := Observation{
		Classes:   []caveats.Summary{{Name: "poll"}, {Name: "register", Writes: true}, {Name: "work", Writes: true}},
		Unguarded: []string{"work", "register"}, Warm: warm, StartOnly: []string{"register"},
	}
	isWarm := func(c fault.Clause) bool {
		faults, ok := seen.AfterWarmUp(longRaces.Name, []fault.Clause{c})
		if ok {
			require.Equal(t, max(c.At, warm), faults[0].At)
		}
		return ok
	}
	for request, want := range map[string]bool{"#1": true, "#2": false, "write#1": false, "write#2": true, "unguarded:#1": true, "unguarded:#2": false} {
		require.Equal(t, want, isWarm(fault.Clause{Pattern: longRaces.Name, On: fault.OnRequest, Nth: 1, Request: request}), request)
	}
	require.True(t, isWarm(fault.Clause{Pattern: longRaces.Name, At: 2 * warm}))
	require.False(t, isWarm(fault.Clause{Pattern: longRaces.Name, At: warm / 2}), "a fault keeps its time")
	require.False(t, isWarm(fault.Clause{On: fault.OnRequest, Nth: 1}), "a custom fault is never changed")
}

func TestNoFaultBeginsInALull(t *testing.T) {
	s := &System{Name: "lull", Servers: 3, Clients: 2, Usual: 10 * time.Second, Defaults: true, UsesZooKeeper: true, Thorough: true, Writer: true}
	s.Menu = fault.Menu{Kinds: []fault.Kind{fault.Reset}, Max: 3, Servers: 3, Clients: 2, Session: 4 * time.Second, Until: 7 * time.Second}
	s.PlanMenu, s.GuestClients = s.Menu, true
	for _, p := range []*Pattern{aged, lookupsAfterExpiry, absentMinority} {
		var lulls, all clock.Span
		for seed := uint64(1); seed <= 40; seed++ {
			if !s.Due(seed, p.Name) {
				continue
			}
			d := s.DrawAlone(seed, p.Name)
			lulls, all = lulls+d.LullUntil-d.LullFrom, all+d.Duration
			for _, c := range d.Faults {
				require.False(t, d.LullFrom <= c.At && c.At <= d.LullUntil, "%v", c)
			}
		}
		require.Greater(t, lulls, all/2, p.Name)
	}
}
