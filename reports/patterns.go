package reports

import (
	"maps"
	"slices"
)

// PatternCount is what came of one pattern of faults in a hunt.
type PatternCount struct {
	Runs     int      `json:"runs"`               // whose plans have it
	Fired    int      `json:"fired"`              // those in which one of its faults fired
	Failing  int      `json:"failing"`            // those of the latter that failed
	Findings []string `json:"findings,omitempty"` // their signatures
}

// PatternTable says which patterns of faults the runs had, and what those runs found.
func (c *Campaign) PatternTable() Table {
	t := Table{Head: []string{"fault pattern", "runs", "fired in", "failed", "findings"}, Notes: []string{
		"A failed run counts for each pattern that fired in it. The report of a finding names the patterns that are left after shrinking.",
	}}
	for _, name := range slices.Sorted(maps.Keys(c.Patterns)) {
		p := c.Patterns[name]
		t.add(name, p.Runs, p.Fired, p.Failing, len(p.Findings))
	}
	return t
}

// patterns names those that drew the faults of the finding's plan, in the order of the plan.
func (f Finding) patterns() (names []string) {
	for _, c := range f.Outcome.Faults {
		if c.Pattern != "" && !slices.Contains(names, c.Pattern) {
			names = append(names, c.Pattern)
		}
	}
	return names
}
