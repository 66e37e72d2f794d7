package properties

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// addOnset adds to the finding of a condition when it last stopped holding. The last transaction that it has read is often
// a correct one, long after the mistake. Only a failed condition pays for being followed through the time of faults.
func (set Set) addOnset(log *history.Log, f *outcome.Finding, end uint64) {
	last := f.Property
	i := slices.IndexFunc(set.OfTree, func(p Property) bool { return p.Name == last.Name })
	first := set.lastBreak(log, set.OfTree[i], end)
	if first == nil || first.Property.Transaction == nil || last.Transaction == nil || *first.Property.Transaction == *last.Transaction {
		return
	}
	onset := &recorded.Onset{Commit: *first.Property.Transaction, Message: first.Property.Message, Position: first.Evidence[0]}
	if onset.Message == last.Message { // the later transactions have made no difference
		f.Property, f.Evidence = first.Property, append(first.Evidence, end)
	} else {
		f.Evidence = append(f.Evidence, onset.Position)
		onset.Rewritten = slices.ContainsFunc(updated(first.Property), func(path string) bool { return slices.Contains(updated(last), path) })
	}
	f.Property.Onset = onset
}

// lastBreak returns the finding of the last call that failed after one that did not, or nil.
func (set Set) lastBreak(log *history.Log, p Property, end uint64) (last *outcome.Finding) {
	e := &evaluation{property: p}
	order := set.newReplay(log, newState([]*Tree{&e.tree}))
	for holds := false; order.next(end); {
		if e.update() {
			if holds && e.failed {
				f := e.finding(eventually)
				last = &f
			}
			holds = !e.failed
		}
		if e.panicked != nil { // a condition need not expect the states before the end of the faults
			e.panicked, holds, last = nil, false, nil
		}
	}
	return last
}

// updated returns the nodes that the transaction of a violation has set.
func updated(v *recorded.Violation) (paths []string) {
	for _, r := range v.Reads {
		if r.Changed && !r.Listed && r.Before.Exists && r.After.Exists {
			paths = append(paths, r.Path)
		}
	}
	return paths
}
