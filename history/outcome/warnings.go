package outcome

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Warn adds warnings to the run. Of several occurrences of one problem it keeps the first.
func (o *Outcome) Warn(warnings ...history.Warning) {
	for _, w := range warnings {
		if !slices.ContainsFunc(o.Warnings, w.Same) {
			o.Warnings = append(o.Warnings, w)
		}
	}
}
