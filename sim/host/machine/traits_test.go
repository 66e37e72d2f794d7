package machine_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/machine"
)

func TestNoTwoHostsShareATrait(t *testing.T) {
	require.Less(t, machine.MaxSkew, sim.LocalLink.Min, "a message could arrive before it was sent")
	for seed := range uint64(10) {
		var others []machine.Traits
		for number := -9; number < 39; number++ {
			a := machine.DrawTraits(rng.New(seed).Int(uint64(number)), number)
			require.True(t, 0 <= a.Skew && a.Skew < machine.MaxSkew, a.Skew)
			for _, b := range others {
				if (a.Skew-b.Skew).Abs() < time.Microsecond || a.Uptime == b.Uptime || a.PID == b.PID || a.Port == b.Port {
					t.Fatalf("seed %d: %+v and %+v", seed, a, b)
				}
			}
			others = append(others, a)
		}
	}
}
