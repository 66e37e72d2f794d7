package search

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios"
)

// budget is how a portfolio divides its runs when it has code coverage. Both slices are weights, by scenario.
type budget struct {
	computed uint64    // the number of the try
	drawn    []float64 // for plans that are drawn anew
	mutated  []float64 // for mutations of plans that reached rare code
}

// The parts of the time for drawn plans. The largest ignores coverage, because a bug in code that every run executes
// still needs the workload and the checker of a particular scenario.
const (
	byShare     = 0.45 // by Scenario.Weight
	byOwnCode   = 0.35 // by the amount of code that few other scenarios reach
	byDiscovery = 0.20 // by the rate at which a scenario still reaches new code
)

const (
	mutateOneIn  = 5  // runs
	recomputeGap = 32 // runs; computing a budget visits every feature of every scenario
)

// share is a scenario's part of the time, coverage aside.
func share(s *scenarios.Scenario) float64 { return cmp.Or(s.Weight, 1) }

// byCode returns a strategy and a scenario.
func (p *portfolio) byCode(n uint64, key rng.Key) (way, which int) {
	if p.budget == nil || n >= p.budget.computed+recomputeGap {
		p.budget = p.divide(n)
	}
	way = slices.Index(p.ways, rng.Pick(key.Of("mutation"), Guided, Guided, Guided, Branches))
	if way >= 0 && key.Chance(1, mutateOneIn) {
		return way, choose(key.Of("scenario"), p.budget.mutated)
	}
	return p.byWorth(key), choose(key.Of("scenario"), p.budget.drawn)
}

// divide turns shares of time into shares of runs, by each scenario's mean cost.
func (p *portfolio) divide(n uint64) *budget {
	var shares, owned, discovery []float64
	for i, s := range p.scenarios {
		own, fresh := p.corpus.code.credit(s)
		shares, owned = append(shares, share(s)), append(owned, own)
		discovery = append(discovery, fresh/(p.spent[i].cost+1))
	}
	normalize(shares)
	normalize(owned)
	normalize(discovery)
	b := &budget{computed: n}
	for i, spent := range p.spent {
		perRun := p.meanCost(spent)
		b.drawn = append(b.drawn, (byShare*shares[i]+byOwnCode*owned[i]+byDiscovery*discovery[i])/perRun)
		b.mutated = append(b.mutated, (discovery[i]+shares[i]/10)/perRun)
	}
	return b
}

// meanCost assumes the mean of all runs for a scenario whose first outcome is still to come.
func (p *portfolio) meanCost(s spending) float64 {
	if s.runs == 0 {
		for _, other := range p.spent {
			s.runs, s.cost = s.runs+other.runs, s.cost+other.cost
		}
	}
	return 1 + s.cost/s.runs
}

// normalize scales weights to a sum of 1, unless all are zero.
func normalize(weights []float64) {
	sum := 0.0
	for _, w := range weights {
		sum += w
	}
	for i := 0; sum > 0 && i < len(weights); i++ {
		weights[i] /= sum
	}
}
