package held

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Wait is the beginning of a process's wait for a lock or for leadership.
type Wait struct {
	Client int
	Path   wire.Path // the declared name
	Seq    uint64    // the position of its declaration, or of the request with which it began
	At     clock.Instant
}

// DeclaredWait returns the wait that an AcquireBegan fact begins.
func DeclaredWait(f *history.Fact) *Wait {
	return &Wait{Client: f.Client, Path: f.Path, Seq: f.Seq, At: f.At}
}

// WaitFrom returns the wait that a create at a place begins.
func WaitFrom(create *history.Op, p Place) *Wait {
	return &Wait{Client: create.Client, Path: wire.Path(p.Name), Seq: create.Call, At: create.CallAt}
}

// Waits returns the declared waits of running programs that no outcome follows, oldest first.
func (x *Index) Waits() (all []*Wait) {
	ended := map[int]uint64{}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Acquire || op.Kind == history.Phantom || op.Kind == history.Release {
			ended[op.Client] = max(ended[op.Client], op.Call, op.Return)
		}
	}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.AcquireBegan && f.Seq > ended[f.Client] && x.IsRunning(f.Client, f.Seq) {
			all = append(all, DeclaredWait(f))
		}
	}
	return all
}

// places infers them from the last node that each holder created before its grant. A persistent node counts only if the
// holder deletes it afterwards; otherwise it may be a parent.
func (x *Index) places(election bool) (all []Place) {
	for _, g := range x.Holds() {
		if g.Election != election || slices.ContainsFunc(all, func(p Place) bool { return p.Name == g.Name }) {
			continue
		}
		if p, known := x.placeNamed(g.Name, election); known && !election {
			all = append(all, p)
			continue
		}
		create := Last(x.Requests(g.Client, g.Start, g.From), func(op *history.Op) bool {
			return IsCreate(op) && op.Status == history.OK && (!election || Within(op.Path, wire.Path(g.Name)))
		})
		if create == nil {
			continue
		}
		isNode := func(n *Node) bool { return n.Path == create.Path }
		deletes := func(op *history.Op) bool { return IsDelete(op) && op.Path == create.Path }
		if !slices.ContainsFunc(x.Nodes(), isNode) && !slices.ContainsFunc(x.Requests(g.Client, g.From, Endless), deletes) {
			continue
		}
		all = append(all, placeOf(g, create.Path))
	}
	return all
}

// InferredWaits returns, oldest first, a wait for each running ZooKeeper client whose requests show that it waits for
// a lock, or for leadership. Its position is that of the create with which the wait began.
func (x *Index) InferredWaits(election bool, now clock.Instant) (all []*Wait) {
	if !x.HoldRules {
		return nil
	}
	for _, p := range x.places(election) {
		for _, g := range x.Processes {
			if create := x.waitOf(g, p, now); create != nil && (election || !x.declaresWait[g.Client]) {
				all = append(all, WaitFrom(create, p))
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *Wait) int { return cmp.Compare(a.Seq, b.Seq) })
	return all
}

// waitOf returns the first create of a client at a place since its last grant, if the client has not given up since.
func (x *Index) waitOf(g *Process, p Place, now clock.Instant) *history.Op {
	since := g.Born
	if latest := Last(x.Holds(), func(o *Hold) bool { return o.Client == g.Client && o.Election == p.Election }); latest != nil {
		since = max(since, latest.From)
	}
	var first, create, latest *history.Op
	for _, op := range x.Requests(g.Client, since, Endless) {
		if IsCreate(op) && p.Has(op.Path) {
			first, create = cmp.Or(first, op), op
		}
		if op.Path != "" && Within(op.Path, p.Path) {
			latest = op
		}
	}
	if first == nil || !x.IsRunning(g.Client, first.Call) {
		return nil
	}
	queued := slices.ContainsFunc(x.Nodes(), func(n *Node) bool { return n.Exists() && n.Client == g.Client && p.Has(n.Path) })
	polls := now.Sub(create.CallAt) <= RetryGap || queued && IsRead(latest) && now.Sub(latest.CallAt) <= RetryGap
	persistent := p.Election || since > g.Born // a client that has had no turn at a lock may have wanted just one attempt
	if polls || x.StillWatches(latest) || persistent && x.SleepsThroughExpiry(latest) {
		return first
	}
	return nil
}

// SleepsThroughExpiry reports whether a request has asked for a watch, and its client has got a new session since, but sent
// nothing in it.
func (x *Index) SleepsThroughExpiry(watch *history.Op) bool {
	later := x.Requests(watch.Client, watch.Call, Endless)
	renews := func(op *history.Op) bool {
		return IsHandshake(op) && op.Status == history.OK && op.Session != watch.Session
	}
	acts := func(op *history.Op) bool { return op.Path != "" || IsClose(op) }
	return watch.Watches && IsAnswered(watch) && slices.ContainsFunc(later, renews) && !slices.ContainsFunc(later, acts)
}

// InferredLockWaits leaves out the clients that hold a lock which is kept for good: the owner of one shard may stand by
// for another.
func (x *Index) InferredLockWaits(now clock.Instant) []*Wait {
	return slices.DeleteFunc(x.InferredWaits(false, now), func(w *Wait) bool {
		return slices.ContainsFunc(x.Holds(), func(h *Hold) bool {
			if h.Client != w.Client || h.Until != Endless {
				return false
			}
			return h.Election || h.Name == string(w.Path) || !x.IsTakenInTurns(h.Name)
		})
	})
}

// IsTakenInTurns reports whether a lock was released before the first fault that can have been the reason.
func (x *Index) IsTakenInTurns(lock string) bool {
	return slices.ContainsFunc(x.Holds(), func(g *Hold) bool {
		return g.Name == lock && g.Node() != nil && g.Node().Removal == ByRequest && g.Until < x.firstFaultFor(g.Client)
	})
}
