package hunt_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
)

func TestAHuntWhoseTimeIsOverAtOnceMakesOneRun(t *testing.T) {
	for _, strategy := range []string{"", search.Uniform} {
		c := hunt.Config{Scenarios: only(servers()), From: 1, For: time.Nanosecond, Strategy: strategy, Pool: newPool(t, 2)}
		summary, _, err := hunt.Hunt(t.Context(), c)
		require.NoError(t, err)
		require.Equal(t, 1, summary.Runs, "strategy %q", strategy)
	}
}
