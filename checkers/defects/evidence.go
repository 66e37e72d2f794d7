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

// clients returns the processes that are cited. Nobody is cited for work that never began, so that concerns all.
func (e evidence) clients() []int {
	var cited, all []int
	add := func(client int, position uint64) {
		if client > 0 && !slices.Contains(all, client) {
			all = append(all, client)
		}
		if client > 0 && e.cites(position) {
			cited = append(cited, client)
		}
	}
	for i := range e.Ops {
		add(e.Ops[i].Client, e.Ops[i].Call)
	}
	for i := range e.Facts {
		f := &e.Facts[i]
		add(cmp.Or(f.Client, e.Session(f.Session).Client), f.Seq)
	}
	if len(cited) == 0 {
		return all
	}
	return cited
}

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
