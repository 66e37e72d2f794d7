package progress

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Name is the checker's.
const Name = "progress"

// The rules.
const (
	Recovers   = "progress-between-faults"
	Stable     = "stable-without-faults"
	Responsive = "prompt-reply"
)

const faultEnded = "fault ended"

var rules = []checkers.Rule{
	{ID: Recovers, Checker: Name, Class: outcome.Bug, Severity: checkers.Progress, Threat: faultEnded,
		Quote: "Within a bounded time after any fault, every server has a leader and every client has a connection."},
	{ID: Stable, Checker: Name, Class: outcome.Bug, Severity: checkers.Progress, Threat: faultEnded,
		Quote: "Without a fault, no server stops or loses its leader, and no client loses its connection."},
	{ID: Responsive, Checker: Name, Class: outcome.Bug, Severity: checkers.Progress, Threat: faultEnded,
		Quote: "While all servers have a leader and no fault is active, each request is answered within a bounded time."},
}

// Rules returns every rule.
func Rules() []checkers.Rule { return slices.Clone(rules) }

// Checker checks every fault-free stretch of a run. It is for ensembles whose leaders have no reason to resign: fixed
// members, and epochs that do not run out of zxids.
func Checker(b Bounds) checkers.Checker {
	return checkers.New(Name, rules, func(e *checkers.Evidence, r *checkers.Result) {
		c := &check{Disturbances: Find(e.Log, b), r: r, busy: map[int]held.Times{}}
		if len(c.outages) == 0 {
			return // the history has no servers
		}
		r.Threat(faultEnded, len(c.faults))
		c.servers()
		c.connections()
		c.requests()
	})
}

type check struct {
	*Disturbances
	r    *checkers.Result
	busy map[int]held.Times // see hindered
}

// hindered returns when the requests of a client may be delayed.
func (c *check) hindered(client int) held.Times {
	if c.busy[client] == nil {
		c.busy[client] = held.Union(c.felt(client, c.detection()), c.down())
	}
	return c.busy[client]
}

// servers checks that each outage has a cause, and ends in time.
func (c *check) servers() {
	faults := c.felt(servers, 0)
	causes := faults.Extended(c.detection())
	for i, o := range c.outages {
		c.r.Examined(1)
		gap, bound := faults.LongestGap(o.From, min(o.To, c.End)), c.recovery()
		if c.droppedSilently(gap.From) {
			bound += relink
		}
		if gap.Length() > bound {
			c.r.Find(Recovers, "a server has no leader", outcome.Bug, []uint64{o.first.Seq},
				"server %d neither led nor followed from %s to %s, although no fault affected the servers; recovery may take %s", o.first.Server, gap.From, gap.To, bound)
		}
		follows := func(earlier outage) bool { return o.From <= held.After(earlier.To, c.detection()) }
		if o.first.Kind != history.Started && !causes.Touches(o.From, o.From) && !slices.ContainsFunc(c.outages[:i], follows) {
			c.r.Find(Stable, "a server stops serving", outcome.Bug, []uint64{o.first.Seq},
				"server %d stopped serving at %s (%s), although no fault had affected the servers for %s", o.first.Server, o.From, o.first.Note, c.detection())
		}
	}
}

// connections checks the same for the connections of built-in clients.
func (c *check) connections() {
	for _, a := range c.absences() {
		c.r.Examined(1)
		who, hindered := checkers.ClientName(a.first.Client), c.hindered(a.first.Client)
		if gap := hindered.LongestGap(a.From, min(a.To, c.End)); gap.Length() > c.reconnect() {
			c.r.Find(Recovers, "a client has no connection", outcome.Bug, []uint64{a.first.Call},
				"%s had no connection from %s to %s, although all servers had a leader and no fault affected it", who, gap.From, gap.To)
		}
		if a.first.Name == disconnected && !hindered.Touches(a.From.Add(-c.detection()), a.From) && !c.provoked(a.first) && !c.movedAway(a.first) {
			c.r.Find(Stable, "a client is disconnected", outcome.Bug, []uint64{a.first.Call},
				"%s lost its connection at %s, although no fault had affected it or the servers for %s", who, a.From, c.detection())
		}
	}
}

// provoked reports whether the client had just made a call to which a server may respond by closing the connection.
func (c *check) provoked(event *history.Op) bool {
	return slices.ContainsFunc(c.log.Ops, func(op history.Op) bool {
		closes := op.Name == "close" || op.Name == "addauth" && op.Status != history.OK
		return closes && op.Client == event.Client && op.Call < event.Call && event.CallAt <= held.After(c.Span(&op).To, c.reply())
	})
}

// movedAway reports whether a late handshake explains a disconnection. A server that handles a handshake after the client has
// given it up takes over the session. The client learns of that only at its next write, however much later: the leader refuses
// it with SessionMoved, and the client's server closes the connection. ZooKeeper does the same.
func (c *check) movedAway(event *history.Op) bool {
	abandoned := slices.ContainsFunc(c.log.Ops, func(op history.Op) bool {
		return op.Kind == history.Wire && op.Name == history.Handshake && op.Status == history.Unknown && op.Session == event.Session && op.Call < event.Call
	})
	return abandoned && slices.ContainsFunc(c.log.Facts, func(f history.Fact) bool {
		return f.Kind == history.Applied && f.Code == wire.SessionMoved && f.Session == event.Session && f.Seq < event.Call && event.CallAt <= f.At.Add(c.reply())
	})
}

// requests checks how long requests and the calls of built-in clients took. A request that is never answered counts until
// its connection ends.
func (c *check) requests() {
	previous := map[int]clock.Instant{} // the latest reply to each client: replies come in order
	for i := range c.log.Ops {
		op := &c.log.Ops[i]
		span, bound := c.Span(op), c.reply()
		switch {
		case op.Kind == history.Wire && (op.Status == history.OK || op.Status == history.Fail):
			span.From, previous[op.Client] = max(span.From, previous[op.Client]), op.ReturnAt
		case op.Kind == history.Wire && op.Status == history.Unknown && op.Name != history.Handshake:
			span = held.Between(max(op.CallAt, previous[op.Client]), op.ReturnAt)
		case op.Kind == history.Call:
			bound = c.reconnect() + c.Call()
		default:
			continue
		}
		c.r.Examined(1)
		if span.Length() <= bound {
			continue
		}
		if gap := c.hindered(op.Client).LongestGap(span.From, span.To); gap.Length() > bound {
			c.r.Find(Responsive, "a slow "+string(op.Kind)+" operation", outcome.Bug, []uint64{op.Call},
				"%s waited from %s to %s for its %s, although all servers had a leader and no fault affected it; that may take %s", checkers.ClientName(op.Client), gap.From, gap.To, op.Name, bound)
		}
	}
}
