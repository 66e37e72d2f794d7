package spec

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestShortSettleIsAcceptedAndBlamesNoCorrectServer(t *testing.T) {
	t.Parallel()
	s, _, err := Read([]byte(`{"scenario":1,"name":"mine","like":"servers","settle":"1s"}`))
	require.NoError(t, err)
	require.Equal(t, time.Second, s.Settle)
	seen := map[outcome.Verdict]bool{}
	for seed := uint64(1); seed <= 300 && !(seen[outcome.Pass] && seen[outcome.Unknown]); seed++ {
		out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{})
		require.Empty(t, out.Findings(), "seed %d", seed)
		seen[out.Verdict] = true
	}
	require.True(t, seen[outcome.Pass] && seen[outcome.Unknown], "verdicts: %v", seen)
}
