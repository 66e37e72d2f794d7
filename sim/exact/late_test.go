//go:build zoobreak_exact

package exact_test

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/zootest"
)

// notifier drops a reply that nobody waits for yet, unless its channel has room.
func notifier(room int, lost *atomic.Int64) zootest.Cluster {
	c := jobCluster(false)
	c.Clients[0].Run = func(p *zootest.Process) {
		for p.Context().Err() == nil {
			replies := make(chan bool, room)
			time.AfterFunc(5*time.Millisecond, func() {
				select {
				case replies <- true:
				default:
					lost.Add(1)
					close(replies)
				}
			})
			<-replies
			time.Sleep(time.Second)
		}
	}
	return c
}

func TestALateGoroutineLosesARace(t *testing.T) {
	failures := func(room int, threads bool) (failed, delays int) {
		var lost atomic.Int64
		s := notifier(room, &lost).Scenario().WithoutFaults()
		s.Settings.AddIf(threads, settings.Threads)
		for seed := uint64(1); seed <= 10; seed++ {
			out := run(t, s, s.Draw(seed))
			require.Equal(t, out.Digest, run(t, s, s.Draw(seed)).Digest, seed)
			for _, f := range out.Faults {
				delays += f.Mattered
			}
		}
		return int(lost.Load()), delays
	}
	failed, _ := failures(0, false)
	require.Zero(t, failed, "no order of goroutines shows it")
	failed, _ = failures(0, true)
	require.Positive(t, failed)
	failed, delays := failures(1, true)
	require.Zero(t, failed)
	require.Positive(t, delays)
}
