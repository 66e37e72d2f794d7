package recipes

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// checkLosses checks the Lost signal of each grant whose token names an ephemeral node.
func (c *calls) checkLosses() {
	nodes, granted := map[int64]*checkers.Ephemeral{}, map[int64]bool{}
	for _, n := range c.e.Ephemerals() {
		nodes[int64(n.Zxid)] = n
	}
	for _, h := range c.e.Holds() {
		n := nodes[h.Acquire.Token]
		if n == nil || granted[h.Acquire.Token] { // a downgraded lock keeps its token and has another node
			continue
		}
		granted[h.Acquire.Token] = true
		c.Examined(1)
		c.checkNotified(h, n)
		i, found := slices.BinarySearchFunc(c.e.Ops, h.Until, func(op history.Op, at uint64) int { return cmp.Compare(op.Call, at) })
		if found && c.e.Ops[i].Kind == history.Lost {
			c.checkLossIsReal(h, &c.e.Ops[i])
		}
	}
}

// checkNotified checks that a holder does not go on after its session is in doubt or its node is gone.
func (c *calls) checkNotified(h *checkers.Hold, n *checkers.Ephemeral) {
	a, end := h.Acquire, min(when(c.e, h.Until), c.d.End)
	for _, doubt := range c.doubts {
		during := doubt.Client == a.Client && a.Return < doubt.Call && doubt.Session == n.Session
		if during && c.d.Mistimed(a.Client).LongestGap(doubt.CallAt, end).Length() > cleanup {
			c.Find(LostRule, "session in doubt", outcome.Bug, []uint64{a.Call, doubt.Call},
				"%s could no longer count on its session at %s, but was not notified until %s that it may have lost %s", checkers.ClientName(a.Client), doubt.CallAt, end, a.Name)
		}
	}
	if deleted := when(c.e, n.Deleted); deleted < end && c.delayed.LongestGap(max(deleted, a.ReturnAt), end).Length() > c.d.Call() {
		c.Find(LostRule, "node deleted", outcome.Bug, []uint64{a.Call, n.Deleted},
			"the node %s of %s was deleted at %s, but it was not notified until %s that it had lost %s", n.Path, checkers.ClientName(a.Client), deleted, end, a.Name)
	}
}

// checkLossIsReal checks that a notification has a cause.
func (c *calls) checkLossIsReal(h *checkers.Hold, lost *history.Op) {
	c.Threat(ToldLost, 1)
	a := h.Acquire
	if len(c.intrusions) > 0 && c.intrusions[0].Call < lost.Call || c.doubted(a.Client, a.CallAt, c.nextRun(lost)) || len(c.e.Lost(a.Client, 0, lost.Call)) > 0 {
		return
	}
	if c.doubted(a.Client, 0, a.CallAt) && c.unsteady.Touches(a.CallAt, lost.CallAt) {
		return // the call began while the session was in doubt already
	}
	c.Find(LostRule, "nothing was lost", outcome.Bug, []uint64{a.Call, lost.Call},
		"%s was notified at %s that it may have lost %s, although its node exists and its session is not in doubt", checkers.ClientName(a.Client), lost.CallAt, a.Name)
}

// nextRun returns by when the other tasks of a client have run that were woken together with the one that recorded an event.
func (c *calls) nextRun(event *history.Op) clock.Instant {
	for _, i := range c.d.Mistimed(event.Client) {
		if i.From <= event.CallAt && event.CallAt <= i.To {
			return i.To
		}
	}
	return event.CallAt
}

// checkWatches finds the watches that are still set at the end, although no task waits for them.
func (c *calls) checkWatches() {
	last := map[uint64]*history.Op{} // the latest event of each watch, by the call that set it
	for i := range c.e.Ops {
		if op := &c.e.Ops[i]; op.Kind == history.Event && op.Detail != nil && op.Detail.Watch != 0 {
			if before := last[op.Detail.Watch]; before == nil || before.Name != history.WatchRemoved {
				last[op.Detail.Watch] = op
			}
		}
	}
	for i := range c.e.Ops {
		op := &c.e.Ops[i]
		if op.Kind != history.Call || op.Status != history.OK || !slices.Contains([]string{"getw", "existsw", "childrenw", "addwatch"}, op.Name) {
			continue
		}
		c.Examined(1)
		since, event := op.ReturnAt, last[op.Call]
		if event != nil {
			since = event.ReturnAt
		}
		unused := event == nil || event.Name == history.Waiting && event.Failure() == history.GaveUp
		unused = unused && !c.unsteady.Touches(op.CallAt, since.Add(c.d.Call()))
		// A notice of a disconnection does not consume a watch, so the recipe must go on waiting while its session lasts.
		dropped := event != nil && event.Name == "watch session disconnected" && !c.doubted(op.Client, 0, clock.Never) && len(c.e.Lost(op.Client, 0, checkers.Endless)) == 0
		if (unused || dropped) && c.d.Death(op) == clock.Never && c.d.End.Sub(since) > c.d.Call() {
			c.Find(WatchLeftRule, op.Name, outcome.Bug, []uint64{op.Call},
				"%s set a watch on %s at %s, and since %s has neither waited for it nor removed it", checkers.ClientName(op.Client), op.Path, op.CallAt, since)
		}
	}
}
