package defects

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// evidence looks up the positions that a finding cites.
type evidence struct {
	*held.Index
	positions []uint64
}

func (e evidence) cites(position uint64) bool { return slices.Contains(e.positions, position) }

func (e evidence) citesNode(n *held.Node) bool { return e.cites(n.Created) }

func (e evidence) facts(kind history.FactKind) (all []*history.Fact) {
	for i := range e.Facts {
		if f := &e.Facts[i]; f.Kind == kind && e.cites(f.Seq) {
			all = append(all, f)
		}
	}
	return all
}

// fact returns the first of a kind, or nil.
func (e evidence) fact(kind history.FactKind) *history.Fact { return cmp.Or(e.facts(kind)...) }

func (e evidence) holds() []*held.Hold {
	return slices.DeleteFunc(slices.Clone(e.Holds()), func(h *held.Hold) bool { return !e.cites(h.Evidence) })
}

func (e evidence) lastAttempt() *history.Op {
	for i := len(e.Ops) - 1; i >= 0; i-- {
		if op := &e.Ops[i]; op.Kind == history.Acquire && e.cites(op.Call) {
			return op
		}
	}
	return nil
}
