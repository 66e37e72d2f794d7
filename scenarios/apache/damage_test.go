package apache

import (
	"hash/adler32"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/wire"
)

// snapshots gives a server intact snapshots of an empty tree.
func (s *script) snapshots(server int, all ...wire.Zxid) {
	e := wire.Encoder{Buf: []byte("ZKSN\x00\x00\x00\x02\x00\x00\x00\x00\x00\x00\x00\x00")}
	e.Int64(0) // no sessions and no ACLs
	e.String("/")
	e.Int64(int64(adler32.Checksum(e.Buf)))
	e.String("/")
	for _, z := range all {
		s.servers[server-1].disk.WriteFile(snapshotFile(z), e.Buf, 0o644)
	}
}

func (s *script) tear(server int, all ...wire.Zxid) {
	for _, z := range all {
		s.servers[server-1].disk.WriteFile(snapshotFile(z), []byte("ZKSN"), 0o644)
	}
}

func (s *script) crash(server int) {
	s.Stopped(server)
	s.Started(server)
}

func TestASnapshotThatALeaderOverwritesNamesALoss(t *testing.T) {
	for _, stored := range []bool{false, true} {
		s, _ := twoWrites()
		s.settings.Rules.FewerKnownCauses = stored
		s.link(3, 2).send(typeDiff, zxid(1, 2)).established(2)
		s.store(2, 2)
		s.snapshots(2, 0, zxid(1, 2))
		s.prints(2, "INFO QuorumPeer - LEADING")
		s.tear(2, zxid(1, 2))
		s.crash(2)
		s.link(2, 1).send(typeTrunc, 0).established(3)
		want := map[bool]string{false: " (overwritten snapshot)"}[stored]
		require.Equal(t, []string{"acked-write-durable: committed transaction lost" + want}, s.signatures(t, "durability"))
	}
}

func TestALogThatIsDeletedWhileItsServerServesNamesALoss(t *testing.T) {
	for server, want := range map[int]string{3: " (deleted log)", 2: ""} {
		s, _ := twoWrites()
		s.snapshots(server, zxid(1, 1))
		s.prints(server, "WARN FileTxnLog - Delete empty tail log file to recover from corruption file: log.100000002")
		s.crash(server)
		s.link(server, 1).send(typeTrunc, zxid(1, 1)).established(2)
		require.Equal(t, []string{"acked-write-durable: committed transaction lost" + want}, s.signatures(t, "durability"))
	}
}

func TestALostEndOfALogNamesADivergentTree(t *testing.T) {
	for _, recovered := range []bool{true, false} {
		s, l := twoWrites()
		l.commit(zxid(1, 3))
		s.snapshots(2, 0)
		if s.store(2, 1, zxid(1, 1), zxid(1, 2)); recovered {
			s.crash(2)
		}
		s.store(2, 1, zxid(1, 1), zxid(1, 3))
		s.crash(2)
		s.audit(2, zxid(1, 1), zxid(1, 3))
		want := map[bool]string{true: " (unsynced recovery)", false: " (unexplained hole)"}[recovered]
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}

func TestOnlyAPurgeExplainsAStartWithoutASnapshot(t *testing.T) {
	for line, want := range map[string]string{"Removing file: x": " (purge before sync)", "": ""} {
		s, _ := twoWrites()
		s.store(1, 1, zxid(1, 2))
		s.snapshots(1, zxid(1, 1), zxid(1, 2))
		s.prints(1, line)
		s.tear(1, zxid(1, 1), zxid(1, 2))
		s.crash(1)
		f := s.failStart(t, "java.io.IOException: No snapshot found", "FileTxnSnapLog.restore")
		require.Equal(t, "server-exit: IOException in FileTxnSnapLog.restore"+want, f.Signature)
	}
}

func TestATruncationAtAZxidThatTheLogLacksNamesADivergentTree(t *testing.T) {
	for first, want := range map[wire.Zxid]string{zxid(1, 1): " (incomplete truncation)", zxid(1, 2): ""} {
		s, _ := twoWrites()
		s.store(2, 1, first, zxid(1, 3))
		s.prints(2, "WARN Learner - Truncating log to get in sync with the leader 0x100000002")
		s.audit(2, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		require.Equal(t, []string{"prefix-agreement: divergent-state" + want}, s.signatures(t, "agreement"))
	}
}

func TestAVoteBehindTheLogNamesALoss(t *testing.T) {
	s, _ := twoWrites()
	s.snapshots(2, 0)
	s.store(2, 2, zxid(1, 1), zxid(1, 2))
	s.prints(2, "INFO FastLeaderElection - New election. My id = 2, proposed zxid=0x100000001")
	s.link(2, 1).send(typeTrunc, zxid(1, 1)).established(3)
	require.Equal(t, []string{"acked-write-durable: committed transaction lost (ZOOKEEPER-4712)"}, s.signatures(t, "durability"))
}

func TestTheHistoryOfAnEpochIsThatOfTheLeaderWithAQuorum(t *testing.T) {
	for _, winnerFirst := range []bool{false, true} {
		s, l := twoWrites()
		l.propose(zxid(1, 3))
		winner := s.link(2, 1).send(typeDiff, zxid(1, 2))
		if winnerFirst {
			winner.newLeader(2)
		}
		s.link(3, 1).send(typeDiff, zxid(1, 3)).newLeader(2)
		if !winnerFirst {
			winner.newLeader(2)
		}
		winner.send(typeUpToDate, 0).commit(zxid(2, 1))
		require.Equal(t, []wire.Zxid{zxid(1, 1), zxid(1, 2), zxid(2, 1)}, s.applied())
	}
}
