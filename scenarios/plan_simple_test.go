package scenarios_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func TestSimpleRunsHaveOnlyAllowedKinds(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*scenarios.Scenario)
		kinds  []fault.Kind
	}{
		"by default":             {func(*scenarios.Scenario) {}, []fault.Kind{fault.Expire, fault.Cut, fault.Reset}},
		"with kills":             {(*scenarios.Scenario).KillGuests, []fault.Kind{fault.Expire, fault.Cut, fault.Reset, fault.Kill}},
		"without expiries":       {func(s *scenarios.Scenario) { s.Without(fault.Expire) }, []fault.Kind{fault.Cut, fault.Reset}},
		"with only basic faults": {func(s *scenarios.Scenario) { s.Production = false }, nil},
		"without faults":         {func(s *scenarios.Scenario) { s.Faults.Max = 0 }, nil},
	} {
		s := scenarios.Guests("simple", 3, 2, 4*time.Second, 10*time.Second, func(*guest.Process, []workloads.Op) {})
		s.Production = true
		c.change(s)
		var kinds []fault.Kind
		for seed := uint64(1); seed <= 32; seed++ {
			if p := scenarios.DrawAlone(s, seed, patterns.Simple); p != nil {
				require.Len(t, p.Faults, 1, name)
				kinds = append(kinds, p.Faults[0].Kind)
			}
		}
		require.Equal(t, c.kinds, kinds, name)
	}
}
