package deployment

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history/recorded"
)

// inputRecorder returns the value of trap.Config.Opened.
func (d *Deployment) inputRecorder() func(recorded.Input) {
	if d.opened == nil {
		d.opened = map[recorded.Input]bool{}
	}
	return func(in recorded.Input) {
		if !d.opened[in] {
			d.opened[in] = true
			d.learnFromInput(in)
		}
	}
}

// Inputs returns the value of history.Log.Inputs.
func (d *Deployment) Inputs() []recorded.Input {
	return slices.SortedFunc(maps.Keys(d.opened), func(a, b recorded.Input) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Listing, b.Listing))
	})
}
