package campaign

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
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

// countPatterns credits a run, and its findings, to each pattern that fired in it.
func (s *Summary) countPatterns(x Run, signatures []string) {
	for name, fired := range x.Patterns {
		c := s.Patterns[name]
		c.Runs++
		c.Fired += min(fired, 1)
		if fired > 0 && len(signatures) > 0 {
			c.Failing++
			c.Findings = slices.Concat(c.Findings, signatures)
			slices.Sort(c.Findings)
			c.Findings = slices.Compact(c.Findings)
		}
		s.Patterns[name] = c
	}
}
