package cause

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// maxInterruption is how soon after a write its session must expire to have cut off the next write.
const maxInterruption = 100 * time.Millisecond

// addSuspects adds the writes after which a fault left something for the program to repair. In a stall they can be
// long ago, and on nodes that the evidence does not name.
func (c *chooser) addSuspects(process int) {
	rank := c.involved[process]
	for _, op := range []*history.Op{c.unacknowledgedWrite(process), c.unrepeatedCreate(process)} {
		if op != nil {
			c.suspect(op, rank)
			c.unrepaired = append(c.unrepaired, op)
		}
	}
	if op := c.interruptedWrite(process); op != nil {
		c.suspect(op, rank)
	}
}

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
	c.suspect(op, 0)
	c.addTrail(moment{Event{Op: op}, op.Client, op.Call, op.CallAt}, 1)
	trail := c.trails[op.Client]
	if at := slices.IndexFunc(trail, func(m moment) bool { return m.Op == op }); at >= 0 {
		c.addWithNext(trail[at:], 0)
	}
}

// unacknowledgedWrite returns the last write of a process that took effect without a reply, and whose effect still
// stands on a node of the violation or on an ephemeral one.
func (c *chooser) unacknowledgedWrite(process int) *history.Op {
	overwritten := map[wire.Path]bool{}
	for _, x := range slices.Backward(c.tree.changes) {
		op, stands := c.tree.requestOf(x.in), !overwritten[x.Path]
		overwritten[x.Path] = true
		if !stands || op == nil || op.Client != process || op.Status != history.Unknown || c.tree.createsDirectory(op) {
			continue
		}
		if c.tree.near(x.Path) || slices.ContainsFunc(c.index.Nodes(), x.creates) {
			return op
		}
	}
	return nil
}

func (x change) creates(n *held.Node) bool { return n.Path == x.Path && n.Born == int64(x.Zxid) }

// expiredNodes returns the ephemeral nodes that the expiry of a session has deleted before the violation.
func (c *chooser) expiredNodes(s *held.Session) (all []*held.Node) {
	for _, n := range c.index.Nodes() {
		if s.Expired != nil && n.Session == s.ID && n.Removal == held.WithSession && n.Deleted <= c.Until {
			all = append(all, n)
		}
	}
	return all
}

// unrepeatedCreate returns the request that created a node which a process lost in an expiry, if none has replaced it.
func (c *chooser) unrepeatedCreate(process int) *history.Op {
	for _, s := range slices.Backward(c.index.Sessions(process)) {
		for _, n := range c.expiredNodes(s) {
			i := slices.IndexFunc(c.tree.changes, func(x change) bool { return x.creates(n) })
			if i >= 0 && !c.isReplaced(n) {
				return c.tree.requestOf(c.tree.changes[i].in)
			}
		}
	}
	return nil
}

// isReplaced accepts a sibling with the same owner, since a sequential node never gets its name again.
func (c *chooser) isReplaced(n *held.Node) bool {
	return slices.ContainsFunc(c.index.Nodes(), func(o *held.Node) bool {
		alike := o.Path == n.Path || o.Client == n.Client && o.Dir() == n.Dir()
		return alike && o.Session != n.Session && o.Born > n.Born && o.Created <= c.Until
	})
}

// interruptedWrite returns the last write to a node of the violation that a process made just before its session expired.
func (c *chooser) interruptedWrite(process int) *history.Op {
	for _, x := range slices.Backward(c.tree.changes) {
		expiry := c.index.Session(x.in.Session).Expired
		if x.in.Author != process || expiry == nil || expiry.Seq > c.Until {
			continue
		}
		if expiry.At.Sub(x.At) <= maxInterruption && slices.Contains(c.tree.nodes, x.Path) {
			return c.tree.requestOf(x.in)
		}
	}
	return nil
}

// isChiefSuspect reports whether a process of the best rank has a suspect write.
func (c *chooser) isChiefSuspect(process int) bool {
	return c.involved[process] == 0 && slices.ContainsFunc(c.steps, func(s Step) bool { return s.Suspect && s.Op != nil && s.Op.Client == process })
}

// demoteBystanders lowers the rank of the other processes, if there is a chief suspect.
func (c *chooser) demoteBystanders(processes []int) {
	if !slices.ContainsFunc(processes, c.isChiefSuspect) {
		return
	}
	for _, p := range processes {
		if !c.isChiefSuspect(p) {
			c.involved[p] = max(c.involved[p], 2)
		}
	}
}
