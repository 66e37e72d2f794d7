package search

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// deck is what plans are drawn from.
type deck struct {
	scenarios []*scenarios.Scenario
	first     uint64 // seed
	key       rng.Key
}

// anew returns how a strategy draws its plans, or nil if it makes them of earlier ones.
func (d deck) anew(way string) func(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	draw := map[string]func(*scenarios.Scenario, uint64) *scenarios.Plan{
		Swarm: d.swarm, Uniform: d.uniform, Priorities: d.priorities, Dense: d.dense, Aftershocks: d.aftershocks,
	}[way]
	if draw == nil {
		return nil
	}
	return func(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
		p := draw(s, seed)
		s.Restrict(p)
		return p
	}
}

// swarm is the plan of a seed, as every hunt draws it.
func (deck) swarm(s *scenarios.Scenario, seed uint64) *scenarios.Plan { return s.Draw(seed) }

// uniform is the same plan with as many faults, each of which is drawn as if it were the only one: the
// menu and the rates are those of swarm, and what one fault is says nothing about the next.
func (d deck) uniform(s *scenarios.Scenario, seed uint64) *scenarios.Plan {
	p := s.Draw(seed)
	menu := s.MenuFor(p)
	menu.Max = 1
	faults := slices.DeleteFunc(s.StoryOf(seed), func(c fault.Clause) bool { // a plan may have fewer servers than its scenario
		who, _ := c.Who.Named()
		of, _ := c.Of.Named()
		return slices.Max(slices.Concat(who, of, []int{0})) > p.Servers
	})
	// Faults at classes of requests do not count, because most of them never fire.
	count := max(1, len(slices.DeleteFunc(slices.Clone(p.Faults), func(c fault.Clause) bool { return c.Request != "" })))
	for i := uint64(0); len(faults) < count && i < uint64(len(p.Faults)); i++ { // an empty fault set draws nothing
		faults = append(faults, patterns.Named(Uniform, fault.Draw(d.key.Of("uniform").Int(seed).Int(i), menu))...)
	}
	p.Faults = inOrder(faults)
	p.Seed = by(Uniform, p.Seed)
	return p
}

// by labels a plan that is not the one of a seed with the seed that it began with, and with who made it.
func by(way, seed string) string {
	seed, _, _ = strings.Cut(seed, "+")
	return seed + "+" + way
}

func inOrder(faults []fault.Clause) []fault.Clause {
	sorting.Stable(faults, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
	return faults
}

// crashes are the ways to end a server that a scenario must bear.
func crashes(s *scenarios.Scenario) []fault.Kind {
	return slices.DeleteFunc([]fault.Kind{fault.Kill, fault.PowerLoss}, func(k fault.Kind) bool {
		return s.Faults.Max == 0 || s.Faults.ClientsOnly || !slices.Contains(s.Faults.Kinds, k)
	})
}

// change is a plan with one to three small changes.
func change(p, other *scenarios.Plan, at clock.Span, key rng.Key) *scenarios.Plan {
	q := *p
	q.Faults = slices.Clone(p.Faults)
	for i := range 1 + key.Of("count").Below(3) {
		changeOnce(&q, other, at, key.Int(i))
	}
	q.Faults = inOrder(q.Faults)
	return &q
}

func changeOnce(q, other *scenarios.Plan, at clock.Span, key rng.Key) {
	n := len(q.Faults)
	which := int(key.Of("which").Below(uint64(max(n, 1))))
	switch how := key.Of("how").Below(5); {
	case how == 0 && n > 1: // without a fault
		q.Faults = slices.Delete(q.Faults, which, which+1)
	case how == 1 && n > 0: // a fault at another time, near what was new
		q.Faults[which].At = near(at, q.Duration, key)
	case how == 2 && n > 0 && q.Faults[which].For > 0: // for longer, or shorter
		q.Faults[which].For = clock.Span(int64(q.Faults[which].For) * key.Of("for").Between(30, 300) / 100 / 1e6 * 1e6)
		q.Faults[which].For = max(q.Faults[which].For, 1e6)
	case how == 3: // with other latencies
		q.Noise = slices.Clone(q.Noise)
		q.Noise[len(q.Noise)-1].Key = key.Of("noise").Uint64()
	case len(other.Faults) > 0: // with one more fault
		c := other.Faults[key.Of("other").Below(uint64(len(other.Faults)))]
		c.At = near(at, q.Duration, key)
		q.Faults = append(q.Faults, c)
	}
}

// near draws an instant about when something happened.
func near(at, end clock.Span, key rng.Key) clock.Span {
	away := int64(1) << key.Of("order").Between(0, 11) // up to two seconds
	t := int64(at)/1e6 + key.Of("near").Between(-away, away)
	return clock.Span(min(max(t, 0), int64(end)/1e6-1) * 1e6)
}
