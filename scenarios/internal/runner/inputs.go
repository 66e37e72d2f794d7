package runner

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// inputRecorder returns the value of trap.Config.Opened.
func (w *world) inputRecorder() func(recorded.Input) {
	if !w.keepsHistory {
		return nil
	}
	if w.opened == nil {
		w.opened = map[recorded.Input]bool{}
	}
	return func(in recorded.Input) { w.opened[in] = true }
}

// inputs returns the value of history.Log.Inputs.
func (w *world) inputs() []recorded.Input {
	return slices.SortedFunc(maps.Keys(w.opened), func(a, b recorded.Input) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Listing, b.Listing))
	})
}
