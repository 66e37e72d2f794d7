package shrink_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestAnImpatientSearchEndsOnlyWhenItStopsGaining(t *testing.T) {
	s, p, _ := crowdedPlan()
	limits := shrink.LimitsOf(s, p, shrink.Premises{})
	never := func(*scenarios.Plan) bool { return false }
	_, patient := limits.ShrinkBriefly(p, never, 200)
	_, impatient := limits.Impatient().ShrinkBriefly(p, never, 200)
	require.Greater(t, patient, len(p.Faults))
	require.Equal(t, 20, impatient)

	needed := []fault.Clause{p.Faults[3], p.Faults[20], p.Faults[41]}
	small, runs := limits.Impatient().ShrinkBriefly(p, func(q *scenarios.Plan) bool {
		return !slices.ContainsFunc(needed, func(c fault.Clause) bool { return !slices.Contains(q.Faults, c) })
	}, 200)
	require.Equal(t, needed, small.Faults)
	require.Greater(t, runs, impatient)
}
