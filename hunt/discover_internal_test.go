package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestABusyLoopEndsOnlyAHuntThatDoesNotKeepGoing(t *testing.T) {
	loop := Found{Finding: outcome.Finding{Rule: programs.BusyLoop, Class: outcome.Bug, Signature: "busy-loop: in f"}}
	loop.Scenario = &scenarios.Scenario{}
	for _, keepGoing := range []bool{false, true} {
		h := &hunt{Config: Config{KeepGoing: keepGoing}}
		require.Equal(t, !keepGoing, h.ends(loop))
	}
}
