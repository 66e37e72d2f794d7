package reports

import "slices"

// patterns names those that drew the faults of the finding's plan, in the order of the plan.
func (f Finding) patterns() (names []string) {
	for _, c := range f.Outcome.Faults {
		if c.Pattern != "" && !slices.Contains(names, c.Pattern) {
			names = append(names, c.Pattern)
		}
	}
	return names
}
