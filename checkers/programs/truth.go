package programs

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// tree is one version of the service's nodes, as what a transaction changed in the version before. The zero value is empty.
type tree struct {
	before  *tree
	changes []*history.Fact // NodeChanged
	unknown bool            // it stems from a state whose transactions no server has reported
}

// nodes returns the last change of each node that exists at or below a path, in the order of the paths.
func (t *tree) nodes(under wire.Path) (all []*history.Fact) {
	seen := map[wire.Path]bool{}
	for ; t != nil; t = t.before {
		for _, f := range slices.Backward(t.changes) {
			if held.Within(f.Path, under) && !seen[f.Path] {
				if seen[f.Path] = true; !f.Guest.Missing {
					all = append(all, f)
				}
			}
		}
	}
	sorting.Func(all, func(a, b *history.Fact) int { return strings.Compare(string(a.Path), string(b.Path)) })
	return all
}

// lastChange returns the last change that satisfies is, or nil.
func (t *tree) lastChange(is func(*history.Fact) bool) *history.Fact {
	for ; t != nil; t = t.before {
		if f := held.Last(t.changes, is); f != nil {
			return f
		}
	}
	return nil
}

// truth follows the true state through a history: the tree of the latest leader. A tree that a server loads is recognized by its
// digest, so the truth goes back when the whole ensemble loses data.
type truth struct {
	initial  *tree // the imported nodes; nil if there are none
	leader   int
	trees    map[int]*tree // of each server
	merging  map[int]*tree // what a learner is adding history to
	filling  map[int]*tree // to which the server's NodeChanged facts belong; nil if another server has reported them
	byDigest map[uint64]*tree
	// reported says that the service reports its true state itself, as that of server 0. It then does not depend on who leads.
	reported bool
	// gaps says that some transaction is in no server's report.
	gaps bool
}

func newTruth() *truth {
	return &truth{trees: map[int]*tree{}, merging: map[int]*tree{}, filling: map[int]*tree{}, byDigest: map[uint64]*tree{}}
}

// truthOf returns the truth at the end of a history.
func truthOf(l *history.Log) *truth {
	t := newTruth()
	for i := range l.Facts {
		t.see(&l.Facts[i])
	}
	return t
}

// now returns the true tree. Nil is empty.
func (t *truth) now() *tree { return t.trees[t.leader] }

func (t *truth) see(f *history.Fact) {
	switch f.Kind {
	case history.Established:
		if !t.reported && held.EstablishesLeader(f) {
			t.leader = f.Server
		}
	case history.Restored:
		t.trees[f.Server] = t.load(f)
	case history.Merging:
		t.merging[f.Server] = t.load(f)
	case history.Applied:
		t.trees[f.Server] = t.apply(f, t.trees[f.Server])
	case history.Merged:
		t.merging[f.Server] = t.apply(f, t.merging[f.Server])
	case history.NodeChanged:
		if f.Guest != nil && f.Server == 0 {
			t.reported, t.leader, t.trees[0] = true, 0, &tree{before: t.trees[0], changes: []*history.Fact{f}}
		} else if into := t.filling[f.Server]; f.Guest != nil && into != nil {
			into.changes = append(into.changes, f)
		}
	}
}

func (t *truth) load(f *history.Fact) *tree {
	if f.Zxid == 0 {
		return t.initial
	}
	if known := t.byDigest[f.Hash]; known != nil {
		return known
	}
	t.gaps = true
	return &tree{unknown: true}
}

func (t *truth) apply(f *history.Fact, to *tree) *tree {
	if known := t.byDigest[f.Hash]; known != nil && !known.unknown {
		t.filling[f.Server] = nil
		return known
	}
	next := &tree{before: to, unknown: to != nil && to.unknown}
	t.byDigest[f.Hash], t.filling[f.Server] = next, next
	return next
}
