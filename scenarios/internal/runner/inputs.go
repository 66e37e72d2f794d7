package runner

import (
	"cmp"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// inputRecorder returns the value of trap.Config.Opened.
func (w *world) inputRecorder() func(history.Input) {
	if !w.keepsHistory {
		return nil
	}
	if w.opened == nil {
		w.opened = map[history.Input]bool{}
	}
	return func(in history.Input) { w.opened[in] = true }
}

// inputs returns the value of history.Log.Inputs.
func (w *world) inputs() []history.Input {
	return slices.SortedFunc(maps.Keys(w.opened), func(a, b history.Input) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Listing, b.Listing))
	})
}
