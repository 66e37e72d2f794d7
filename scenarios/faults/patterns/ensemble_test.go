package patterns

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestEachDescriptionGetsAllItsSeedsInOrder(t *testing.T) {
	turns := map[bool]uint64{}
	for seed := uint64(1); seed <= 200; seed++ {
		turn, ofZooKeeper := ShareSeed(seed)
		turns[ofZooKeeper]++
		require.Equal(t, turns[ofZooKeeper], turn, "seed %d", seed)
		if seed == 20 {
			assert.Equal(t, map[bool]uint64{true: 15, false: 5}, turns)
		}
	}
	assert.Equal(t, map[bool]uint64{true: 106, false: 94}, turns)
}

func TestFaultsOfTheEnsembleNameItsUsers(t *testing.T) {
	s := testSystem("beside", false)
	s.Users = []int{-6, -7, 2}
	named := map[int]bool{}
	for turn := uint64(1); turn <= 40; turn++ {
		for _, c := range allFaults(s, turn) {
			parsed, err := fault.Parse(c.String())
			require.NoError(t, err)
			assert.Equal(t, [2]fault.Who{c.Who, c.Of}, [2]fault.Who{parsed.Who, parsed.Of})
			if c.Who.Kind == "client" {
				named[c.Who.Index] = true
			}
		}
	}
	assert.Equal(t, map[int]bool{-6: true, -7: true, 2: true}, named)
	assert.Equal(t, "server 6 as client", fault.Client(-6).String())
}
