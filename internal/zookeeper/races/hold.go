package races

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/sim/fault"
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
	outwaits            bool // see outwait
}

func (h *hold) endsQuietly() bool { return h.entry.Clause.Kind == fault.QuietEnd }

func (g *Gate) begin(e *fault.Entry, r *request) {
	c := r.conn.client
	h := &hold{request: r, entry: e, began: g.kernel.Now(), race: &recorded.Race{Held: r.record(g.log)}}
	if c.last != nil {
		h.race.Previous = c.last.record(g.log)
	}
	if caveats.IsNumbered(e.Clause.Request) { // for shrinking: removing other faults can change the numbers
		e.Clause.Request = r.class.Name
	}
	e.Fired = 1
	r.conn.hold, g.holds = h, append(g.holds, h)
	g.record(history.FaultOn, h, &history.Hosts{Clients: []int{c.number}, Race: h.race})
	g.schedule(h, time.Duration(e.Clause.For))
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

// overtake sees what a rival has done during a hold. A conflict with the held request ends the wait. A conflict with an earlier
// read does not, but it describes the race if there is no other: the client checks one node, and then acts on another.
func (g *Gate) overtake(h *hold, did footprint, rival recorded.Request) {
	blame := func(a access) {
		rival.Op, rival.Path = a.op.String(), string(a.node)
		h.race.Rival, h.entry.Mattered = rival, 1
	}
	if read := h.conn.client.outdatedRead(did); read != nil && h.outdated == nil {
		h.outdated, h.race.Previous = read, read.record(g.log)
		if a, _ := did.conflict(read.touches); !h.overtaken {
			blame(a)
		}
	}
	a, found := did.conflict(h.touches)
	if found {
		h.lastConflict = g.kernel.Now()
	}
	if found && !h.overtaken {
		h.overtaken = true
		blame(a)
		g.schedule(h, commitSpread)
	}
}

func (g *Gate) schedule(h *hold, after time.Duration) {
	if g.actor == nil {
		actor := g.kernel.Register("holds", g)
		g.actor = &actor
	}
	h.due = g.kernel.Now().Add(after)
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
	case g.mayOutwait(h):
		g.outwait(h)
	case g.worthStopping(h):
		g.stopRivals(h)
	default:
		g.futile[h.entry] = append(g.futile[h.entry], h.class)
		h.conn.release()
	}
}

// Describe implements kernel.Describer.
func (g *Gate) Describe(int32, uint64) string { return "a held request may be due" }
