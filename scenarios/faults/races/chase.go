package races

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// longestLoad is how long a quiet end follows a load. Then it stops the rivals after all.
const longestLoad = 30 * time.Second

// chase is a quiet end that keeps the rivals, because a condition or a deadline may need any process. The load of such a test
// usually ends by itself, and a client that misses its last write is never woken. No request can wait for that long, so each
// late watch of one class is held for as long as it can be, until the writes have ceased.
type chase struct {
	entry   *fault.Entry
	class   *caveats.Class
	watched footprint

	began, changed clock.Instant
	silence        time.Duration // after which the load is over
	// skips lets one watch pass. Missed writes alternate with those that wake the client, so this decides which kind the last one is.
	skips bool
}

// takes reports whether a request is to be held.
func (c *chase) takes(r *request) bool {
	if r.unwatched == nil || r.class.Name != c.class.Name {
		return false
	}
	if c.skips {
		c.skips = false
		r.conn.client.leadIn.renew()
		return false
	}
	return true
}

func (c *chase) see(r *request, now clock.Instant) {
	if r.touches.conflicts(c.watched) {
		c.changed = now
	}
}

func (c *chase) isOver(now clock.Instant) bool {
	return now.Sub(min(c.changed, c.began.Add(longestLoad))) >= c.silence
}

// chases reports whether a hold belongs to a chase, or begins one.
func (g *Gate) chases(h *hold) bool {
	if g.chase != nil {
		return g.kernel.Now().Sub(g.chase.began) < longestLoad
	}
	return h.conn.bounded() && h.missesChange() && g.world.NeedsRivals()
}

// forestallsChase reports whether a quiet end at a request could only stop the rivals, in a run that has better use for them.
func (g *Gate) forestallsChase(r *request) bool {
	return r.conn.bounded() && !r.setsWatch() && g.lateWatches && g.world.NeedsRivals()
}

// pursue releases a request of a chase.
func (g *Gate) pursue(h *hold) {
	if g.chase == nil {
		now, limit := g.kernel.Now(), time.Duration(h.entry.Clause.For)
		g.chase = &chase{entry: h.entry, class: h.class, watched: h.touches, began: now, changed: now}
		g.chase.silence = 2 * limit                 // a round may have a lead-in too
		g.chase.skips = limit.Milliseconds()%2 == 1 // the limit is drawn, and shrinking keeps it
	}
	if !g.chase.skips {
		h.conn.client.leadIn.renew()
	}
	h.conn.release()
}

// leadIn delays the read before a late watch. A client reads just after a write has woken it. If writes are further apart than
// a request can wait, the next one falls between the read and the watch only if both are late.
type leadIn struct {
	entry *fault.Entry
	read  *caveats.Class
	due   bool          // at the client's next read of that class
	until clock.Instant // the run waits so long for the first try
}

func (l *leadIn) takes(r *request) bool { return l != nil && l.due && r.class.Name == l.read.Name }

func (l *leadIn) renew() {
	if l != nil {
		l.due = true
	}
}

// leadsIn reports whether a second try is under way.
func (g *Gate) leadsIn() bool {
	return !g.ended && slices.ContainsFunc(g.clients, func(c *client) bool { return c.leadIn != nil && g.kernel.Now() < c.leadIn.until })
}

// tryLeadIn gives the class of a late watch that has met no rival a second try, and reports whether it did.
func (g *Gate) tryLeadIn(h *hold) bool {
	c := h.conn.client
	c.leadIn = nil
	if !h.conn.bounded() || h.unwatched == nil || slices.Contains(g.shifted, h.class) {
		return false
	}
	g.shifted = append(g.shifted, h.class)
	c.leadIn = &leadIn{entry: h.entry, read: h.unwatched.class, due: true}
	c.leadIn.until = g.kernel.Now().Add(2 * time.Duration(h.entry.Clause.For))
	return true
}
