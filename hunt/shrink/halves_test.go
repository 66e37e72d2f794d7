package shrink_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

const tenth = clock.Span(100 * time.Millisecond)

// crowdedPlan returns a costly plan with 48 resets of four patterns, and the clues of a run in which all fired.
func crowdedPlan() (*scenarios.Scenario, *scenarios.Plan, *shrink.Clues) {
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Faults, p.Ops, p.Duration, p.Root = nil, nil, 100*tenth, &resolved.Root{Noise: 1}
	p.Engine = scenarios.Engine
	run := &shrink.Clues{Evidence: map[string][]shrink.Event{"lost": {{Begin: 95 * tenth, End: 95 * tenth}}}}
	for i := range 48 {
		at, pattern := clock.Span(2*i+1)*tenth, []string{"basic", "holds", "lost-replies", "lost-requests"}[i%4]
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Reset, Who: fault.Client(1), At: at, Pattern: pattern})
		run.Faults = append(run.Faults, shrink.Fault{Index: i, Begin: at, End: at})
	}
	return s, p, run
}

func TestCostlyPlansShrinkByHalvesAndByPatterns(t *testing.T) {
	_, p, run := crowdedPlan()
	for name, c := range map[string]struct {
		needed     []int
		left, runs int
	}{
		"one":                {[]int{17}, 1, 10},
		"three of a pattern": {[]int{1, 5, 9}, 3, 13},
		"of two patterns":    {[]int{0, 5, 9}, 6, 16},
	} {
		lacks := func(q *scenarios.Plan) func(int) bool {
			return func(i int) bool { return !slices.Contains(q.Faults, p.Faults[i]) }
		}
		small, runs := unlimited.Guess(p, run, "lost", func(q *scenarios.Plan) bool { return !slices.ContainsFunc(c.needed, lacks(q)) }, 100)
		require.Len(t, small.Faults, c.left, name)
		require.LessOrEqual(t, runs, c.runs, name)
	}
}

func TestOneLongCutReplacesFaultsThatAreOnlyNeededTogether(t *testing.T) {
	for name, drawnCutAt := range map[string]clock.Span{"after the set-up": 0, "where a needless one was drawn": 5 * tenth} {
		_, p, run := crowdedPlan()
		run.Requests = func([]byte) caveats.Timetable { return caveats.Timetable{{Class: "exists:/lock"}} }
		needed, enoughAt := []fault.Clause{p.Faults[1], p.Faults[5], p.Faults[9], p.Faults[45]}, 20*tenth
		if drawnCutAt > 0 {
			p.Faults[2] = fault.Clause{Kind: fault.Cut, Who: fault.Client(1), At: drawnCutAt, For: p.Session, Pattern: "lost-session"}
			enoughAt = drawnCutAt
		}
		isLongCut := func(c fault.Clause) bool { return c.Kind == fault.Cut && c.At == enoughAt && c.For >= 2*p.Session }
		small, _ := unlimited.Guess(p, run, "lost", func(q *scenarios.Plan) bool {
			isMissing := func(c fault.Clause) bool { return !slices.Contains(q.Faults, c) }
			return slices.ContainsFunc(q.Faults, isLongCut) || !slices.ContainsFunc(needed, isMissing)
		}, 100)
		require.Len(t, small.Faults, 1, name)
	}
}
