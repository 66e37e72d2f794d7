package caveats

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Mishap is what a client has seen of some faults: a request without a reply, or the end of its session.
type Mishap struct {
	At     clock.Span `json:"at"`
	Client int        `json:"client"`
	// Fault would have that effect by itself.
	Fault fault.Clause `json:"fault"`
}

const (
	// mishapLead is how long before its request such a fault begins to wait. Without the other faults, the request may be earlier.
	mishapLead = 50 * time.Millisecond
	// interruption is how soon after a reply an expiry is taken to have interrupted the client's work.
	interruption = 100 * time.Millisecond
)

// classified is a request that has a class.
type classified struct {
	op    history.Handle
	class *Class
}

// Mishaps returns those of the run. Their times count from an origin.
func (o *Observer) Mishaps(origin clock.Instant) (all []Mishap) {
	for _, r := range o.sent {
		if o.Log.Ops[r.op].Status != history.Unknown {
			continue
		}
		events := []string{fault.OnRequest}
		if known, ok := o.lostAt[r.op]; ok {
			events[0] = known
		} else if r.class.writes { // it may have taken effect
			events = []string{fault.OnReplying, fault.OnRequest}
		}
		for _, event := range events {
			all = append(all, o.mishapAt(r, fault.Reset, event, origin))
		}
	}
	for i := range o.Log.Facts {
		if f := &o.Log.Facts[i]; f.Kind == history.SessionExpired {
			all = append(all, o.expiry(f, origin)...)
		}
	}
	return all
}

func (o *Observer) mishapAt(r classified, kind fault.Kind, event string, origin clock.Instant) Mishap {
	at := max(0, o.Log.Ops[r.op].CallAt.Sub(origin))
	c := fault.Clause{Kind: kind, Who: fault.It(), On: event, Request: r.class.Name, Nth: 1}
	if first := slices.IndexFunc(o.sent, func(s classified) bool { return s.class.Name == r.class.Name }); o.sent[first] != r {
		c.At = clock.Span(max(0, at-mishapLead).Truncate(time.Millisecond))
	}
	return Mishap{clock.Span(at), o.Log.Ops[r.op].Client, c}
}

// expiry returns at most one mishap. A session without an answered request has none.
func (o *Observer) expiry(f *history.Fact, origin clock.Instant) []Mishap {
	for _, r := range slices.Backward(o.sent) {
		switch op := &o.Log.Ops[r.op]; {
		case op.Session != f.Session || op.Status == history.Unknown || op.ReturnAt > f.At:
		case f.At.Sub(op.ReturnAt) <= interruption || op.Client < 0: // a fault cannot name the session of a server
			return []Mishap{o.mishapAt(r, fault.Expire, fault.OnReply, origin)}
		default:
			at := clock.Span(f.At.Sub(origin).Truncate(time.Millisecond))
			return []Mishap{{at, op.Client, fault.Clause{Kind: fault.Expire, Who: fault.Client(op.Client), At: at}}}
		}
	}
	return nil
}
