package etcd_test

import (
	"testing"

	"github.com/zoobreak/zoobreak/examples/etcd/internal/workload"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

// TestEtcd checks etcd itself against its documented guarantees.
func TestEtcd(t *testing.T) {
	needTierB(t)
	t.Run("three", func(t *testing.T) { zootest.HuntScenario(t, workload.Scenario(3), zootest.Seeds(5)) })
	t.Run("one", func(t *testing.T) { zootest.HuntScenario(t, workload.Scenario(1), zootest.Seeds(3)) })
}

func needTierB(t testing.TB) {
	if !guest.Exact {
		t.Skip("etcd needs the simulated sockets and disk of tier B: run this test with: go tool zoobreak test")
	}
}
