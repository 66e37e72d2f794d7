package hunt

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func (s *Summary) faultTotals() verdict.Faults {
	return verdict.Faults{Runs: s.Runs, All: s.Faults, Asked: s.asked, Requests: s.requestTotals()}
}

// countFaults adds the faults of a run to the totals.
func (s *Summary) countFaults(x Run) {
	for kind, t := range x.Faults {
		s.Faults[kind] = plus(s.Faults[kind], t)
		if x.Asked != nil || slices.Contains(x.MissedDefaults, kind) { // results of earlier releases have only the latter
			t = x.Asked[kind]
		}
		s.asked[kind] = plus(s.asked[kind], t)
	}
}

func plus(a, b outcome.Totals) outcome.Totals {
	return outcome.Totals{
		Armed: a.Armed + b.Armed, Fired: a.Fired + b.Fired, Mattered: a.Mattered + b.Mattered, Refused: a.Refused + b.Refused,
	}
}

// recordAsked tells the default faults of a run from those that were asked for. x.Faults must be complete.
func (x *Run) recordAsked(s *scenarios.Scenario, faults []outcome.FaultCount) {
	ownKinds := !s.Production && s.Test == nil // a stand-in does not know what its test has chosen
	asked := map[string]outcome.Totals{}
	for _, f := range faults {
		if patterns.Asked(f.Pattern, fault.Kind(f.Kind), ownKinds) && !scenarios.IsUnasked(s, f.Pattern, fault.Kind(f.Kind)) {
			t := asked[f.Kind]
			t.Add(f)
			asked[f.Kind] = t
		}
	}
	if !maps.Equal(asked, x.Faults) {
		x.Asked = asked
	}
	for _, kind := range sorting.Keys(x.Faults) {
		if t := x.Faults[kind]; t.Armed > 0 && t.Fired == 0 && asked[kind].Armed == 0 {
			x.MissedDefaults = append(x.MissedDefaults, kind)
		}
	}
}
