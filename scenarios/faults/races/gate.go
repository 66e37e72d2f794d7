package races

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/wire"
)

// World is what a gate needs of a run. Clients count from 1, and 0 is the background writer.
type World interface {
	Ledger() fault.Ledger
	ArmedAt() clock.Instant
	Leader() int
	ClientDid(client int, event string)
	ServerDid(server int, event string)

	NeedsRivals() bool // stopping them would leave properties unjudged
	Stop(client int)   // tells it to stop
	Alive(client int) bool
	Expire(client int)
}

// Gate carries out the holds of one run.
type Gate struct {
	world   World
	kernel  *kernel.Kernel
	log     *history.Log
	actor   *kernel.Actor // nil until the first hold, so that the start of a run does not depend on its faults
	clients []*client
	// The requests of spared clients have classes of their own, so that they take no numbers.
	classes, sparedClasses caveats.Classes
	orders                 map[[2]*caveats.Class]int

	unguarded   []*caveats.Class // that have had an unguarded request, in that order
	lateWatches bool             // some client has set one

	holds   []*hold
	shifted []*caveats.Class                  // of watches that have had a lead-in
	chase   *chase                            // nil unless a quiet end follows a load
	futile  map[*fault.Entry][]*caveats.Class // by quiet end: the classes of its holds that met no rival
	quiet   *quietEnd                         // nil until the rivals are stopped
	ended   bool
}

// Needed reports whether a fault needs a gate.
func Needed(c fault.Clause) bool { return c.On == fault.OnRacing || c.On == fault.OnOutdated }

// NewGate returns the gate for some clients, of which the first is the background writer.
func NewGate(w World, k *kernel.Kernel, log *history.Log, clients []Traits) *Gate {
	g := &Gate{world: w, kernel: k, log: log, orders: map[[2]*caveats.Class]int{}, futile: map[*fault.Entry][]*caveats.Class{}}
	for number, traits := range clients {
		if traits.Server > 0 {
			number = history.ServerAsClient(traits.Server)
		}
		g.clients = append(g.clients, &client{Traits: traits, number: number})
	}
	return g
}

// Open returns what takes the writes of a new connection. Send puts bytes on the network.
func (g *Gate) Open(number, server int, send func(fromClient bool, b []byte) bool) *Conn {
	c := g.clients[slices.IndexFunc(g.clients, func(c *client) bool { return c.number == number })]
	c.server = server
	return &Conn{gate: g, client: c, server: server, send: send}
}

// SetRules applies the rules of a plan's engine to the classes of requests.
func (g *Gate) SetRules(wordsBesideIDsStay bool) {
	g.classes.WordsBesideIDsStay, g.sparedClasses.WordsBesideIDsStay = wordsBesideIDsStay, wordsBesideIDsStay
}

// End releases all requests, and holds no more.
func (g *Gate) End() {
	g.ended = true
	for len(g.holds) > 0 {
		g.holds[0].conn.release()
	}
}

// written sees a request that a client has just written, and may hold it.
func (g *Gate) written(r *request) {
	c := r.conn.client
	if g.quiet != nil {
		g.quiet.written(r)
	}
	if g.chase != nil && g.chase.isOver(g.kernel.Now()) {
		g.End()
	}
	if g.ended {
		return
	}
	if r.Op == wire.OpCloseSession {
		r.touches = c.departure()
		return
	}
	r.touches = r.footprint()
	if c.Spared {
		r.class, _ = g.sparedClasses.Of(c.number, &r.Request)
		return
	}
	r.class, r.selectors = g.classes.Of(c.number, &r.Request)
	r.unwatched = c.readBeforeWatch(r)
	if r.unwatched != nil {
		r.selectors, g.lateWatches = append(r.selectors, caveats.LateWatch), true
	}
	g.markUnguarded(r)
	if g.isRacing(r) {
		g.world.ClientDid(c.number, fault.OnRacing)
		g.holdIfDue(r)
	}
}

func (g *Gate) holdIfDue(r *request) {
	c := r.conn.client
	switch {
	case r.conn.latestRelease() <= g.kernel.Now():
	case c.leadIn.takes(r) && (g.chase != nil || g.waits(c.leadIn.entry)):
		c.leadIn.due = false
		g.begin(c.leadIn.entry, r).leadsIn = true
	case g.chase != nil:
		if g.chase.takes(r) {
			g.begin(g.chase.entry, r)
		}
	default:
		if e := g.trigger(r); e != nil {
			g.begin(e, r)
		}
	}
}

// isRacing reports whether a request can be held. One that another hold waits for cannot: the two would wait for each other.
func (g *Gate) isRacing(r *request) bool {
	if len(r.touches) == 0 || g.quiet != nil {
		return false
	}
	return !slices.ContainsFunc(g.holds, func(h *hold) bool { return h.conn == r.conn || h.touches.conflicts(r.touches) })
}

// trigger counts a request for the holds that wait, and returns one that is due, or nil. Any other takes its next request.
func (g *Gate) trigger(r *request) (due *fault.Entry) {
	for _, e := range g.world.Ledger() {
		if !g.waits(e) || !selects(e.Clause, r) || slices.Contains(g.futile[e], r.class) {
			continue
		}
		if e.Clause.Kind == fault.QuietEnd && g.forestallsChase(r) {
			continue
		}
		e.Seen++
		if e.Seen >= e.Clause.Nth && (due == nil || e.Clause.Kind == fault.QuietEnd) {
			due = e
		}
	}
	return due
}

// waits reports whether a clause is a hold that may begin now. Quiet ends try one request at a time, until one succeeds.
// Unguarded requests are held one at a time too, so that rivals are left to write.
func (g *Gate) waits(e *fault.Entry) bool {
	switch since := clock.Span(g.kernel.Now().Sub(g.world.ArmedAt())); {
	case since < e.Clause.At, e.Clause.Before > 0 && since > e.Clause.Before:
		return false
	case e.Clause.Kind == fault.QuietEnd:
		return !slices.ContainsFunc(g.holds, (*hold).endsQuietly)
	case aimsAtUnguarded(e.Clause) && slices.ContainsFunc(g.holds, (*hold).isUnguarded):
		return false
	}
	return e.Clause.Kind == fault.Hold && e.Fired == 0
}

func selects(c fault.Clause, r *request) bool {
	ofClient := c.Of == fault.Who{} || c.Of == fault.Client(r.conn.client.number)
	return ofClient && (c.Request == "" || slices.Contains(r.selectors, c.Request))
}

// outdate reports the followers at which another client may read what a request that leaves now writes. The writer's own
// server does not count: if that lags, the write is not acknowledged.
func (g *Gate) outdate(r *request) {
	if !r.touches.changes() {
		return
	}
	skipped := []int{0, r.conn.server, g.world.Leader()}
	for _, c := range g.clients[1:] {
		if c != r.conn.client && !slices.Contains(skipped, c.server) && c.mayRead(r.touches) {
			skipped = append(skipped, c.server)
			g.world.ServerDid(c.server, fault.OnOutdated)
		}
	}
}

// answered sees a request whose reply is leaving its server.
func (g *Gate) answered(r *request) {
	g.countOrders(r)
	if g.chase != nil {
		g.chase.see(r, g.kernel.Now())
	}
	for _, h := range g.holds {
		if h.conn.client != r.conn.client {
			g.overtake(h, r.touches, r.record(g.log))
		}
	}
	for _, c := range g.clients {
		c.see(r)
	}
}
