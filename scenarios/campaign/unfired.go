package campaign

import (
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// fewPlanned is how often a kind of fault may miss by chance: it may be drawn for a process that is down, or wait for a
// request that is never made. A short hunt of slow runs plans most kinds only a few times.
const fewPlanned = 5

// Unfired is a kind of fault that has tested nothing in a hunt.
type Unfired struct {
	Kind fault.Kind
	// Totals counts only the faults that were asked for, if there are any, so that default ones cannot hide them.
	Totals  outcome.Totals
	Asked   bool
	Vacuous bool // it is among the reasons in Summary.Hollow
}

func (u Unfired) String() string {
	switch t := u.Totals; {
	case t.Fired > 0:
		return fmt.Sprintf("the fault %s fired %s and never affected the program", u.Kind, times(t.Fired))
	case t.Refused > 0:
		return fmt.Sprintf("the fault %s never fired: it was refused %s, as outside the fault model", u.Kind, times(t.Refused))
	case !u.Asked:
		return fmt.Sprintf("the default fault %s never fired (planned %s)", u.Kind, times(t.Armed))
	}
	return fmt.Sprintf("the fault %s never fired (planned %s)", u.Kind, times(u.Totals.Armed))
}

// Unfired returns the kinds of fault that have tested nothing, by name. The kinds in alsoAsked count as asked for,
// although the scenario has them among its defaults.
func (s *Summary) Unfired(alsoAsked ...fault.Kind) (all []Unfired) {
	kinds, anyFired := slices.Clone(alsoAsked), false
	for kind, t := range s.Faults {
		kinds, anyFired = append(kinds, fault.Kind(kind)), anyFired || t.Fired > 0
	}
	slices.Sort(kinds)
	for _, kind := range slices.Compact(kinds) {
		total, asked := s.Faults[string(kind)], s.asked[string(kind)]
		u := Unfired{Kind: kind, Totals: total, Asked: slices.Contains(alsoAsked, kind)}
		if !u.Asked && asked.Armed > 0 {
			u.Totals, u.Asked = asked, true
		}
		// A default fault may have no target in this system. That makes a hunt vacuous only if no fault has one.
		u.Vacuous = total.Fired == 0 && (s.beyondChance(asked.Armed) || !anyFired && s.beyondChance(total.Armed))
		idle := u.Totals.Fired == 0 || u.Totals.Mattered == 0 && kind.IsOptional()
		if u.Vacuous || u.Asked && idle || total.Fired == 0 && total.Armed > fewPlanned {
			all = append(all, u)
		}
	}
	return all
}

// beyondChance reports whether so many faults cannot all have missed by chance. One for each run is too many.
func (s *Summary) beyondChance(planned int) bool {
	return planned > fewPlanned || planned > 0 && planned >= s.Runs
}

// unfiredGaps words the kinds that make the hunt vacuous.
func (s *Summary) unfiredGaps() (all []string) {
	for _, u := range s.Unfired() {
		if !u.Vacuous {
			continue
		}
		t := s.Faults[string(u.Kind)]
		gap := fmt.Sprintf("%s was planned %s and never fired", u.Kind, times(t.Armed))
		if t.Refused > 0 {
			gap += fmt.Sprintf("; %s it was outside the fault model", times(t.Refused))
		}
		all = append(all, gap)
	}
	return all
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
	return outcome.Totals{Armed: a.Armed + b.Armed, Fired: a.Fired + b.Fired, Mattered: a.Mattered + b.Mattered, Refused: a.Refused + b.Refused}
}

// recordAsked tells the default faults of a run from those that were asked for. x.Faults must be complete.
func (x *Run) recordAsked(s *scenarios.Scenario, faults []outcome.FaultCount) {
	ownKinds := !s.Production && s.Test == nil // a stand-in does not know what its test has chosen
	asked := map[string]outcome.Totals{}
	for _, f := range faults {
		if patterns.Asked(f.Pattern, fault.Kind(f.Kind), ownKinds) {
			t := asked[f.Kind]
			t.Add(f)
			asked[f.Kind] = t
		}
	}
	if !maps.Equal(asked, x.Faults) {
		x.Asked = asked
	}
	for _, kind := range slices.Sorted(maps.Keys(x.Faults)) {
		if t := x.Faults[kind]; t.Armed > 0 && t.Fired == 0 && asked[kind].Armed == 0 {
			x.MissedDefaults = append(x.MissedDefaults, kind)
		}
	}
}
