package scenarios_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestKillsSpareAClientThatTheTestKeepsThemFrom(t *testing.T) {
	seen := &patterns.Observation{Complete: true, Activity: &aim.Activity{
		Step: clock.Span(time.Second), Duration: clock.Span(10 * time.Second),
		Occasions: []aim.Occasion{{Event: fault.OnAcquire, Clients: []int{1, 2, 3}, Counts: slices.Repeat([]int{9}, 10)}},
	}}
	mayKillThird := func(c fault.Clause) bool {
		return c.NeedsOwnClient() && (c.Who == fault.It() || c.Who == fault.Client(3))
	}
	for name, c := range map[string]struct {
		change func(*scenarios.Scenario)
		spared bool
	}{
		"no limit": {(*scenarios.Scenario).KillGuests, false},
		"a fault set with fewer clients": {func(s *scenarios.Scenario) {
			s.Faults.Clients = 2
			s.KillGuests()
		}, true},
		"a wrapped story": {func(s *scenarios.Scenario) {
			s.KillGuests()
			all := s.Story
			s.Story = func(key scenarios.Key) []fault.Clause { return slices.DeleteFunc(all(key), mayKillThird) }
		}, true},
	} {
		s := scenarios.Guests("kills", 3, 3, 4*time.Second, 10*time.Second, func(*guest.Process, []workloads.Op) {})
		s.Production = true
		c.change(s)
		var aimed, simple []fault.Clause
		for _, seed := range []uint64{4, 36, 68} { // their simple runs kill each client once
			first := s.Draw(seed)
			s.Aim(first, seen)
			aimed = append(aimed, first.Faults...)
			if p := scenarios.DrawAlone(s, seed, patterns.Simple); p != nil {
				simple = append(simple, p.Faults...)
			}
		}
		require.Equal(t, c.spared, !slices.ContainsFunc(aimed, mayKillThird), name)
		require.Equal(t, c.spared, !slices.ContainsFunc(simple, mayKillThird), name)
	}
}
