package optional

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// herdRule is the guarantee that checkers/recipes checks for the built-in locks, from their calls.
var herdRule = checkers.Rule{
	ID: "HERD", Checker: "herd", Class: outcome.Bug, Severity: checkers.Progress, Threat: "fault before healing",
	Quote: "When a lock is released, only the next waiter wakes up.",
}

// herdSize is how many waiters one release must wake in vain. A standby or two cost nothing.
const herdSize = 3

// Herd checks that the release of a user's lock or leadership does not wake many waiters who then wait again.
func Herd() Checker {
	return Checker{OnRequest: true, Checker: checkers.New(herdRule.Checker, []checkers.Rule{herdRule}, func(e *checkers.Evidence, r *checkers.Result) {
		x := e.Index
		if len(x.Processes) <= herdSize || len(x.Holds()) == 0 || !hasCrowd(x) {
			return
		}
		h := herd{index: x, watches: map[wire.Path][]*held.Watch{}}
		for _, w := range x.Watches() {
			h.watches[w.Set.Path] = append(h.watches[w.Set.Path], w)
		}
		r.Examined(len(x.Watches()))
		r.Threat(herdRule.Threat, len(x.Faults()))
		for _, n := range x.Nodes() {
			if h.check(r, n) {
				return
			}
		}
	})}
}

// hasCrowd reports whether some lock or election had enough contenders for a herd: in its queue at once, or for its one node.
func hasCrowd(x *held.Index) bool {
	var names []string
	for _, h := range x.Holds() {
		if h.Node() == nil || slices.Contains(names, h.Name) {
			continue
		}
		names = append(names, h.Name)
		contenders := creators(x, h.Node().Path)
		if held.IsSequential(h.Node().Path) {
			contenders = longestQueue(x, h.Node().Dir())
		}
		if contenders > herdSize {
			return true
		}
	}
	return false
}

// longestQueue returns the greatest number of clients that had a node in a directory at once.
func longestQueue(x *held.Index, dir wire.Path) (longest int) {
	var queue []*held.Node
	for _, n := range x.Nodes() {
		if n.Dir() != dir {
			continue
		}
		queue = append(slices.DeleteFunc(queue, func(o *held.Node) bool { return o.Deleted < n.Created }), n)
		clients := map[int]bool{}
		for _, o := range queue {
			clients[o.Client] = true
		}
		longest = max(longest, len(clients))
	}
	return longest
}

// creators counts the clients that tried to create a node.
func creators(x *held.Index, node wire.Path) int {
	clients := map[int]bool{}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Path == node && held.IsCreate(op) {
			clients[op.Client] = true
		}
	}
	return len(clients)
}

type herd struct {
	index   *held.Index
	watches map[wire.Path][]*held.Watch
}

// check reports whether the deletion of a node was a release that woke a herd.
func (h herd) check(r *checkers.Result, n *held.Node) bool {
	woken := h.wokenBy(n)
	if len(woken) < herdSize {
		return false
	}
	holds := h.index.Holds()
	released := held.First(holds, func(g *held.Hold) bool {
		return g.Client == n.Client && g.From > n.Created && g.From < n.Deleted && g.Node() == n
	})
	if released == nil {
		return false
	}
	next := held.First(holds, func(g *held.Hold) bool { return g.Name == released.Name && g.From > n.Deleted })
	if next == nil {
		return false
	}
	woken = slices.DeleteFunc(woken, func(w *held.Watch) bool { return !h.waitsAgain(w, next) || !h.contends(w, n) || h.hasView(w) })
	if len(woken) < herdSize {
		return false
	}
	evidence := []uint64{n.Deleted}
	for _, w := range woken[:herdSize] {
		evidence = append(evidence, w.Set.Call, w.Fired.Seq)
	}
	r.Find(herdRule.ID, "many look at a release", outcome.Bug, evidence,
		"%s's release of %s at %s woke %d waiters who then waited again: each watches %s, and not only the waiter before it",
		r.HostName(n.Client), released.Name, h.index.TimeOf(n.Deleted), len(woken), woken[0].Set.Path)
	return true
}

// wokenBy returns one watch of each other client that the deletion of a node has fired.
func (h herd) wokenBy(n *held.Node) (woken []*held.Watch) {
	for _, path := range []wire.Path{n.Path, n.Dir()} {
		for _, w := range h.watches[path] {
			waited := w.Fired != nil && w.Set.Return < n.Deleted && n.Deleted < w.Fired.Seq
			if !waited || w.Set.Client == n.Client || path != n.Path && !w.Children {
				continue
			}
			if !slices.ContainsFunc(woken, func(o *held.Watch) bool { return o.Set.Client == w.Set.Client }) {
				woken = append(woken, w)
			}
		}
	}
	return woken
}

// waitsAgain reports whether a woken client has set another watch, and got no turn before that fired and the next hold ended.
// Readers that all get the lock were not woken in vain, however slow one of them is.
func (h herd) waitsAgain(w *held.Watch, next *held.Hold) bool {
	client := w.Set.Client
	again := held.First(h.index.Watches(), func(o *held.Watch) bool {
		nearby := o.Set.Path == w.Set.Path || !w.Children && o.Set.Path.Parent() == w.Set.Path.Parent()
		return o.Set.Client == client && o.Set.Call > w.Fired.Seq && nearby
	})
	if again == nil {
		return false
	}
	turn := held.First(h.index.Holds(), func(g *held.Hold) bool { return g.Client == client && g.Name == next.Name && g.Until > w.Fired.Seq })
	return turn == nil || turn.From > next.Until && again.Fired != nil && again.Fired.Seq < turn.From
}

// contends reports whether a watcher wants what was released: it has a node in that queue, or tries to create that very node.
func (h herd) contends(w *held.Watch, released *held.Node) bool {
	client := w.Set.Client
	if held.IsSequential(released.Path) {
		return slices.ContainsFunc(h.index.Nodes(), func(n *held.Node) bool {
			return n.Client == client && n.Dir() == released.Dir() && n.Created < released.Deleted && released.Deleted < n.Deleted
		})
	}
	return slices.ContainsFunc(h.index.Ops, func(op history.Op) bool {
		return op.Client == client && op.Path == released.Path && op.Code == wire.NodeExists
	})
}

// hasView reports whether a watcher has declared that it follows what it watches, and so needs each change.
func (h herd) hasView(w *held.Watch) bool {
	return slices.ContainsFunc(h.index.Facts, func(f history.Fact) bool {
		isView := f.Kind == history.DeclaredData || f.Kind == history.DeclaredChildren
		return isView && f.Client == w.Set.Client && f.Path == w.Set.Path
	})
}
