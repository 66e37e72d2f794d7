package outcome_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestSpread(t *testing.T) {
	s := outcome.Spread{}
	require.Zero(t, s.Within(50), "nothing was measured")
	for value := range 100 {
		s.Add(value)
	}
	require.Equal(t, 100, s.Count())
	require.Equal(t, 0, s.Within(1))
	require.Equal(t, 9, s.Within(10), "small values are exact")
	require.Equal(t, 52, s.Within(50), "49 is counted with its neighbours")
	require.Equal(t, 104, s.Within(100))
	s.Add(-1)
	require.Equal(t, 2, s[0])

	text, err := json.Marshal(outcome.Check{Measured: map[string]outcome.Spread{"clients": {1: 3, 20: 1}}})
	require.NoError(t, err)
	require.Contains(t, string(text), `"measured":{"clients":{"1":3,"20":1}}`)
}

// Whatever is measured, and wherever, no percentile is below the true one, or an eighth above it.
func TestSpreadsOfPartsAreThatOfTheWhole(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		values := rapid.SliceOfN(rapid.IntRange(0, 1<<40), 1, 50).Draw(t, "values")
		cut := rapid.IntRange(0, len(values)).Draw(t, "cut")
		whole, parts := outcome.Spread{}, []outcome.Spread{{}, {}}
		for i, v := range values {
			whole.Add(v)
			parts[min(1, i/max(cut, 1))].Add(v)
		}
		parts[0].Join(parts[1])
		require.Equal(t, whole, parts[0])
		slices.Sort(values)
		percent := rapid.IntRange(1, 100).Draw(t, "percent")
		exact := values[(len(values)*percent+99)/100-1]
		require.GreaterOrEqual(t, whole.Within(percent), exact)
		require.LessOrEqual(t, whole.Within(percent), exact+exact/8)
	})
}
