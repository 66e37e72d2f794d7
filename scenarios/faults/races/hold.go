package races

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// commitSpread is about how much later than the writer's server the others apply a write. A longer wait would often let the
// rival's next write pass too.
const commitSpread = 3 * time.Millisecond

// hold is a request that waits.
type hold struct {
	*request
	entry     *fault.Entry
	race      *recorded.Race // in the history, where it is completed
	due       clock.Instant  // when Fire looks at it again
	overtaken bool           // by a request that conflicts with it
	outdated  *request       // an earlier read of its client that a rival has made stale meanwhile

	began, lastConflict clock.Instant
	patience            clock.Instant // until when it waits for a rival
	limit               clock.Instant // it is released by then, whatever it waits for
	outwaits            bool          // see outwait
	leadsIn             bool          // see leadIn
}

func (h *hold) endsQuietly() bool { return h.entry.Clause.Kind == fault.QuietEnd }

func (g *Gate) begin(e *fault.Entry, r *request) *hold {
	c, now := r.conn.client, g.kernel.Now()
	h := &hold{request: r, entry: e, began: now, limit: r.conn.latestRelease(), race: &recorded.Race{Held: r.record(g.log)}}
	h.patience = min(now.Add(time.Duration(e.Clause.For)), h.limit)
	if c.last != nil {
		h.race.Previous = c.last.record(g.log)
	}
	if caveats.IsNumbered(e.Clause.Request) { // for shrinking: removing other faults can change the numbers
		e.Clause.Request = selectorByName(e.Clause, r.class)
	}
	e.Fired = 1
	r.conn.hold, g.holds = h, append(g.holds, h)
	g.record(history.FaultOn, h, &history.Hosts{Clients: []int{c.number}, Race: h.race})
	g.schedule(h, h.firstWait())
	return h
}

// firstWait is the time after which the gate looks at a hold that no rival has overtaken.
func (h *hold) firstWait() time.Duration {
	wait := h.patience.Sub(h.began)
	switch {
	case h.entry.Clause.UntilIdle:
		return min(wait, time.Duration(h.entry.Clause.For)/3)
	case h.endsQuietly() && h.conn.bounded(): // the rivals need the other half to stop
		return min(wait, h.limit.Sub(h.began)/2)
	}
	return wait
}

func (g *Gate) finish(h *hold) {
	g.holds = slices.DeleteFunc(g.holds, func(other *hold) bool { return other == h })
	g.record(history.FaultOff, h, nil)
	if g.quiet != nil && g.quiet.hold == h {
		g.quiet.finish()
	}
}

func (g *Gate) record(kind history.FactKind, h *hold, hosts *history.Hosts) {
	g.log.Fact(history.Fact{Kind: kind, At: g.kernel.Now(), Fault: h.entry.Clause.Record(), Hosts: hosts, Note: h.entry.Clause.String()})
}

// overtake sees what a rival has done during a hold.
func (g *Gate) overtake(h *hold, did footprint, rival recorded.Request) {
	already := h.overtaken
	if h.isUnguarded() {
		h.seeStaleRead(g.log, did, rival)
	} else {
		h.seeConflict(g.log, did, rival)
	}
	if did.conflicts(h.touches) {
		h.lastConflict = g.kernel.Now()
	}
	switch idle := h.entry.Clause.UntilIdle; {
	case idle && did.changes():
		g.schedule(h, min(h.firstWait(), h.patience.Sub(g.kernel.Now())))
	case !idle && h.overtaken && !already:
		g.schedule(h, commitSpread)
	}
}

// seeConflict takes a conflict with the held request for the race. A conflict with an earlier read does not end the wait, but it
// describes the race if there is no other: the client checks one node, and then acts on another.
func (h *hold) seeConflict(log *history.Log, did footprint, rival recorded.Request) {
	if read := h.conn.client.outdatedRead(did); read != nil && h.outdated == nil {
		h.outdated, h.race.Previous = read, read.record(log)
		if a, _ := did.conflict(read.touches); !h.overtaken {
			h.blame(rival, a)
		}
	}
	if a, found := did.conflict(h.touches); found && !h.overtaken {
		h.overtaken = true
		h.blame(rival, a)
	}
}

func (h *hold) blame(rival recorded.Request, a access) {
	rival.Op, rival.Path = a.op.String(), string(a.node)
	h.race.Rival, h.entry.Mattered = rival, 1
}

// missesChange reports whether the held request sets its watch after a change to what its client has read.
func (h *hold) missesChange() bool { return h.setsWatch() && h.overtaken && h.outdated != nil }

func (g *Gate) schedule(h *hold, after time.Duration) {
	if g.actor == nil {
		actor := g.kernel.Register("holds", g)
		g.actor = &actor
	}
	h.due = min(g.kernel.Now().Add(after), h.limit)
	g.kernel.At(h.due, *g.actor, 0, 0)
}

// Fire implements kernel.Handler. Each hold has its own event, so it handles one.
func (g *Gate) Fire(int32, uint64) {
	i := slices.IndexFunc(g.holds, func(h *hold) bool { return h.due <= g.kernel.Now() })
	if i < 0 {
		return
	}
	switch h := g.holds[i]; {
	case !h.endsQuietly():
		h.conn.release()
	case g.quiet != nil:
		g.quiet.poll()
	case g.awaitsMore(h):
		g.schedule(h, h.patience.Sub(g.kernel.Now()))
	case h.leadsIn:
		h.conn.release()
	case g.chases(h):
		g.pursue(h)
	case g.mayOutwait(h):
		g.outwait(h)
	case g.worthStopping(h):
		g.stopRivals(h)
	default:
		g.giveUp(h)
	}
}

// Describe implements kernel.Describer.
func (g *Gate) Describe(int32, uint64) string { return "a held request may be due" }
