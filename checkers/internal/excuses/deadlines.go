package excuses

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// Deadline is by when a deposed holder should have let go, if nothing was in its way.
type Deadline struct {
	Signal    Signal
	Since     clock.Instant
	Allowed   time.Duration
	NotBefore clock.Instant // from when it is proven to be deposed
}

// Signal is how a holder can learn that it is deposed.
type Signal uint8

// The signals.
const (
	Silence   Signal = iota // it hears nothing for a session timeout
	Refusal                 // a server refuses its session as expired
	Lease                   // its lease is not renewed
	Service                 // it can ask the service
	Connected               // it is a leader with a connection to ZooKeeper; then even a fenced one must step down
)

// span is a time in which a holder cannot be expected to act. Its end may be clock.Never.
type span struct {
	from, to clock.Instant
	position uint64
}

// Earliest returns the deadline of a holder that nothing delays.
func (d Deadline) Earliest() clock.Instant {
	due, _ := d.after(nil)
	return due
}

// after returns the deadline if the allowed time starts again after each span, and the last span that delayed it.
func (d Deadline) after(spans []span) (due clock.Instant, last span) {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	since := d.Since
	for _, s := range spans {
		if s.to > since && s.from < since.Add(d.Allowed) {
			since, last = s.to, s
		}
	}
	if since == clock.Never {
		return since, last
	}
	return max(since.Add(d.Allowed), d.NotBefore), last
}

// Due returns when the holder of an Overstay has had its time in spite of all delays. It returns false if it is exempt.
func Due(x *held.Index, c Case) (due clock.Instant, binding bool) {
	due, _ = c.Deadline.after(obstacles(x, &c))
	return due, fenced(x, &c) == nil && !mayBeInLibrary(x, &c)
}

// delayedBy finds that a holder was in time if some spans do not count.
func delayedBy(spans func(*held.Index, *Case) []span) func(*held.Index, *Case) *Evidence {
	return func(x *held.Index, c *Case) *Evidence {
		if due, last := c.Deadline.after(spans(x, c)); due >= c.At {
			return evidence(last.position, "it was delayed from %s", last.from)
		}
		return nil
	}
}

// stops reports whether a fault kept the process of a holder from running or from measuring time. Isolation also delays the
// declarations of a lock.
func stops(f held.Fault, h *held.Hold) bool {
	return f.Hits(h.Client) && (f.Is("pause", "slowcpu") || f.On.Fault.AffectsClock() || f.Is("isolate") && !h.Election)
}

func stoppedBetween(x *held.Index, h *held.Hold, from, to clock.Instant) bool {
	return slices.ContainsFunc(x.Faults(), func(f held.Fault) bool { return stops(f, h) && f.On.At <= to && from <= f.End() })
}

func stoppages(x *held.Index, c *Case) (all []span) {
	for _, f := range x.Faults() {
		if stops(f, c.Hold) {
			all = append(all, span{f.On.At, f.End(), f.On.Seq})
		}
	}
	return all
}

func spanOf(op *history.Op) span {
	if op.Return == 0 {
		return span{op.CallAt, clock.Never, op.Call}
	}
	return span{op.CallAt, op.ReturnAt, op.Call}
}

// hindrances adds the holder's slow calls to the resource to its stoppages.
func hindrances(x *held.Index, c *Case) []span {
	all := stoppages(x, c)
	for _, op := range x.Accesses(c.Hold) {
		if s := spanOf(op); s.to.Sub(s.from) > held.Prompt {
			all = append(all, s)
		}
	}
	return all
}

// obstacles adds to the hindrances what may have kept the service's messages from a holder that depends on them.
func obstacles(x *held.Index, c *Case) []span {
	all, h := hindrances(x, c), c.Hold
	switch signal := c.Deadline.Signal; {
	case signal == Connected:
		all = append(all, disconnections(x, h.Client)...)
	case signal == Service, signal == Lease && callsService(x, h):
	default:
		return all
	}
	for _, f := range x.Faults() {
		if c.AnyFault || touches(x, f, h.Client) {
			all = append(all, span{f.On.At, f.Felt, f.On.Seq})
		}
	}
	for _, op := range x.Requests(h.Client, h.From, h.Until) {
		if held.IsHandshake(op) {
			all = append(all, spanOf(op))
		}
	}
	return all
}

// disconnections returns the times from the last message on a client's connections to its next connection.
func disconnections(x *held.Index, client int) (all []span) {
	gap := span{to: clock.Never}
	for _, op := range x.Requests(client, 0, held.Endless) {
		if !held.IsHandshake(op) || op.Detail == nil {
			continue
		}
		if gap.from < op.ReturnAt {
			all = append(all, span{gap.from, op.ReturnAt, op.Call})
		}
		gap.from, gap.position = max(gap.from, op.Detail.HeardAt), op.Call
	}
	return append(all, gap)
}

// fenced: the holder declared a token, or passed one to the resource. That does not explain how a second leader got in.
func fenced(x *held.Index, c *Case) *Evidence {
	passes := func(op *history.Op) bool { return op.Fenced && op.Token != 0 }
	switch h := c.Hold; {
	case h.Token == 0 && !slices.ContainsFunc(x.Accesses(h), passes), c.Deadline.Signal == Connected:
		return nil
	case c.Kind == LeaderOverlap:
		return mayBeDeposed(x, c)
	}
	return evidence(c.Hold.Evidence, "it has a fencing token")
}

func inACall(x *held.Index, c *Case) *Evidence {
	if mayBeInLibrary(x, c) {
		return evidence(c.Hold.Evidence, "holders use ZooKeeper during their turns, and a disconnected library keeps such a call waiting")
	}
	return delayedBy(hindrances)(x, c)
}

func mayBeInLibrary(x *held.Index, c *Case) bool {
	return (c.Deadline.Signal == Silence || c.Deadline.Signal == Refusal) && callsService(x, c.Hold)
}

// callsService reports whether the holder of a lock may be inside a call to the service, which is then its resource. A library
// keeps such a call to itself while it is disconnected, so what the lock's other holders did counts too.
func callsService(x *held.Index, h *held.Hold) bool {
	if h.Election {
		return false
	}
	return !x.ZooKeeper || slices.ContainsFunc(x.Locks(), func(o *held.Hold) bool {
		return slices.ContainsFunc(x.Requests(o.Client, o.From, o.Until), func(op *history.Op) bool {
			ofOwnNode := o.Node() != nil && op.Path == o.Node().Path && held.IsRead(op)
			return op.Name == wire.OpMulti.String() || op.Path != "" && !op.Watches && !ofOwnNode
		})
	})
}

// leadsUntilLost: a library reports a disconnect after two thirds of a session, and some give the session up a whole timeout
// later. Leading until then is a documented trade-off. Go's libraries have no such timer, so there the leader must have
// stepped down before a server refused its session.
func leadsUntilLost(x *held.Index, c *Case) *Evidence {
	h := c.Hold
	if !h.Election || c.Deadline.Signal != Silence {
		return nil
	}
	session := x.Basis(h).Session
	_, timeout := x.Session(session).LastHeard()
	due, _ := Deadline{Since: c.Deadline.Since, Allowed: timeout*5/3 + held.LateCallback}.after(hindrances(x, c))
	if h.Until == held.Endless || h.EndAt > due || usesGoLibrary(x, h.Client) && x.Refusal(h.Client, session, h.From, h.Until) != nil {
		return nil
	}
	return evidence(h.Until, "it stepped down at %s, as a leader does that waits for LOST", h.EndAt)
}
