package optional

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// GaveUp is the warning that takes the place of a finding, if a program has given up in a long outage or at a late fault, or may have.
const GaveUp history.WarningKind = "gave-up"

// GivenUp returns those warnings of a run. Only a seed's second run has any, so they are reported with its first.
func GivenUp(second *outcome.Outcome) (all []history.Warning) {
	for _, w := range second.Warnings {
		if w.Kind == GaveUp {
			all = append(all, w)
		}
	}
	return all
}
