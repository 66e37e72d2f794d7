package scenarios_test

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/clues"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestGuessesFindTheFaultsOfAFailureInFewShortRuns(t *testing.T) {
	const sec = clock.Span(time.Second)
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Faults, p.Ops, p.Duration = nil, nil, 30*sec
	run := &clues.Run{Evidence: map[string][]clues.Event{"lost": {{Begin: 12 * sec, End: 12 * sec}}}}
	for i := range 20 {
		at := clock.Span(i) * sec
		p.Faults = append(p.Faults, fault.Clause{Kind: fault.Reset, Who: fault.Client(1), At: at})
		run.Faults = append(run.Faults, clues.Fault{Index: i, Begin: at, End: at})
	}
	for name, c := range map[string]struct{ from, to, runs int }{
		"no fault":             {0, 0, 2},
		"the nearest":          {12, 13, 3},
		"one that is long ago": {4, 5, 9},
		"two in a row":         {4, 6, 10},
	} {
		needed := p.Faults[c.from:c.to]
		fails := func(q *scenarios.Plan) bool {
			require.Less(t, q.Duration, 13*sec, "no run goes on long after the violation")
			return !slices.ContainsFunc(needed, func(f fault.Clause) bool { return !slices.Contains(q.Faults, f) })
		}
		small, runs := private.Of(s).Guess(p, run, "lost", fails, 100)
		require.Equal(t, needed, small.Faults, name)
		require.LessOrEqual(t, runs, c.runs, name)
	}
	same, _ := private.Of(s).Guess(p, run, "lost", func(*scenarios.Plan) bool { return false }, 100)
	require.Same(t, p, same, "a guess counts only if it fails")
}

func TestBriefShrinkingRemovesFaultsThatOnlyDecideARace(t *testing.T) {
	s := scenarios.Servers()
	p := s.Draw(1)
	p.Ops, p.Faults = nil, []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1)}, {Kind: fault.Reset, Who: fault.Client(2)}}
	fails := func(q *scenarios.Plan) bool { return len(q.Faults) == 2 || q.Noise[0].Key == 2 }
	small, _ := private.Of(s).ShrinkBriefly(p, p.Duration, fails, 30)
	require.Empty(t, small.Faults)
}

func TestAPlanNeedsNoNoise(t *testing.T) {
	p := scenarios.Servers().Draw(1)
	p.Noise = scenarios.Noise{{Key: 1}}
	text := bytes.Replace(p.Compact(), []byte(`"noise":1,`), nil, 1)
	require.NotContains(t, string(text), "noise")
	read, err := scenarios.ParsePlan(text)
	require.NoError(t, err)
	require.Equal(t, p.JSON(), read.JSON())
}
