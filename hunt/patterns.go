package hunt

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// firedByPattern returns how many faults of each pattern of a run have fired, or nil for a run without faults.
func firedByPattern(faults []outcome.FaultCount) map[string]int {
	if len(faults) == 0 {
		return nil
	}
	fired := map[string]int{}
	for _, f := range faults {
		fired[cmp.Or(f.Pattern, patterns.Custom)] += f.Fired
	}
	return fired
}

// addByPattern adds the faults of a run to the totals of their patterns, which may be nil.
func addByPattern(totals map[string]outcome.Totals, faults []outcome.FaultCount) map[string]outcome.Totals {
	if totals == nil && len(faults) > 0 {
		totals = map[string]outcome.Totals{}
	}
	for _, f := range faults {
		name := cmp.Or(f.Pattern, patterns.Custom)
		t := totals[name]
		t.Add(f)
		totals[name] = t
	}
	return totals
}

// requestTotals returns the totals of the patterns that are entries of the setting with.
func (s *Summary) requestTotals() map[string]outcome.Totals {
	totals := maps.Clone(s.PatternFaults)
	maps.DeleteFunc(totals, func(name string, _ outcome.Totals) bool { return !patterns.IsOfStory(fault.Clause{Pattern: name}) })
	return totals
}

// countPatterns credits a run, and its findings, to each pattern that fired in it.
func (s *Summary) countPatterns(x Run, signatures []string) {
	for name, t := range x.PatternFaults {
		s.PatternFaults[name] = plus(s.PatternFaults[name], t)
	}
	for name, fired := range x.Patterns {
		c := s.Patterns[name]
		c.Runs++
		c.Fired += min(fired, 1)
		if fired > 0 && len(signatures) > 0 {
			c.Failing++
			c.Findings = slices.Concat(c.Findings, signatures)
			sorting.Values(c.Findings)
			c.Findings = slices.Compact(c.Findings)
		}
		s.Patterns[name] = c
	}
}
