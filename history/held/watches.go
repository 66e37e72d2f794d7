package held

import (
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Watch is a one-time watch of a ZooKeeper guest, as its traffic shows it.
type Watch struct {
	Set      *history.Op   // the answered request that left it, with the client, session, path and zxid
	Children bool          // it is on the node's children, and not on its data or existence
	SetAgain []*history.Op // the setWatches that listed its path after a reconnect, answered or not
	Fired    *history.Fact // the event that reached the client, or nil
	Lost     *history.Fact // the end of its session, if it never fired; or nil
}

// Watches returns them in the order of their requests.
func (x *Index) Watches() []*Watch { return lazily(&x.watches, x.findWatches) }

func (x *Index) findWatches() (all []*Watch) {
	type target struct {
		client int
		path   wire.Path
	}
	events := map[target][]*history.Fact{}
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.WatchFired {
			events[target{f.Client, f.Path}] = append(events[target{f.Client, f.Path}], f)
		}
	}
	watching := map[target][]*Watch{}
	for i := range x.Ops {
		switch op := &x.Ops[i]; {
		case op.Watches && (op.Status == history.OK || op.Code == wire.NoNode && is(op, wire.OpExists)):
			on := target{op.Client, op.Path}
			w := x.newWatch(op, events[on])
			all, watching[on] = append(all, w), append(watching[on], w)
		case op.Detail != nil && is(op, wire.OpSetWatches, wire.OpSetWatches2):
			for _, path := range op.Detail.Names {
				for _, w := range watching[target{op.Client, wire.Path(path)}] {
					if w.Set.Session == op.Session && (w.Fired == nil || op.Call < w.Fired.Seq) {
						w.SetAgain = append(w.SetAgain, op)
					}
				}
			}
		}
	}
	return all
}

// newWatch finds the end of a watch among the events for its client and path.
func (x *Index) newWatch(set *history.Op, events []*history.Fact) *Watch {
	w := &Watch{Set: set, Children: is(set, wire.OpGetChildren, wire.OpGetChildren2), Lost: x.Session(set.Session).Closed}
	events = events[sort.Search(len(events), func(i int) bool { return events[i].Seq > set.Return }):]
	event := First(events, func(f *history.Fact) bool {
		return f.Guest == nil || f.Guest.Event == wire.NodeDeleted || w.Children == (f.Guest.Event == wire.NodeChildrenChanged)
	})
	if event == nil || x.Died.Between(set.Client, set.Return, event.Seq) {
		return w
	}
	// An event names no session. One that came after the last message of this session belongs to another.
	if heard, _ := x.Session(set.Session).LastHeard(); event.At <= heard {
		w.Fired, w.Lost = event, nil
	}
	return w
}

// Trigger returns the first committed change for which a watch should fire, or nil.
func (x *Index) Trigger(w *Watch) *history.Fact {
	triggers := func(c *history.Fact) bool {
		if w.Children && c.Guest.Event == wire.NodeDataChanged {
			return false
		}
		return c.Path == w.Set.Path || w.Children && c.Path.Parent() == w.Set.Path
	}
	for _, t := range x.Transactions() {
		if c := First(t.Changes, triggers); c != nil && t.Zxid > w.Set.Zxid {
			return c
		}
	}
	return nil
}

// StillWatches reports whether a program may be waiting for the watch that a request asked for: its session lives, and it
// has had no event about the path. That includes a request that failed, and so left no watch.
func (x *Index) StillWatches(op *history.Op) bool {
	return op.Watches && IsAnswered(op) && x.Session(op.Session).Closed == nil && !x.NotifiedAfter(op)
}

// NotifiedAfter reports whether any event about the path of a request reached its client after the reply.
func (x *Index) NotifiedAfter(op *history.Op) bool {
	for i := len(x.Facts) - 1; i >= 0 && x.Facts[i].Seq > op.Return; i-- {
		if f := &x.Facts[i]; f.Kind == history.WatchFired && f.Client == op.Client && f.Path == op.Path {
			return true
		}
	}
	return false
}

// ReadAgain reports whether the client of a watch repeated its read before a position, and got a state from a zxid on.
func (x *Index) ReadAgain(w *Watch, zxid wire.Zxid, before uint64) bool {
	return slices.ContainsFunc(x.Requests(w.Set.Client, w.Set.Call, before), func(op *history.Op) bool {
		return op.Name == w.Set.Name && op.Path == w.Set.Path && IsAnswered(op) && op.Zxid >= zxid
	})
}
