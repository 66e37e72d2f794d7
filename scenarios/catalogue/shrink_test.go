package catalogue

import (
	"math/bits"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// shrinkBudget is the runs in which a plan is to become small.
const shrinkBudget = 300

// breaksIn says of plans whether the mistake breaks its rule in them.
func (p Pair) breaksIn(plan *scenarios.Plan) bool {
	out, _ := scenarios.Run(p.Naive, plan, scenarios.Options{})
	return breaks(out, p.Rule)
}

// requireCured replays a shrunk plan on the correct recipe.
func (p Pair) requireCured(b *testing.B, plan *scenarios.Plan) {
	out, _ := scenarios.Run(p.Fixed, p.On(plan, p.Fixed), scenarios.Options{})
	require.False(b, breaks(out, p.Rule), "the correct form of %s fails its shrunk plan", p.ID)
}

// firstBroken is the plan of the first seed that breaks a mistake when it has been cut, or nil.
func (p Pair) firstBroken(seeds uint64, cut func(*scenarios.Plan)) *scenarios.Plan {
	for seed := range seeds {
		plan := p.Naive.Draw(seed + 1)
		if cut(plan); p.breaksIn(plan) {
			return plan
		}
	}
	return nil
}

func elements(p *scenarios.Plan) int { return len(p.Faults) + len(p.Ops) }

// How many faults and operations are left of the first plan that breaks each mistake.
func BenchmarkShrinkMistakes(b *testing.B) {
	var sizes []int
	for b.Loop() {
		for _, p := range Pairs() {
			plan := p.firstBroken(mostRuns, func(*scenarios.Plan) {})
			require.NotNil(b, plan, p.ID)
			small, _ := scenarios.Shrink(plan, p.breaksIn, shrinkBudget)
			p.requireCured(b, small)
			sizes = append(sizes, elements(small))
		}
	}
	slices.Sort(sizes)
	b.ReportMetric(float64(sizes[len(sizes)/2]), "median-elements")
	b.ReportMetric(float64(slices.Max(sizes)), "most-elements")
}

// What shrinking leaves of twenty plans of at most eleven elements, by the smallest subset of them that fails. It can be
// less than 1, since shrinking also changes what it keeps.
func BenchmarkShrinkAgainstBruteForce(b *testing.B) {
	const cases = 20
	for b.Loop() {
		var shrunk, least, tried, worst float64
		for _, p := range Pairs() {
			if tried == cases {
				break
			}
			if plan := p.firstBroken(30, fewElements); plan != nil {
				small, _ := scenarios.Shrink(plan, p.breaksIn, shrinkBudget)
				p.requireCured(b, small)
				is, best := float64(elements(small)), float64(smallestSubset(plan, p.breaksIn))
				shrunk, least, tried, worst = shrunk+is, least+best, tried+1, max(worst, is/max(best, 1))
			}
		}
		require.EqualValues(b, cases, tried)
		b.ReportMetric(shrunk/least, "x-optimal")
		b.ReportMetric(worst, "x-optimal-at-worst")
	}
}

// fewElements leaves the first two faults, and the nine operations that are nearest to the first of them in time.
func fewElements(p *scenarios.Plan) {
	p.Faults = p.Faults[:min(2, len(p.Faults))]
	away := func(i int) int64 {
		d := int64(p.Ops[i].At)
		if len(p.Faults) > 0 {
			d -= int64(p.Faults[0].At)
		}
		return max(d, -d)
	}
	for len(p.Ops) > 9 {
		furthest := 0
		for i := range p.Ops {
			if away(i) > away(furthest) {
				furthest = i
			}
		}
		p.Ops = slices.Delete(p.Ops, furthest, furthest+1)
	}
}

// smallestSubset tries all subsets of the elements of a failing plan, the small ones first.
func smallestSubset(p *scenarios.Plan, fails func(*scenarios.Plan) bool) int {
	for size := 0; ; size++ {
		for set := range uint(1) << elements(p) {
			q := *p
			q.Faults, q.Ops = subset(p.Faults, set), subset(p.Ops, set>>len(p.Faults))
			if bits.OnesCount(set) == size && fails(&q) {
				return size
			}
		}
	}
}

func subset[T any](all []T, set uint) (some []T) {
	for i, x := range all {
		if set>>i&1 == 1 {
			some = append(some, x)
		}
	}
	return some
}
