package scenarios_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestEveryOtherPlanOfAStockServerOmitsZeroTails(t *testing.T) {
	omitted := func(r scenarios.Role) (seeds []uint64) {
		r.Name, r.Count = "store", 1
		s := scenarios.Cluster(&scenarios.Service{Name: "store", Roles: []scenarios.Role{r}}, time.Second, time.Second)
		for seed := range uint64(5) {
			if s.Draw(seed).Knobs.NoZeroTails {
				seeds = append(seeds, seed)
			}
		}
		return seeds
	}
	stock := &scenarios.Command{Args: []string{"store"}}
	require.Equal(t, []uint64{1, 3}, omitted(scenarios.Role{Command: stock, Disk: true}))
	require.Empty(t, omitted(scenarios.Role{Command: stock}))
	require.Empty(t, omitted(scenarios.Role{Run: func(*guest.Process) {}, Disk: true}))
}
