package library_test

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// checkWithFixedSeed gives a commit one verdict, unless the run is a long one or -rapid.seed is set.
func checkWithFixedSeed(t *testing.T, quick int, property func(*rapid.T)) {
	slowtest.RapidChecks(t, quick)
	if seed := flag.Lookup("rapid.seed").Value; seed.String() == "0" && !slowtest.Long() {
		require.NoError(t, seed.Set("1"))
	}
	rapid.Check(t, property)
}

// shrinkAtRandom draws a plan of a correct system, and shrinks it for an imagined bug that any candidate may or may not show.
func shrinkAtRandom(t *rapid.T, all []*scenarios.Scenario) (s *scenarios.Scenario, original, shrunk *scenarios.Plan) {
	key := rng.New(rapid.Uint64().Draw(t, "key"))
	s = rng.Pick(key.Of("scenario"), all...)
	original = s.Draw(rapid.Uint64Min(1).Draw(t, "seed"))
	percent := rapid.SampledFrom([]uint64{30, 10, 60, 100}).Draw(t, "percent that fail")
	runs := uint64(0)
	fails := func(p *scenarios.Plan) bool {
		runs++
		return key.Int(runs).Chance(percent, 100) && s.Admit(p) == nil
	}
	var unlimited *shrink.Limits
	shrunk, _ = unlimited.Shrink(original, fails, rapid.IntRange(1, 200).Draw(t, "budget"), key.Of("quick").Chance(1, 2))
	return s, original, shrunk
}

func requireNoFinding(t *rapid.T, s *scenarios.Scenario, p *scenarios.Plan) {
	out, _ := scenarios.Run(s, p, scenarios.Options{CrossCheck: 1})
	require.Empty(t, out.Findings(), "%s", p.Compact())
}

// Such a plan would stay red after the fix of the bug for which it was shrunk.
func TestNoPlanThatTheShrinkerProposesFailsOnACorrectSystem(t *testing.T) {
	all := library.Passing()
	checkWithFixedSeed(t, 30, func(t *rapid.T) {
		s, _, p := shrinkAtRandom(t, all)
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true, CrossCheck: 1})
		require.Empty(t, out.Findings(), "%s", p.Compact())
		anchored := shrink.Anchor(p, out.History, func(q *scenarios.Plan) bool { return s.Admit(q) == nil }, 10)
		if anchored != p {
			requireNoFinding(t, s, anchored)
		}
	})
}

func TestNoNeighborFailsOnACorrectSystem(t *testing.T) {
	all := library.Passing()
	checkWithFixedSeed(t, 5, func(t *rapid.T) {
		s, original, p := shrinkAtRandom(t, all)
		run := func(q *scenarios.Plan) (neighbors.Trial, error) {
			requireNoFinding(t, s, q)
			return neighbors.Trial{Result: neighbors.Passed}, nil
		}
		set := neighbors.Of(s, p, &neighbors.Stored{Original: original}, nil)
		evidence, err := set.Search(neighbors.Runner{Run: run}, neighbors.Effort{Unmeasured: 5})
		require.NoError(t, err)
		require.Positive(t, evidence.Passed)
	})
}

func TestShrinkingKeepsWhatACorrectSystemNeeds(t *testing.T) {
	p, _ := shrink.Plan(library.Find("api-members").Draw(1), func(*scenarios.Plan) bool { return true }, 400)
	require.True(t, p.Modes.Reconfig, "or the spares cannot join")
	p, _ = shrink.Plan(library.Find("recipe-double-barrier").Draw(1), func(p *scenarios.Plan) bool { return len(p.Ops) > 0 }, 400)
	require.Len(t, p.Ops, 1)
	require.Positive(t, p.Ops[0].Within, "or it waits for ever for the others")
}

func TestSparesThatCannotJoinAreNoReplicas(t *testing.T) {
	s := library.Find("api-members")
	p := s.Draw(2)
	p.Modes.Reconfig, p.Faults, p.Ops = false, nil, nil
	out, _ := scenarios.Run(s, p, scenarios.Options{CrossCheck: 1})
	require.Equal(t, outcome.Pass, out.Verdict, out.Findings())
}
