package hunt

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestASavedPlanHasOneLineForEachFault(t *testing.T) {
	plan, err := scenarios.ParsePlan([]byte(`{"version": 1, "scenario": "lock", "seed": "1", "servers": 3, "clients": 1, "duration": "8s",
		"session_timeout": "4s", "faults": [{"kind": "reset", "who": "client 1", "at": "1.9s"}], "ops": []}`))
	require.NoError(t, err)
	large := *plan
	large.Faults = slices.Repeat(plan.Faults, 20)
	lines := func(shrunk, original *scenarios.Plan) int {
		r := &Repro{Version: ReproVersion, Signature: "a\n      {\n      }", Plan: shrunk, Neighbors: &neighbors.Stored{Original: original}}
		require.JSONEq(t, string(Encode(r)), string(r.JSON()))
		return bytes.Count(r.JSON(), []byte("\n"))
	}
	require.Equal(t, lines(plan, plan)+19, lines(plan, &large))
	require.Equal(t, lines(plan, plan)+19, lines(&large, plan))
}
