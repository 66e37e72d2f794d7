//go:build zoobreak_exact

package exact_test

import (
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// leadsByName resolves names and dials through package net, and starts again with a new client after each disconnect or error.
func leadsByName(p *guest.Process, _ []workloads.Op) {
	for ; p.Running(); time.Sleep(200 * time.Millisecond) {
		var disconnects atomic.Int32
		count := func(e zk.Event) {
			if e.State == zk.StateDisconnected {
				disconnects.Add(1)
			}
		}
		conn, _, err := zk.Connect([]string{"zookeeper:2181"}, 4*time.Second, zk.WithLogger(p), zk.WithEventCallback(count))
		if err != nil {
			continue
		}
		if _, err := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
			p.Leading("/leader")
			before := disconnects.Load()
			conn.ExistsW("/leader")
			for p.Running() && disconnects.Load() == before {
				time.Sleep(100 * time.Millisecond)
			}
			p.NotLeading("/leader")
		}
		conn.Close()
	}
}

func TestProductionFaultsReachALibraryThatDialsByItself(t *testing.T) {
	s := scenarios.Guests("production", 3, 2, 4*time.Second, 10*time.Second, leadsByName)
	s.Production, s.Faults.Max = true, 0
	mattered := map[string]int{}
	for seed := range uint64(24) {
		out := run(t, s, s.Draw(seed))
		require.Empty(t, out.Findings(), seed)
		require.Equal(t, out.Digest, run(t, s, s.Draw(seed)).Digest, seed)
		for _, f := range out.Faults {
			mattered[f.Kind] += f.Mattered
		}
	}
	for _, kind := range []string{"expire", "reset", "kill"} {
		require.Positive(t, mattered[kind], kind)
	}
	require.Positive(t, mattered["dnsfail"]+mattered["dnsslow"])
}
