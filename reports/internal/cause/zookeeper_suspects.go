package cause

import (
	"cmp"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// This file finds the writes after which a fault left something for the program to repair. They can be long ago, and on nodes
// that the evidence does not name.

// maxInterruption is how soon after a write its session must expire to have cut off the next write.
const maxInterruption = 100 * time.Millisecond

func (c *chooser) onset() (_ change, found bool) {
	for _, x := range c.tree.changes {
		if c.Onset != nil && x.Seq == c.Onset.Position {
			return x, true
		}
	}
	return change{}, false
}

// addOnset adds the write with which a condition stopped holding. If the programs went on from a wrong value, it also adds what
// that write was based on, and its goroutine's next requests, which may have been meant to complete it.
func (c *chooser) addOnset() {
	x, found := c.onset()
	if !found {
		return
	}
	c.addChange(x, 1)
	op := c.tree.requestOf(x.in)
	if op == nil || c.Stalled {
		return
	}
	c.involve(op.Client, 0)
	c.follow(c.leadTo(Broke, op))
	c.addTrail(moment{Event{Op: op}, op.Client, op.Call, op.CallAt}, 1)
	trail := c.trails[op.Client]
	if at := slices.IndexFunc(trail, func(m moment) bool { return m.Op == op }); at >= 0 {
		c.addWithNext(trail[at:], 0)
	}
}

// unrepairedWrites returns those of a process whose effect still stands, and that got no reply or were the last of their session.
func (c *chooser) unrepairedWrites(process int) (all []Lead) {
	overwritten := map[wire.Path]bool{}
	for _, x := range slices.Backward(c.tree.changes) {
		op, stands := c.tree.requestOf(x.in), !overwritten[x.Path]
		overwritten[x.Path] = true
		if op == nil || op.Client != process || c.tree.createsDirectory(op) {
			continue
		}
		s := c.index.Session(x.in.Session)
		switch unanswered := stands && op.Status == history.Unknown; {
		case unanswered && (c.tree.near(x.Path) || slices.ContainsFunc(c.index.Nodes(), x.creates) || c.conflictsWithItself(op, x)):
			all = append(all, c.leadTo(Unacknowledged, op))
		case c.hasExpired(s) && s.Expired.At.Sub(x.At) <= maxInterruption && slices.Contains(c.tree.nodes, x.Path):
			l := c.leadTo(Interrupted, op)
			l.Session = s
			all = append(all, l)
		}
	}
	return all
}

// droppedWrite returns the last request without a reply that was to create a persistent node, which has never come to exist.
func (c *chooser) droppedWrite() *history.Op {
	isMissing := func(p recorded.Part) bool {
		exists := slices.ContainsFunc(c.tree.changes, func(x change) bool { return strings.HasPrefix(string(x.Path), p.Path) })
		return strings.HasPrefix(p.Name, wire.OpCreate.String()) && !p.Ephemeral && !exists && c.tree.near(parent(wire.Path(p.Path)))
	}
	for i := range slices.Backward(c.index.Ops) {
		op := &c.index.Ops[i]
		if op.Status == history.Unknown && op.Client != 0 && op.Call <= c.Until && slices.ContainsFunc(c.partsOf(op), isMissing) {
			return op
		}
	}
	return nil
}

// conflictsWithItself reports whether a process has repeated the write that set a node, which failed because of the first.
func (c *chooser) conflictsWithItself(write *history.Op, x change) bool {
	return x.Guest.Event == wire.NodeDataChanged && slices.ContainsFunc(c.sent[write.Client], func(op *history.Op) bool {
		return op.Call > write.Call && op.Name == write.Name && c.hasFailed(op) && slices.Equal(c.pathsOf(op), c.pathsOf(write))
	})
}

func (c *chooser) hasExpired(s *held.Session) bool {
	return s.Expired != nil && s.Expired.Seq <= c.Until
}

func (x change) creates(n *held.Node) bool { return n.Path == x.Path && n.Born == int64(x.Zxid) }

// lostNodes returns the ephemeral nodes that a process has lost or given up in a fault, and has not replaced.
func (c *chooser) lostNodes(process int) (all []Lead) {
	onset, _ := c.onset()
	for i, n := range slices.Backward(c.index.Nodes()) {
		if n.Client != process || n.Deleted > c.Until || c.isReplaced(n, c.index.Nodes()[i+1:], onset) {
			continue
		}
		var l Lead
		s, last := c.index.Session(n.Session), c.lastRequestOn(n)
		switch {
		case last == nil:
			continue
		case n.Removal == held.WithSession && c.hasExpired(s):
			l = c.leadTo(NodeLost, last)
			l.Session = s
		case n.Removal == held.ByRequest && last.Name == wire.OpDelete.String() && c.runsOn(last) && c.livedThroughFault(n):
			l = c.leadTo(Withdrawn, last)
		default:
			continue
		}
		l.Node = string(n.Path)
		all = append(all, l)
	}
	return all
}

// lastRequestOn returns the request that created a node. If its owner has since deleted it, or found it from another session, it
// returns that request.
func (c *chooser) lastRequestOn(n *held.Node) *history.Op {
	later := c.findOf(n)
	if n.Removal == held.ByRequest {
		deletes := func(op *history.Op) bool { return op.Path == n.Path && op.Call > n.Created && held.IsDelete(op) }
		later = cmp.Or(held.Last(c.sent[n.Client], deletes), later)
	}
	if i := slices.IndexFunc(c.tree.changes, func(x change) bool { return x.creates(n) }); later == nil && i >= 0 {
		return c.tree.requestOf(c.tree.changes[i].in)
	}
	return later
}

// livedThroughFault reports whether a fault began while a node existed, and not long before its end.
func (c *chooser) livedThroughFault(n *held.Node) bool {
	return slices.ContainsFunc(c.index.Faults(), func(f held.Fault) bool {
		return n.Created < f.On.Seq && f.On.Seq < n.Deleted && c.index.TimeOf(n.Deleted).Sub(f.End()) <= maxPause
	})
}

// isReplaced accepts a sibling with the same owner, since a sequential node never gets its name again. A claim of an item needs
// no replacement. The later nodes are searched first, because a busy lock has its answer among the next few.
func (c *chooser) isReplaced(n *held.Node, later []*held.Node, onset change) bool {
	if onset.Fact != nil && onset.Path == n.Path && int64(onset.Zxid) == n.Ended { // the condition needs this very node
		return c.index.RecreatedBefore(n, c.Until)
	}
	hasSuccessor := slices.ContainsFunc(later, func(o *held.Node) bool {
		alike := o.Path == n.Path || o.Client == n.Client && o.Dir() == n.Dir() && (o.Session != n.Session || n.Removal == held.ByRequest)
		return alike && o.Born > n.Born && o.Created <= c.Until
	})
	return hasSuccessor || slices.ContainsFunc(c.tree.changes, func(x change) bool {
		return x.Path != n.Path && path.Base(string(x.Path)) == path.Base(string(n.Path)) && int64(x.Zxid) >= n.Ended
	})
}

// isRefused reports whether a request failed with another error than those that every program expects.
func isRefused(op *history.Op) bool {
	return op.Status == history.Fail && !slices.Contains([]wire.Code{wire.NoNode, wire.NodeExists, wire.NoWatcher}, op.Code)
}
