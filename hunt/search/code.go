package search

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// codeMap counts, for each feature of code coverage (see Seen.Code), the runs that reached it.
type codeMap struct {
	runs     int
	features []feature
	reached  map[string][]int32 // by scenario, then by feature
}

// feature is a block of code, or a block that ran several times in one run.
type feature struct {
	runs    int32
	tried   int32 // mutations that aimed at it
	example *Try  // the last run that reached it
}

// rareBelow says which features guide the search: those that at most one run in so many reaches. Any scenario tests the others.
const rareBelow = 8

func (m *codeMap) rare(f *feature) bool { return f.runs > 0 && int(f.runs) <= 1+m.runs/rareBelow }

// known reports whether runs report their coverage.
func (m *codeMap) known() bool { return m.runs > 0 }

func (m *codeMap) learn(t Try, code []uint32) {
	if len(code) == 0 {
		return
	}
	if m.runs++; m.reached == nil {
		m.reached = map[string][]int32{}
	}
	reached := m.reached[t.Scenario.Name]
	for _, id := range code {
		m.features, reached = extend(m.features, id), extend(reached, id)
		m.features[id].runs++
		m.features[id].example = &t
		reached[id]++
	}
	m.reached[t.Scenario.Name] = reached
}

// extend makes an index valid.
func extend[T any](s []T, index uint32) []T {
	if int(index) < len(s) {
		return s
	}
	return append(s, make([]T, int(index)+1-len(s))...)
}

// credit divides each rare feature among the scenarios whose runs reached it. Owned is a scenario's sum: the amount of
// code that depends on it to be tested. Fresh counts a feature less the more runs reached it. Like the Good-Turing count
// of what was seen once, it estimates how much the scenario has yet to find.
func (m *codeMap) credit(s *scenarios.Scenario) (owned, fresh float64) {
	for id, n := range m.reached[s.Name] {
		if f := &m.features[id]; n > 0 && m.rare(f) {
			part := float64(n) / float64(f.runs)
			owned, fresh = owned+part, fresh+part/float64(f.runs)
		}
	}
	return owned, fresh
}

// pick returns a plan of the scenario that reached a rare feature, or nil. A feature loses weight with each attempt, so
// one that mutations do not reproduce cannot absorb the hunt.
func (m *codeMap) pick(s *scenarios.Scenario, key rng.Key) *scenarios.Plan {
	var candidates []*feature
	var weights []float64
	for id := range m.features {
		if f := &m.features[id]; m.rare(f) && f.example.Scenario == s {
			n := float64(f.runs + f.tried)
			candidates, weights = append(candidates, f), append(weights, 1/(n*n))
		}
	}
	if len(candidates) == 0 {
		return nil
	}
	f := candidates[choose(key, weights)]
	f.tried++
	return f.example.Plan
}

// eventful returns an instant at which to change a plan. Counters do not say when a block ran, but rare code mostly runs
// because of a fault or an operation.
func eventful(p *scenarios.Plan, key rng.Key) clock.Span {
	switch {
	case len(p.Faults) > 0 && (len(p.Ops) == 0 || key.Of("fault").Chance(2, 3)):
		c := rng.Pick(key, p.Faults...)
		return min(c.At+rng.Pick(key.Of("end"), 0, c.For), p.Duration)
	case len(p.Ops) > 0:
		return min(rng.Pick(key, p.Ops...).At, p.Duration)
	}
	return 0
}

// refault keeps a plan's settings, its operations and about half of its faults, and adds dense faults under new timing.
// Settings and operations decide most of what code a run can reach, and unlike a small change this repeats little of a run
// that has passed.
func refault(s *scenarios.Scenario, p *scenarios.Plan, key rng.Key) *scenarios.Plan {
	q := *p
	q.Noise = scenarios.Noise{{Key: key.Of("noise").Uint64()}}
	q.Faults = patterns.Named(Guided, fault.Draw(key.Of("faults"), denser(s.MenuFor(p), key)))
	for i, c := range p.Faults {
		if key.Of("keep").Int(uint64(i)).Chance(1, 2) {
			q.Faults = append(q.Faults, c)
		}
	}
	q.Faults = inOrder(q.Faults)
	return &q
}
