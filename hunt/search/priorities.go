package search

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// priorities is the plan of a seed, in a world that has an order of who comes first, after PCT (Burckhardt et
// al., ASPLOS 2010): random priorities that last, and a few points at which whoever acts falls behind all
// others. Latencies that are drawn one by one even out, and hardly ever keep one link or stage behind
// for as long as a deep race needs.
//
// Where time passes, to come later is to be late: so the order is made of clauses, which are replayed
// and shrunk like any others, and only of kinds that the scenario must bear.
func (d deck) priorities(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p, key := s.Draw(seed), d.key.Of(Priorities).Of(s.Name).Int(seed)
	if s.Faults.Max > 0 {
		more := append(ranks(s.MenuFor(p), key), changePoints(s.Faults, key)...)
		p.Faults = inOrder(append(p.Faults, patterns.Named(Priorities, more)...))
	}
	p.Seed = by(Priorities, p.Seed)
	return p
}

// lowest is how much later the three links of the lowest priorities are. Each is later than a round
// trip over those above it.
var lowest = []time.Duration{250 * time.Millisecond, 50 * time.Millisecond, 10 * time.Millisecond}

// ranks gives each link a priority.
func ranks(m fault.Menu, key rng.Key) (all []fault.Clause) {
	if !slices.Contains(m.Kinds, fault.SlowLink) {
		return nil
	}
	order := links(m)
	sorting.Func(order, func(a, b fault.Who) int { return cmp.Compare(key.Of(a.String()).Uint64(), key.Of(b.String()).Uint64()) })
	for i, link := range order[:min(len(order), len(lowest))] {
		all = append(all, fault.Clause{Kind: fault.SlowLink, Who: link, At: clock.Span(m.From), For: clock.Span(m.Until - m.From), Extra: clock.Span(lowest[i])})
	}
	return all
}

// links are the directions between servers, and the link of each client.
func links(m fault.Menu) (all []fault.Who) {
	for a := 1; a <= m.Servers; a++ {
		for b := 1; b <= m.Servers; b++ {
			if a != b {
				all = append(all, fault.From(fault.End{Kind: "server", Index: a}, fault.End{Kind: "server", Index: b}))
			}
		}
	}
	for c := 1; c <= m.Clients; c++ {
		all = append(all, fault.Client(c))
	}
	return all
}

// depth is the most change points of a run. With d-1 of them PCT finds races of depth d.
const depth = 4

// changePoints are events at which one stage of the server that acts falls behind everything else.
func changePoints(m fault.Menu, key rng.Key) (all []fault.Clause) {
	if !slices.Contains(m.Kinds, fault.Stall) || len(m.Stages) == 0 || len(m.Events) == 0 {
		return nil
	}
	for i := range 1 + key.Of("depth").Below(depth) {
		k := key.Of("change").Int(i)
		all = append(all, fault.Clause{
			Kind: fault.Stall, Who: fault.It(), Stage: rng.Pick(k.Of("stage"), m.Stages...), On: rng.Pick(k.Of("event"), m.Events...), Nth: 1,
			At:  clock.Span(k.Of("at").Between(m.From.Milliseconds(), (m.From+3*m.Until).Milliseconds()/4) * 1e6),
			For: clock.Span(k.Of("for").Between(m.Session.Milliseconds()/8, m.Session.Milliseconds()) * 1e6),
		})
	}
	return all
}
