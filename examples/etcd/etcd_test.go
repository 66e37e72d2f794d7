package etcd_test

import (
	"flag"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/examples/etcd/guarantees"
	"github.com/zoobreak/zoobreak/examples/etcd/internal/workload"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/zootest"
)

const duration = 10 * time.Second

// TestEtcd checks etcd itself against its documented guarantees.
func TestEtcd(t *testing.T) {
	needTierB(t)
	t.Run("three", func(t *testing.T) { huntCluster(t, 3, zootest.Seeds(5)) })
	t.Run("one", func(t *testing.T) { huntCluster(t, 1, zootest.Seeds(3)) })
}

type knownBug struct{ signature, reason string }

// knownBugs are the findings in the newest release that README.md traces to etcd's source.
var knownBugs = []knownBug{
	{guarantees.EarlierProgress, "etcd may confirm a new watch before it sends a progress notification that it had already queued"},
	{guarantees.LostConfiguration, "a member that crashes between creating its log and writing the first entries restarts without peers"},
	{guarantees.EmptyStoreHashes, "if no key exists, HashKV includes revisions that a running compaction has not deleted yet"},
}

// huntCluster accepts the known bugs in a long hunt, so that it gets past them. A single seed or a plan shows them.
func huntCluster(t *testing.T, members int, options ...zootest.Option) {
	t.Helper()
	if flag.Lookup("zoobreak.seeds").Value.String() != "" || flag.Lookup("zoobreak.for").Value.String() != "" {
		for _, bug := range knownBugs {
			options = append(options, zootest.Accept(bug.signature, bug.reason))
		}
	}
	zootest.HuntScenario(t, workload.Scenario(members, duration), options...)
}

func needTierB(t testing.TB) {
	if !guest.Exact {
		t.Skip("etcd needs the simulated sockets and disk of tier B: run this test with: go tool zoobreak test")
	}
}
