package programs

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// slowCall is how long a call to the resource must take to count as having kept its caller from noticing anything.
const slowCall = 250 * time.Millisecond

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
func (q *queues) stoppages(g *grant) (all []span) {
	for _, s := range q.faults {
		f, hosts := s.On.Fault, s.On.Hosts
		hits := hosts != nil && (slices.Contains(hosts.Clients, g.client) || slices.Contains(hosts.Servers, -g.client))
		if hits && (f.Is("pause", "slowcpu") || f.AffectsClock() || f.Is("isolate") && !g.election) {
			all = append(all, span{s.On.At, s.End()})
		}
	}
	return all
}

// wasHindered reports whether a holder had a stoppage between two positions, or any clock was wrong by then.
func (q *queues) wasHindered(g *grant, from, to uint64) bool {
	return slices.ContainsFunc(q.stoppages(g), func(s span) bool { return s.from <= q.timeOf(to) && s.to >= q.timeOf(from) }) ||
		slices.ContainsFunc(q.faults, func(s history.FaultSpan) bool { return s.On.Fault.AffectsClock() && s.On.Seq < to })
}

// hindrances returns the stoppages of a holder, and its slow calls to the resource.
func (q *queues) hindrances(g *grant) []span {
	all := q.stoppages(g)
	for _, op := range q.accesses(g) {
		switch {
		case op.Return == 0:
			all = append(all, span{op.CallAt, clock.Never})
		case op.ReturnAt.Sub(op.CallAt) > slowCall:
			all = append(all, span{op.CallAt, op.ReturnAt})
		}
	}
	return all
}

// disturbances returns the hindrances of a holder, and all else that may have kept the servers' messages from it: any fault,
// and its own handshakes.
func (q *queues) disturbances(g *grant) []span {
	all := q.hindrances(g)
	for _, s := range q.faults {
		all = append(all, span{s.On.At, q.AfterBackoff(s.End())})
	}
	for _, op := range q.requestsBetween(g.client, g.from, g.until) {
		switch {
		case !isHandshake(op):
		case op.Return == 0:
			all = append(all, span{op.CallAt, clock.Never})
		default:
			all = append(all, span{op.CallAt, op.ReturnAt})
		}
	}
	return all
}

// accesses returns the calls to the resource that a client made during a hold.
func (q *queues) accesses(g *grant) (all []*history.Op) {
	for i := range q.Ops {
		op := &q.Ops[i]
		isAccess := op.Kind == history.EffectRead || op.Kind == history.EffectWrite
		if isAccess && op.Client == g.client && op.Call < g.until && checkers.End(op) > g.from && !q.Died.Between(g.client, op.Call, g.from) {
			all = append(all, op)
		}
	}
	return all
}

// isFenced reports whether a holder has a fencing token: it declared one, or passed one to the resource.
func (q *queues) isFenced(g *grant) bool {
	return g.acquire != nil && g.acquire.Token != 0 ||
		slices.ContainsFunc(q.accesses(g), func(op *history.Op) bool { return op.Fenced && op.Token != 0 })
}

// mayCallService reports whether the holder of a lock may be inside a call to the service, which is then its resource. A library
// keeps such a call to itself while it is disconnected, so what the lock's other holders did counts too.
func (q *queues) mayCallService(g *grant) bool {
	if g.election {
		return false
	}
	return !q.hasSessions() || slices.ContainsFunc(q.grants, func(o *grant) bool {
		return !o.election && slices.ContainsFunc(q.requestsBetween(o.client, o.from, o.until), func(op *history.Op) bool {
			ofOwnNode := o.node != nil && op.Path == o.node.path && isRead(op)
			return op.Name == wire.OpMulti.String() || op.Path != "" && !op.Watches && !ofOwnNode
		})
	})
}
