package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *script) failDisk(server int) {
	s.log.Fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "failwrite"}, Hosts: &history.Hosts{Servers: []int{server}}})
}

// audit reports a server that has only the nodes of some transactions.
func (s *script) audit(server int, has ...wire.Zxid) {
	w := &walk{zxid: zxid(1, 2), nodes: nodes{}}
	for _, z := range has {
		w.nodes[pathOf(z)] = node{data: "data", created: z, modified: z}
	}
	s.compare(server, w)
}

func TestAnAuditComparesTheTreeWithTheCommittedOrder(t *testing.T) {
	s, _ := twoWrites()
	require.Equal(t, outcome.Vacuous, s.check(t, "agreement").Verdict, "without an audit nothing passes")
	s.audit(1, zxid(1, 1), zxid(1, 2))
	s.compare(2, &walk{zxid: zxid(1, 2), nodes: s.order.nodesAt(zxid(1, 1)), hidden: []wire.Path{pathOf(zxid(1, 2))}})
	require.Equal(t, outcome.Pass, s.check(t, "agreement").Verdict)
	s.audit(3, zxid(1, 2))
	require.Equal(t, []string{"prefix-agreement: divergent-state"}, s.signatures(t, "agreement"))
	require.Contains(t, s.check(t, "agreement").Findings[0].Message, "/0x100000001 is missing")
}

func TestADivergentTreeIsNamedByTheLog(t *testing.T) {
	s, _ := twoWrites()
	s.failDisk(2)
	s.store(2, 1, zxid(1, 2))
	s.restart(2)
	s.audit(2, zxid(1, 2))
	require.Equal(t, []string{"prefix-agreement: divergent-state (ZOOKEEPER-4882)"}, s.signatures(t, "agreement"))

	s, _ = twoWrites()
	s.store(2, 1, zxid(1, 2))
	s.restart(2)
	s.audit(2, zxid(1, 2))
	require.Equal(t, []string{"prefix-agreement: divergent-state (unexplained hole)"}, s.signatures(t, "agreement"))

	s, _ = twoWrites()
	s.store(2, 1, zxid(1, 1), zxid(1, 2), zxid(1, 1))
	s.restart(2)
	require.Empty(t, s.signatures(t, "agreement"), "a log alone is no finding")
	s.prints(2, "ERROR DataTree - Message:Digests are not matching. Value is Zxid. Last value:1")
	require.Equal(t, []string{"prefix-agreement: digest mismatch (ZOOKEEPER-4712)"}, s.signatures(t, "agreement"))
}

func TestEveryServerMustServeAfterTheFaults(t *testing.T) {
	s, _ := twoWrites()
	s.log.Fact(history.Fact{Kind: history.Healed})
	s.audit(1, zxid(1, 1), zxid(1, 2))
	require.Equal(t, outcome.Pass, s.check(t, "liveness").Verdict)
	(&Auditor{observer: s.Observer, server: 2}).GiveUp()
	require.Equal(t, []string{"progress-after-heal: a server does not serve"}, s.signatures(t, "liveness"))
}

func TestWhichExceptionsAreFindings(t *testing.T) {
	const frame = "\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:1)"
	for _, c := range []struct {
		first, exception string
		diskFails        bool
		want             string
	}{
		{"WARN Learner - Exception when following the leader", "java.io.EOFException", false, ""},
		{"WARN Learner - Exception when following the leader", "java.lang.NullPointerException: x", false, "NullPointerException in Learner.syncWithLeader (ZOOKEEPER-4394)"},
		{"ERROR T - Severe unrecoverable error, from thread : S", "java.io.IOException: x", false, "IOException in Learner.syncWithLeader"},
		{"ERROR T - Severe unrecoverable error, from thread : S", "java.io.IOException: x", true, ""},
		{"ERROR T - Severe unrecoverable error, from thread : FollowerRequestProcessor:2", "java.net.SocketException: Broken pipe", false, ""},
		{"ERROR T - Severe unrecoverable error, from thread : SyncThread:2", "java.net.SocketException: Broken pipe", false, "SocketException in Learner.syncWithLeader"},
		{"INFO T - all is well", `Exception in thread "t" java.lang.IllegalStateException`, false, "IllegalStateException in Learner.syncWithLeader"},
	} {
		s := newScript()
		if c.diskFails {
			s.failDisk(1)
		}
		s.prints(1, c.first, c.exception, "\tat java.base/java.io.DataInputStream.readInt(DataInputStream.java:1)", frame)
		if got := s.signatures(t, LogChecker); c.want == "" {
			require.Empty(t, got, c.first)
		} else {
			require.Equal(t, []string{"server-exception: " + c.want}, got)
		}
	}
}

func TestAServerThatAnEmptyLogStopsIsReportedAndRepaired(t *testing.T) {
	s := newScript()
	s.servers[0].disk.WriteFile("version-2/log.100000001", nil, 0o644)
	s.prints(1, "ERROR QuorumPeer - Unable to load database on disk", "java.io.EOFException",
		"\tat org.apache.zookeeper.server.persistence.FileHeader.deserialize(FileHeader.java:1)",
		"ERROR QuorumPeerMain - Unexpected exception, exiting abnormally", "java.lang.RuntimeException: x")
	s.log.Fact(history.Fact{Kind: history.ProcessFailed, Client: -1, Guest: &history.Guest{Failure: &history.ProcessFailure{Exit: "exit code 1"}}})
	got := s.signatures(t, LogChecker)
	require.Equal(t, []string{"server-exit: EOFException in FileHeader.deserialize (ZOOKEEPER-2332)"}, got)
	require.True(t, IsTransient(got[0]))
	require.NotContains(t, s.servers[0].disk.Files(), "version-2/log.100000001")
}
