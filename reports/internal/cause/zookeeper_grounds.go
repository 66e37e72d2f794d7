package cause

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// This file adds the requests on which a process has based a wrong step, and those with which it went on after a fault.

// addGrounds adds what the last event of the evidence rests on, if that is a failure or a declaration.
func (c *chooser) addGrounds(anchors []moment) {
	if c.Stalled || len(anchors) == 0 {
		return
	}
	switch end := anchors[0]; {
	case end.Fact != nil && end.Fact.Guest != nil && end.Fact.Guest.Failure != nil:
		c.addWritersOfReads(end)
	case end.Fact != nil || end.Op.Kind == history.Acquire:
		for _, m := range slices.Backward(c.ownTrail(end)) {
			if m.Op != nil && !isSetWatches(m.Op) && end.at.Sub(m.at) <= maxReaction {
				c.add(m.Event, 1).Needed = true
				return
			}
		}
	}
}

// addWritersOfReads adds those of the last reads before a failure that saw what another process had written since the first fault,
// each with that write.
func (c *chooser) addWritersOfReads(end moment) {
	const latest = 3
	trail := slices.DeleteFunc(slices.Clone(c.trailBefore(end)), func(m moment) bool { return m.Op == nil || !isRead(m.Op) })
	var shown []*history.Op
	for _, m := range trail[max(0, len(trail)-latest):] {
		write := c.lastWriteSeenBy(m.Op)
		if write != nil && write.Client != end.process && !slices.Contains(shown, write) && end.at.Sub(m.at) <= held.Reaction {
			shown = append(shown, write)
			c.add(m.Event, 1).Needed = true
			c.add(Event{Op: write}, 1).Needed = true
		}
	}
}

// lastWriteSeenBy returns the request that last changed the result of a read, or nil if none has since the first fault.
func (c *chooser) lastWriteSeenBy(read *history.Op) *history.Op {
	for _, x := range slices.Backward(c.tree.changes) {
		if x.Seq > c.index.FirstFault() && x.Zxid <= read.Zxid && wouldSee(read, x.Fact) {
			return c.tree.requestOf(x.in)
		}
	}
	return nil
}

// addComebacks adds the first write of each process after it was last killed or had lost its session, and the read before that.
// The story has the steps of its chief processes already, and with many faults most comebacks have no bearing.
func (c *chooser) addComebacks() {
	if len(c.index.Faults()) > fewFaults {
		return
	}
	for _, p := range c.index.Processes {
		first := c.comeback(p.Client)
		write := slices.IndexFunc(first, isChange)
		if write < 0 || c.rankOf(p.Client) == 0 {
			continue
		}
		c.add(Event{Op: first[write]}, 1).Needed = true
		if read := held.Last(first[:write], isRead); read != nil {
			c.add(Event{Op: read}, 1).Needed = true
		}
	}
}

// comeback returns the first requests of the session with which a process has replaced one that a fault took from it.
func (c *chooser) comeback(process int) []*history.Op {
	const most = 6
	sessions := slices.DeleteFunc(slices.Clone(c.index.Sessions(process)), func(s *held.Session) bool { return s.Opened() == 0 || s.Opened() > c.Until })
	if len(sessions) < 2 {
		return nil
	}
	old, next := sessions[len(sessions)-2], sessions[len(sessions)-1]
	isLost := c.index.Died.Between(process, old.Opened(), next.Opened()) || c.hasExpired(old)
	if !isLost || next.Opened() < c.index.FirstFault() {
		return nil
	}
	first := slices.DeleteFunc(slices.Clone(c.sent[process]), func(op *history.Op) bool { return op.Session != next.ID || op.Path == "" })
	return first[:min(len(first), most)]
}

func isChange(op *history.Op) bool { return op.Status == history.OK && !held.IsRead(op) }
