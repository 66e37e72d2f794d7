package hunt

import (
	"cmp"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// slowestKept is how many of the slowest runs campaign.json has.
const slowestKept = 10

// sampled reports whether the states of a run are kept. Those of every run would be most of a result; and the seed
// decides, so that shards sample what one hunt would. Seed 1 gives a short hunt a sample too.
func sampled(seed scenarios.Seed) bool {
	return seed.Root == 1 || rng.New(seed.Root).Of("sampled").Chance(1, 17)
}

// Survey counts what only the report of a campaign tells. It keeps no runs but the slowest.
type Survey struct {
	coverage   reports.Coverage
	states     map[uint64]bool
	strategies map[string]*yield
	failing    map[string]int       // runs by signature; one that shows it twice counts once
	costs      map[int]reports.Cost // by the logarithm of the length
	slowest    []reports.SlowRun
}

// yield is what one strategy has come to.
type yield struct {
	reports.Strategy
	marks map[string]bool
}

func newSurvey() *Survey {
	s := &Survey{states: map[uint64]bool{}, strategies: map[string]*yield{}, failing: map[string]int{}, costs: map[int]reports.Cost{}}
	s.coverage.Strikes = map[string][]int{}
	for _, p := range coverage.Phases() {
		s.coverage.Phases = append(s.coverage.Phases, string(p))
	}
	return s
}

func (s *Survey) add(x Run, accept, shown []string) {
	s.addStrikes(x.Strikes)
	s.addStates(x.States)
	s.addCost(x.Cost)
	s.addTime(reports.SlowRun{Scenario: x.Scenario, Seed: x.Seed.String(), Verdict: x.verdict(accept), Events: x.Events, WallNS: x.WallNS})
	y := s.yieldOf(cmp.Or(x.By, search.Swarm))
	y.add(x, shown)
	for _, signature := range shown {
		if s.failing[signature]++; s.failing[signature] == 1 {
			y.First++
		}
	}
}

func (s *Survey) yieldOf(name string) *yield {
	if s.strategies[name] == nil {
		s.strategies[name] = &yield{reports.Strategy{Name: name, Waits: map[string]*reports.Waits{}}, map[string]bool{}}
	}
	return s.strategies[name]
}

func (y *yield) add(x Run, shown []string) {
	y.Failing.Of++
	y.Failing.Shown += min(len(shown), 1)
	y.WallNS += x.WallNS
	for name, n := range x.Marks {
		if n > 0 {
			y.marks[name] = true
		}
	}
	y.Marks = len(y.marks)
	for _, signature := range shown {
		w := cmp.Or(y.Waits[signature], &reports.Waits{Runs: outcome.Spread{}})
		w.Runs.Add(y.Failing.Of - w.Last)
		w.Last, y.Waits[signature] = y.Failing.Of, w
	}
}

func (s *Survey) addStrikes(all []coverage.Strike) {
	c := &s.coverage
	for _, x := range all {
		if c.Strikes[x.Kind] == nil {
			c.Strikes[x.Kind] = make([]int, len(c.Phases))
		}
		if i := slices.Index(c.Phases, string(x.Phase)); i >= 0 { // a file may say anything
			c.Strikes[x.Kind][i]++
		}
	}
}

func (s *Survey) addStates(all []uint64) {
	c := &s.coverage
	c.Sampled += min(len(all), 1)
	for _, id := range all {
		s.states[id] = true
	}
	if len(s.states) > c.States {
		c.States, c.LastNew = len(s.states), c.Sampled
	}
}

// addCost keeps four sums for each doubling of the length.
func (s *Survey) addCost(x trial.Cost) {
	if x.Records <= 0 {
		return
	}
	bin := int(4 * math.Log2(float64(x.Records)))
	c := s.costs[bin]
	s.costs[bin] = reports.Cost{Runs: c.Runs + 1, Records: c.Records + x.Records, ChecksNS: c.ChecksNS + int64(x.Checks), SecondNS: c.SecondNS + int64(x.Second)}
}

func (s *Survey) addTime(r reports.SlowRun) {
	s.slowest = append(s.slowest, r)
	sorting.Stable(s.slowest, func(a, b reports.SlowRun) int { return cmp.Compare(b.WallNS, a.WallNS) })
	s.slowest = s.slowest[:min(len(s.slowest), slowestKept)]
}

// fill enters what was counted into a report.
func (s *Survey) fill(c *reports.Campaign) {
	c.Coverage, c.Slowest, c.Strategies = s.coverage, s.slowest, s.byStrategy()
	for _, bin := range sorting.Keys(s.costs) {
		c.Costs = append(c.Costs, s.costs[bin])
	}
}

func (s *Survey) byStrategy() (all []reports.Strategy) {
	for _, name := range sorting.Keys(s.strategies) {
		all = append(all, s.strategies[name].Strategy)
	}
	return all
}
