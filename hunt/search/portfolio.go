package search

import "github.com/zoobreak/zoobreak/internal/lib/rng"

// portfolio lets several strategies take turns, on several scenarios, as often as each pays: by what it has found in the
// zoo of bugs, and by what it comes to in this hunt that nobody has come to before, for what its runs cost. Nobody is left out
// for good, because a failure need not be where what is new is.
type portfolio struct {
	deck
	corpus *corpus
	ways   []string
	pay    [][]account // by strategy, by scenario
	spent  []spending  // by scenario
	budget *budget     // nil without code coverage
}

// spending is what all runs of a scenario have cost.
type spending struct{ runs, cost float64 }

// account is what came of the runs of one strategy on one scenario. Both fade, since what is new becomes rare.
type account struct{ gained, cost float64 }

const (
	fade   = 0.98
	earned = 4 // one run in so many goes where most was new; the others give each scenario as much time
)

// worth is how many turns a strategy gets for one of another that comes to as much that is new. New states alone
// mislead: a changed plan has many and repeats most of a run that has passed. The turns go by the hardest of those
// bugs of the zoo that may be used for tuning. Dense plans show most of them, and aftershocks one more that is rare in all
// others; with equal turns, those that learn found a fifth of what priorities and swarm did.
var worth = map[string]float64{Dense: 20, Aftershocks: 6, Swarm: 5, Uniform: 5, Priorities: 3, Branches: 1, Crashes: 1, Guided: 1}

func newPortfolio(d deck, ways []string) *portfolio {
	p := &portfolio{deck: d, corpus: newCorpus(), ways: ways, spent: make([]spending, len(d.scenarios))}
	for range p.ways {
		p.pay = append(p.pay, make([]account, len(d.scenarios)))
	}
	return p
}

// Next begins with a run of each scenario; nothing is known before.
func (p *portfolio) Next(n uint64) Try {
	all := uint64(len(p.scenarios))
	if n < all {
		return Try{Scenario: p.scenarios[n], Plan: p.swarm(p.scenarios[n], p.first), By: Swarm}
	}
	key := p.key.Int(n)
	way, which := p.choose(n)
	s := p.scenarios[which]
	if draw := p.anew(p.ways[way]); draw != nil {
		return Try{Scenario: s, Plan: draw(s, p.first+n), By: p.ways[way]}
	}
	if t, ok := p.corpus.make(p.deck, p.ways[way], s, key); ok {
		return t
	}
	return Try{Scenario: s, Plan: p.swarm(s, p.first+n), By: Swarm, Sweep: p.ways[way] == Crashes && len(crashes(s)) > 0}
}

// choose returns a strategy and a scenario.
func (p *portfolio) choose(n uint64) (way, which int) {
	key := p.key.Of("turn").Int(n)
	if p.corpus.code.known() {
		return p.byCode(n, key)
	}
	if key.Chance(1, earned) {
		return p.byPay(key)
	}
	var cheap []float64
	for i, s := range p.spent {
		cheap = append(cheap, share(p.scenarios[i])*(s.runs+1)/(s.cost+1))
	}
	return p.byWorth(key), choose(key.Of("cheap"), cheap)
}

// byWorth returns a strategy.
func (p *portfolio) byWorth(key rng.Key) int {
	var ways []float64
	for _, name := range p.ways {
		ways = append(ways, worth[name])
	}
	return choose(key.Of("way"), ways)
}

// byPay prefers the pairs that have lately come to most for what they cost.
func (p *portfolio) byPay(key rng.Key) (way, which int) {
	var weights []float64
	for i, row := range p.pay {
		for _, a := range row {
			weights = append(weights, worth[p.ways[i]]*(a.gained+1)/(a.cost+1))
		}
	}
	i := choose(key.Of("pays"), weights)
	return i / len(p.scenarios), i % len(p.scenarios)
}

// Learn implements Strategy.
func (p *portfolio) Learn(t Try, s Seen) {
	gained, which := p.corpus.learn(t, s), p.index(t.Scenario)
	p.spent[which].runs++
	p.spent[which].cost += s.cost()
	for i, way := range p.ways {
		if way == t.By {
			a := &p.pay[i][which]
			a.gained, a.cost = a.gained*fade+float64(gained), a.cost*fade+s.cost()
		}
	}
}
