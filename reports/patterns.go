package reports

import "slices"

// PatternCount is what came of one pattern of faults in a hunt.
type PatternCount struct {
	Runs     int      `json:"runs"`               // whose plans have it
	Fired    int      `json:"fired"`              // those in which one of its faults fired
	Failing  int      `json:"failing"`            // those of the latter that failed
	Findings []string `json:"findings,omitempty"` // their signatures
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
