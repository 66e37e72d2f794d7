package checkers

import (
	"cmp"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// expiryGrace is how much longer than its timeout a session may live on: syncLimit if its server was lost,
// a tick that it is rounded up to, what was on its way, and the transaction that ends it.
const expiryGrace = 3 * time.Second

// judgeSilence checks that a session ends once its client has been silent for its timeout, and some more. Faults and changes
// of the leader give it more time, so the time counts from the last fault unless there was none meanwhile.
func (c *court) judgeSilence(closed map[wire.SessionID]*txn) {
	since, last := c.calm()
	if since == 0 {
		return
	}
	longest := int32(0)
	for _, d := range c.dialogues {
		longest = max(longest, c.grant(d))
	}
	heard := c.lastHeard()
	for _, t := range c.txns {
		s := t.fact.Session
		if t.fact.Op != wire.OpCreateSession || t.fact.Code != wire.OK {
			continue
		}
		c.Examined(1)
		end, seq := last, Endless
		if closed[s] != nil {
			end, seq = closed[s].fact.At, closed[s].fact.Seq
		}
		limit := time.Duration(cmp.Or(c.timeoutsAt(s, seq).most, longest))*time.Millisecond + expiryGrace
		from := max(heard[s], t.fact.At)
		if end > from.Add(limit) && !c.undisturbed(from.Add(-limit), from.Add(limit)) {
			from = max(from, since)
		}
		if end > from.Add(limit) {
			c.Find(sessionEnds, "lives on", outcome.Bug, []uint64{t.fact.Seq}, "session %s, opened by transaction %s, was last active at %s but is still open at %s", s, t.zxid, from, end)
		}
	}
}

// calm returns from when on no fault and no change of leader gives sessions more time, and
// when the evidence ends. Without a leader at the end it returns 0: that is for liveness.
func (c *court) calm() (since, end clock.Instant) {
	healed, leader := lastHealed(c.evidence), 0
	if healed == nil {
		return 0, 0
	}
	for i := range c.evidence.Facts {
		f := &c.evidence.Facts[i]
		switch {
		case f.Kind == history.Established:
			since, leader = max(healed.At, f.At), f.Server
		case f.Server == leader && (f.Kind == history.Role || f.Kind == history.Stopped):
			since, leader = 0, 0
		}
		end = max(end, f.At)
	}
	for i := range c.evidence.Frames {
		end = max(end, c.evidence.Frames[i].At)
	}
	return since, end
}

// lastHeard is when the client of each session last sent anything, or the server that it was at last took a new part, if that is later.
// A leader that loses a learner cannot know what clients have told it, and lets their sessions begin anew. That takes no fault: a reconfig does it.
func (c *court) lastHeard() map[wire.SessionID]clock.Instant {
	type key struct{ client, conn int }
	sent := map[key]clock.Instant{}
	for i := range c.evidence.Frames {
		if f := &c.evidence.Frames[i]; f.Way == history.Sent {
			sent[key{f.Client, f.Conn}] = f.At
		}
	}
	// The leader takes a session to be at the server that answered its last handshake, or at one that did not answer a later one.
	heard, servers := map[wire.SessionID]clock.Instant{}, map[wire.SessionID][]int{}
	for _, t := range c.txns {
		if t.fact.Op == wire.OpCreateSession {
			servers[t.fact.Session] = []int{t.fact.Via}
		}
	}
	for _, d := range c.dialogues {
		if d.session != 0 {
			servers[d.session] = nil
		}
		if s := cmp.Or(d.session, d.again); s != 0 {
			heard[s], servers[s] = max(heard[s], sent[key{d.client, d.number}]), append(servers[s], d.server)
		}
	}
	changed := c.lastChanged()
	for s, all := range servers { //tidy:order-free each session has an instant of its own
		for _, server := range all {
			heard[s] = max(heard[s], changed[server])
		}
	}
	return heard
}

// lastChanged is when each server last took a new part.
func (c *court) lastChanged() map[int]clock.Instant {
	changed := map[int]clock.Instant{}
	for i := range c.evidence.Facts {
		if f := &c.evidence.Facts[i]; f.Kind == history.Role {
			changed[f.Server] = f.At
		}
	}
	return changed
}
