package planner

import (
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
