package search

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Some plans of replication have one server, and no strategy may give them faults of others.
func TestStrategiesKeepToTheServersOfAPlan(t *testing.T) {
	t.Parallel()
	s, single := library.General()[0], 0
	for seed := range uint64(200) {
		if s.Draw(seed).Servers > 1 {
			continue
		}
		single++
		for _, way := range []string{Swarm, Uniform, Priorities, Dense, Aftershocks} {
			require.NoError(t, s.Admit(deck{}.anew(way)(s, seed)), "%s, seed %d", way, seed)
		}
	}
	require.Greater(t, single, 5)
}
