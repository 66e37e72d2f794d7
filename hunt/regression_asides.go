package hunt

import (
	"slices"
	"sync"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// asides collects the warnings of the neighbors of a saved plan. They run at the same time.
type asides struct {
	mu    sync.Mutex
	byKey map[string]history.Warning
}

func (a *asides) add(o *outcome.Outcome) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, w := range o.Warnings {
		key := string(w.Kind) + " " + w.Subject
		if old, known := a.byKey[key]; !known || w.Message < old.Message { // the order of the runs must not matter
			a.byKey[key] = w
		}
	}
}

// mayBeBugs leaves out what the plan's own run says too.
func (a *asides) mayBeBugs(own *outcome.Outcome) (all []history.Warning) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, key := range sorting.Keys(a.byKey) {
		w := a.byKey[key]
		isSame := func(x history.Warning) bool { return x.Kind == w.Kind && x.Subject == w.Subject }
		if warnings.IsOfProgram(w) && !slices.ContainsFunc(own.Warnings, isSame) {
			all = append(all, w)
		}
	}
	return all
}
