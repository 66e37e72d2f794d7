package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/wire"
)

// Two names need not be two locks: "writer" rightly waits for "reader", and "table" for "row". So a holder explains the wait
// for any lock, unless the run has shown that the two are independent.

// independent reports whether no holder of one resource can be the reason for a wait for another.
func (q *queues) independent(held, awaited *resource) bool {
	if held == awaited {
		return false
	}
	if held.path != "" && awaited.path != "" {
		return !within(held.path, awaited.path) && !within(awaited.path, held.path)
	}
	// After a fault, even the holders of one lock may overlap.
	early := q.firstFault()
	return slices.ContainsFunc(held.grants, func(a *grant) bool {
		return a.from < early && slices.ContainsFunc(awaited.grants, func(b *grant) bool {
			return a.client != b.client && max(a.from, b.from) < min(a.until, b.until, early)
		})
	})
}

// mayBlock reports whether a grant can be the reason for a wait for a lock or an election.
func (m *moment) mayBlock(g *grant, name wire.Path, election bool) bool {
	awaited := m.resource(string(name), election)
	return awaited == nil || !m.independent(m.resource(g.name, g.election), awaited)
}

// firstFault returns its position, or checkers.Endless.
func (q *queues) firstFault() uint64 {
	if len(q.faults) == 0 {
		return checkers.Endless
	}
	return q.faults[0].On.Seq
}
