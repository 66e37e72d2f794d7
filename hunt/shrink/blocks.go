package shrink

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// periods divides the operations into so many periods of time, and tries to remove those of each, the latest first.
// A failure usually needs a few operations that are close in time, of several clients, and a plan lists them client by client.
func (s *shrinker) periods(n int) {
	var times []clock.Span
	for _, op := range s.best.Ops {
		times = append(times, op.At)
	}
	sorting.Values(times)
	for i := n - 1; i >= 0 && len(times) > max(n, fewParts); i-- {
		from, to := times[i*len(times)/n], times[(i+1)*len(times)/n-1]
		inPeriod := func(op workloads.Op) bool { return from <= op.At && op.At <= to }
		if slices.ContainsFunc(s.best.Ops, inPeriod) {
			s.try(func(p *scenarios.Plan) { p.Ops = slices.DeleteFunc(p.Ops, inPeriod) })
		}
	}
}

// mostPeriods is the finest division of time that is tried.
const mostPeriods = 16

// blocks removes operations by periods, which get shorter whenever none can be removed.
func (s *shrinker) blocks() {
	for n := 4; n <= mostPeriods; n *= 2 {
		for s.advances(func() { s.periods(n) }) {
		}
	}
}

// coarsely makes the large changes first, which also make each later run cheaper. Faults come before the smaller
// blocks, because a small budget is better spent on them.
func (s *shrinker) coarsely() {
	for s.advances(func() { s.periods(2) }) {
	}
	s.faults()
	s.blocks()
}
