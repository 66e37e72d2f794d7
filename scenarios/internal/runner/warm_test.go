package runner

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyACostlyStartHasAWarmUp(t *testing.T) {
	steps := func(steady, burst, at int) int {
		var calls []int
		for i := range warmUpSamples + 1 {
			calls = append(calls, 5000+i*steady+burst*min(1, i/at))
		}
		return stepsToWarmUp(calls)
	}
	require.Equal(t, 7, steps(20, 3000, 7))
	require.Equal(t, 7, steps(5000, 3000, 7))
	require.Zero(t, steps(20, 500, 7), "a cheap start")
	require.Zero(t, steps(5000, 0, 7), "a busy program")
	require.Zero(t, steps(20, 3000, 45), "work that comes later is no start")
}
