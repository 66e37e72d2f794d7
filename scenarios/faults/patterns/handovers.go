package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Handover is one round of Handovers.
func Handover(k rng.Key, at time.Duration) (clauses []fault.Clause) {
	switch k.Of("how").Below(3) {
	case 0: // others lead, and it comes back
		clauses = append(clauses, leavesATail(k, at, Millis(k.Of("tail"), 1500, 4000)))
	case 1: // it comes back in time for the election, and leads again, but for a moment only
		clauses = append(clauses, leavesATail(k, at, Millis(k.Of("tail"), 1900, 2300)))
		clauses = append(clauses, cutOffAtOnce(k, at)...)
	default: // another leads, but for a moment only
		old, next := Ends(k.Of("old"), at), Ends(k.Of("new"), at+100*time.Millisecond)
		next.On, next.Nth, next.Of = fault.OnUnsynced, 1+int(k.Of("nth").Below(6)), fault.Follower()
		if old.Kind == fault.Isolate {
			next.At += clock.Span(PeerTimeout) // until then nobody has noticed
		}
		clauses = append(clauses, old, next)
	}
	if k.Of("restart").Chance(2, 3) {
		clauses = append(clauses, restarts(k.Of("last"), at+Millis(k.Of("when"), 3000, 5000)))
	}
	return clauses
}

// leavesATail cuts the leader off when it has begun to write what the others do not have yet.
func leavesATail(k rng.Key, at, back time.Duration) fault.Clause {
	return fault.Clause{
		Kind: fault.Isolate, Who: fault.It(), At: clock.Span(at), For: clock.Span(back),
		On: fault.OnUnsynced, Nth: 1 + int(k.Of("nth").Below(4)), Of: fault.Leader(),
	}
}

// cutOffAtOnce cuts off whoever becomes leader then; in half of the cases power fails as well,
// so that the others keep nothing that they have not synced by then.
func cutOffAtOnce(k rng.Key, at time.Duration) []fault.Clause {
	alone := fault.Clause{
		Kind: fault.Isolate, Who: fault.It(), At: clock.Span(at), For: clock.Span(Millis(k.Of("alone"), 2000, 5000)),
		On: fault.OnEstablished, Nth: 1,
	}
	if k.Of("dark").Chance(1, 2) {
		return []fault.Clause{alone}
	}
	dark := alone
	dark.Kind, dark.Who, dark.For = fault.PowerLoss, fault.Servers(), clock.Span(Millis(k.Of("dark for"), 50, 300))
	return []fault.Clause{alone, dark}
}

// restarts ends one or all servers for a moment.
func restarts(k rng.Key, at time.Duration) fault.Clause {
	c := fault.Clause{Kind: fault.Kill, Who: fault.Servers(), At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 50, 400))}
	if k.Of("dark").Chance(1, 2) {
		c.Kind = fault.PowerLoss
	}
	if k.Of("one").Chance(1, 2) {
		c.Who = fault.Server(int(1 + k.Of("which").Below(3)))
	}
	return c
}

// Ends takes the leader away.
func Ends(k rng.Key, at time.Duration) fault.Clause {
	kinds := []fault.Kind{fault.Kill, fault.PowerLoss, fault.Isolate}
	return fault.Clause{
		Kind: kinds[k.Of("kind").Below(3)], Who: fault.Leader(),
		At: clock.Span(at), For: clock.Span(Millis(k.Of("for"), 300, 5000)),
	}
}
