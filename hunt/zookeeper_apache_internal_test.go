package hunt

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestAHuntGoesOnOnlyPastBugsThatTheReleaseIsKnownToHave(t *testing.T) {
	ends := func(known *outcome.KnownBug) bool {
		h := &hunt{seen: []Found{{Scenario: scenarios.Servers(), Finding: outcome.Finding{Class: outcome.Bug, Known: known}}}}
		return h.enough()
	}
	require.True(t, ends(nil))
	require.False(t, ends(&outcome.KnownBug{ID: "ZOOKEEPER-4643"}))
	require.True(t, ends(&outcome.KnownBug{ID: "ZOOKEEPER-4643", Fixed: true}))
}
