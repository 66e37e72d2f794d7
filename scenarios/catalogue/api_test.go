package catalogue

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// On a real server the one change of a rendezvous gives version 1, and the recipe relies on that.
func TestARendezvousHasNoOldVersion(t *testing.T) {
	t.Parallel()
	all := API()
	s := all[slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == "api-configs" })]
	old := map[string]bool{}
	for seed := range uint64(60) {
		p := s.Draw(seed)
		old[p.Workload] = old[p.Workload] || p.Knobs.FirstVersion != 0
	}
	require.Equal(t, map[string]bool{"config": true, "ready-config": true, "rendezvous": false}, old)
}
