package programs

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/wire"
)

// span is a time in which a holder cannot be expected to act. Its end may be clock.Never.
type span struct{ from, to clock.Instant }

// afterFree returns the end of the first stretch of a given length that begins at or after an instant, and that no span
// interrupts. It is clock.Never if there is none.
func afterFree(since clock.Instant, length time.Duration, spans []span) clock.Instant {
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	for _, s := range spans {
		if since != clock.Never && s.from < since.Add(length) {
			since = max(since, s.to)
		}
	}
	if since == clock.Never {
		return since
	}
	return since.Add(length)
}

// stoppages returns when a fault kept the process of a holder from running or from measuring time. On ZooKeeper, isolation also
// delays the declarations of a lock.
func (x *run) stoppages(g *held.Hold) (all []span) {
	for _, s := range x.Faults() {
		f, hosts := s.On.Fault, s.On.Hosts
		hits := hosts != nil && (slices.Contains(hosts.Clients, g.Client) || slices.Contains(hosts.Servers, -g.Client))
		if hits && (f.Is("pause", "slowcpu") || f.AffectsClock() || f.Is("isolate") && !g.Election) {
			all = append(all, span{s.On.At, s.End()})
		}
	}
	return all
}

// wasHindered reports whether a holder had a stoppage between two positions, or any clock was wrong by then.
func (x *run) wasHindered(g *held.Hold, from, to uint64) bool {
	return slices.ContainsFunc(x.stoppages(g), func(s span) bool { return s.from <= x.TimeOf(to) && s.to >= x.TimeOf(from) }) ||
		slices.ContainsFunc(x.Faults(), func(s held.Fault) bool { return s.On.Fault.AffectsClock() && s.On.Seq < to })
}

// hindrances returns the stoppages of a holder, and its slow calls to the resource.
func (x *run) hindrances(g *held.Hold) []span {
	all := x.stoppages(g)
	for _, op := range x.Accesses(g) {
		switch {
		case op.Return == 0:
			all = append(all, span{op.CallAt, clock.Never})
		case op.ReturnAt.Sub(op.CallAt) > held.Prompt:
			all = append(all, span{op.CallAt, op.ReturnAt})
		}
	}
	return all
}

// disturbances returns the hindrances of a holder, and all else that may have kept the servers' messages from it: any fault,
// and its own handshakes.
func (x *run) disturbances(g *held.Hold) []span {
	all := x.hindrances(g)
	for _, s := range x.Faults() {
		all = append(all, span{s.On.At, x.AfterBackoff(s.End())})
	}
	for _, op := range x.Requests(g.Client, g.From, g.Until) {
		switch {
		case !held.IsHandshake(op):
		case op.Return == 0:
			all = append(all, span{op.CallAt, clock.Never})
		default:
			all = append(all, span{op.CallAt, op.ReturnAt})
		}
	}
	return all
}

// isFenced reports whether a holder has a fencing token: it declared one, or passed one to the resource.
func (x *run) isFenced(g *held.Hold) bool {
	return g.Acquire != nil && g.Acquire.Token != 0 ||
		slices.ContainsFunc(x.Accesses(g), func(op *history.Op) bool { return op.Fenced && op.Token != 0 })
}

// mayCallService reports whether the holder of a lock may be inside a call to the service, which is then its resource. A library
// keeps such a call to itself while it is disconnected, so what the lock's other holders did counts too.
func (x *run) mayCallService(g *held.Hold) bool {
	if g.Election {
		return false
	}
	return !x.ZooKeeper || slices.ContainsFunc(x.Holds(), func(o *held.Hold) bool {
		return !o.Election && slices.ContainsFunc(x.Requests(o.Client, o.From, o.Until), func(op *history.Op) bool {
			ofOwnNode := o.Node() != nil && op.Path == o.Node().Path && held.IsRead(op)
			return op.Name == wire.OpMulti.String() || op.Path != "" && !op.Watches && !ofOwnNode
		})
	})
}
