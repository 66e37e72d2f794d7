package invariants_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/history"
)

func TestHierarchicalQuorums(t *testing.T) {
	t.Parallel()
	c := &history.Hosts{Servers: []int{1, 2, 3, 4, 5}}
	enough := func(servers ...int) bool {
		return invariants.QuorumOf(c)(func(id int) bool { return slices.Contains(servers, id) })
	}
	require.True(t, enough(2, 3, 5))
	require.False(t, enough(1, 4))

	c.Weights = []history.Weight{{Server: 1, Group: 1, Weight: 3}, {Server: 2, Group: 1, Weight: 1}, {Server: 3, Group: 1, Weight: 1}, {Server: 4, Group: 2, Weight: 1}, {Server: 5, Group: 3}}
	require.True(t, enough(1, 4), "the third group has no weight")
	require.False(t, enough(2, 3, 4, 5), "two of five in the first group")
	require.False(t, enough(1, 2, 3, 5), "one of two groups")
}
