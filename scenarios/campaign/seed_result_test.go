package campaign

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

func TestAnAssertionThatHoldsOnlyInAFurtherRunHasHeld(t *testing.T) {
	run := func(held int) judgedRun {
		assertions := []outcome.Assertion{{Kind: outcome.Sometimes, Name: "it gives up", True: held, False: 1}}
		out := &outcome.Outcome{Verdict: outcome.Pass, Declared: outcome.Declared{{Role: "worker", Assertions: assertions}}}
		return judgedRun{Answer: worker.Answer{Outcome: out}}
	}
	var c Config
	require.Len(t, c.merge([]judgedRun{run(0), run(0)}).Outcome.Declared.NeverHeld(), 1)
	require.Empty(t, c.merge([]judgedRun{run(0), run(1)}).Outcome.Declared.NeverHeld())
}
