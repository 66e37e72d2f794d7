package outcome

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Warn adds warnings to the run. Of several occurrences of one problem it keeps the first.
func (o *Outcome) Warn(warnings ...history.Warning) {
	for _, w := range warnings {
		switch i := slices.IndexFunc(o.Warnings, w.Same); {
		case i < 0:
			o.Warnings = append(o.Warnings, w)
		case w.Level < o.Warnings[i].Level: // the occurrence that fails more tests must not be lost
			o.Warnings[i] = w
		}
	}
}
