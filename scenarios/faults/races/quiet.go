package races

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

const (
	// pollStep is longer than a write takes to reach all servers.
	pollStep = 50 * time.Millisecond
	// mostSilences bounds the wait for rivals that do not stop, in multiples of the clause's time.
	mostSilences = 3
	// reaction is how soon a client that has noticed a change reads again. What it sends much later is its clean-up.
	reaction = 5 * time.Second
)

// quietEnd is a hold from the instant at which the rivals are told to stop.
type quietEnd struct {
	gate   *Gate
	hold   *hold
	rivals []*client

	began, heard clock.Instant // heard is when a rival last did something
	released     clock.Instant // 0 while the request is held
}

// Stopping reports whether a quiet end is waiting for the rivals to stop, or for their writes to cease.
func (g *Gate) Stopping() bool {
	if g.chase != nil {
		return !g.chase.isOver(g.kernel.Now())
	}
	if g.quiet != nil {
		return g.quiet.released == 0
	}
	return g.leadsIn() || slices.ContainsFunc(g.holds, func(h *hold) bool { return h.outwaits })
}

// Quiet reports whether a quiet end is complete.
func (g *Gate) Quiet() bool { return g.quiet != nil && g.quiet.released != 0 }

func (g *Gate) rivalsOf(h *hold) []*client {
	return slices.DeleteFunc(slices.Clone(g.clients), func(c *client) bool { return c == h.conn.client })
}

// worthStopping reports whether the client can miss a change: one that has happened, or the departure of a rival, such as a leader
// that never resigns. A run that has failed already goes on, so that what follows from that failure is not in doubt.
func (g *Gate) worthStopping(h *hold) bool {
	departs := func(c *client) bool { return c.departure().conflicts(h.touches) }
	return (h.overtaken || h.outdated != nil || slices.ContainsFunc(g.rivalsOf(h), departs)) && !hasFailed(g.log)
}

// awaitsMore reports whether a quiet end should use the rest of its time to wait for a rival's write.
func (g *Gate) awaitsMore(h *hold) bool {
	switch {
	case !h.conn.bounded() || g.kernel.Now() >= h.patience:
		return false
	case h.leadsIn || g.chases(h):
		return true
	case h.overtaken:
		return false
	}
	mayChase := h.unwatched != nil && g.world.NeedsRivals()
	return mayChase || !g.worthStopping(h)
}

// giveUp releases a request that has met no rival. Its fault then waits for another class, unless a lead-in is still to be tried.
func (g *Gate) giveUp(h *hold) {
	if !g.tryLeadIn(h) {
		g.futile[h.entry] = append(g.futile[h.entry], h.class)
	}
	h.conn.release()
}

func hasFailed(log *history.Log) bool {
	failure := func(f history.Fact) bool { return f.Kind == history.TestFailed || f.Kind == history.ProcessFailed }
	objection := func(op history.Op) bool { return op.Kind == history.Observation && op.Text != "" }
	return slices.ContainsFunc(log.Facts, failure) || slices.ContainsFunc(log.Ops, objection)
}

func (g *Gate) stopRivals(h *hold) {
	now := g.kernel.Now()
	g.chase, g.quiet = nil, &quietEnd{gate: g, hold: h, rivals: g.rivalsOf(h), began: now, heard: now}
	stopped := &history.Hosts{Race: h.race}
	for _, c := range g.quiet.rivals[1:] {
		if c.Server == 0 {
			stopped.Clients = append(stopped.Clients, c.number)
		}
	}
	g.log.Fact(history.Fact{Kind: factkind.RivalsStopped, At: now, Client: h.conn.client.number, Hosts: stopped})
	for _, other := range slices.Clone(g.holds) {
		if other != h {
			other.conn.release()
		}
	}
	for _, c := range g.quiet.rivals {
		g.world.Stop(c.number)
	}
	g.schedule(h, pollStep)
}

// poll releases the request once the rivals have exited, or are silent: they may be waiting for the held client.
func (q *quietEnd) poll() {
	now, limit := q.gate.kernel.Now(), max(pollStep, time.Duration(q.hold.entry.Clause.For))
	silence := pollStep
	for _, c := range q.rivals {
		if q.gate.world.Alive(c.number) {
			silence = limit
		} else if len(c.ephemerals) > 0 {
			q.expire(c)
		}
	}
	if now.Sub(q.heard) >= silence || now.Sub(q.began) >= mostSilences*limit || now >= q.hold.limit {
		q.hold.conn.release()
		return
	}
	q.gate.schedule(q.hold, pollStep)
}

// expire ends the session that a rival has left open. Its timeout would wake the held client later.
func (q *quietEnd) expire(c *client) {
	q.gate.world.Expire(c.number)
	q.gate.overtake(q.hold, c.departure(), recorded.Request{Client: c.number})
	c.ephemerals, q.heard = nil, q.gate.kernel.Now()
}

func (q *quietEnd) finish() {
	h := q.hold
	q.released = q.gate.kernel.Now()
	h.race.Missed = h.missesChange()
}

// written sees each request from the beginning of the quiet end.
func (q *quietEnd) written(r *request) {
	h, now := q.hold, q.gate.kernel.Now()
	switch {
	case r.Op == wire.OpPing:
	case r.conn.client != h.conn.client:
		q.heard = now
	case h.race.Missed && now.Sub(q.released) <= reaction:
		h.race.Missed = !r.footprint().overlaps(h.outdated.touches)
	}
}
