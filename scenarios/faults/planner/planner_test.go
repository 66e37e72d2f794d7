package planner

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

func TestEachSeedJudgesAnObservingRunThatFailed(t *testing.T) {
	for _, failed := range []bool{true, false} {
		p, judged := New(7, func(t Try) Outline { return Outline{Exists: t.Pattern == "", AtTriggers: true} }), false
		for try, ok := p.Next(); ok; try, ok = p.Next() {
			judged = judged || try.OfRoot && try.Purpose == Search
			p.Learn(try, patterns.Observation{Complete: true, Failed: failed && try.OfRoot})
		}
		require.Equal(t, failed, judged)
	}
}

func TestKillsWaitForTheQuietRestart(t *testing.T) {
	for _, cannotStartTwice := range []bool{true, false} {
		outline := func(t Try) Outline {
			return Outline{Exists: t.Pattern == "" || t.Pattern == patterns.QuietRestart, HasUnaskedKills: !t.WithoutKills}
		}
		var order []string
		p := New(44, outline)
		for try, ok := p.Next(); ok; try, ok = p.Next() {
			order = append(order, fmt.Sprintf("%d %s %s", try.Seed, try.Purpose, try.Pattern))
			require.Equal(t, cannotStartTwice && try.Purpose == Search, try.WithoutKills)
			p.Learn(try, patterns.Observation{Complete: true, CannotStartTwice: cannotStartTwice && try.Pattern == patterns.QuietRestart})
		}
		require.Equal(t, []string{"1 observe ", "1 observe quiet-restart", "44 search "}, order)
	}
}
