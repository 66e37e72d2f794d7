package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

func TestANewLeaderCommitsItsHistoryWhenItHasAQuorum(t *testing.T) {
	s, l := twoWrites()
	l.propose(zxid(1, 3))
	next := s.link(1, 2).send(typeDiff, zxid(1, 3)).commit(zxid(1, 3)).newLeader(2)
	require.Equal(t, []wire.Zxid{zxid(1, 1), zxid(1, 2)}, s.applied(), "the COMMIT in a DIFF proves nothing")
	next.send(typeUpToDate, 0).commit(zxid(2, 1))
	require.Equal(t, []wire.Zxid{zxid(1, 1), zxid(1, 2), zxid(1, 3), zxid(2, 1)}, s.applied())
}

func TestAnUncommittedProposalMayBeDiscarded(t *testing.T) {
	s, l := twoWrites()
	s.reply("create", zxid(1, 2))
	l.propose(zxid(1, 3))
	s.link(3, 2).send(typeDiff, zxid(1, 3)).commit(zxid(1, 3)).newLeader(2)
	s.link(1, 2).send(typeTrunc, zxid(1, 2)).established(3)
	require.Equal(t, outcome.Pass, s.check(t, "durability").Verdict)
}

func TestAReplyShowsACommitThatWasNeverSent(t *testing.T) {
	s, l := twoWrites()
	l.propose(zxid(1, 3))
	var e wire.Encoder
	mark := e.Begin()
	(&wire.ConnectResponse{Session: 7, Password: []byte("secret")}).Encode(&e)
	e.End(mark)
	mark = e.Begin()
	(&wire.Reply{Xid: 1, Zxid: zxid(1, 3)}).Encode(&e, wire.OpDelete)
	e.End(mark)
	s.Tap(3, ClientPort).Sent(0, e.Buf)
	require.Contains(t, s.applied(), zxid(1, 3))
	require.Equal(t, "secret", string(s.passwords[7]))
}

func TestATransactionInsideASnapshotIsReadFromTheLog(t *testing.T) {
	for _, logged := range []bool{true, false} {
		s, _ := twoWrites()
		if s.reply("create", zxid(1, 2)); logged {
			s.store(3, 1, zxid(1, 1), zxid(1, 2), zxid(1, 3))
		}
		s.link(3, 2).send(typeSnap, zxid(1, 3)).raw([]byte("any bytes" + snapshotEnd)).established(2)
		want := map[bool]outcome.Verdict{true: outcome.Pass, false: outcome.Unknown}[logged]
		require.Equal(t, want, s.check(t, "durability").Verdict)
		require.Equal(t, logged, len(s.applied()) == 3)
	}
}

func TestALostWriteIsNamedByItsCause(t *testing.T) {
	for want, c := range map[string]struct {
		reply     string
		epoch     wire.Epoch
		committed bool // by the first leader
	}{
		"write lost (ZOOKEEPER-4643)":                 {"create", 2, true},
		"write lost (ZOOKEEPER-4646)":                 {"getData", 1, false},
		"write lost":                                  {"create", 1, true},
		"committed transaction lost (ZOOKEEPER-4643)": {"", 2, true},
	} {
		s := newScript()
		if l := s.link(3, 1).send(typeDiff, 0).established(1).commit(zxid(1, 1)).propose(zxid(1, 2)); c.committed {
			l.send(typeCommit, zxid(1, 2))
		}
		if s.link(3, 2).send(typeDiff, zxid(1, 2)).commit(zxid(1, 2)).established(2); c.reply != "" {
			s.reply(c.reply, zxid(1, 2))
		}
		s.store(2, c.epoch, zxid(1, 1))
		s.restart(2)
		s.link(2, 1).send(typeTrunc, zxid(1, 1)).established(3)
		require.Equal(t, []string{"acked-write-durable: " + want}, s.signatures(t, "durability"))
		require.Equal(t, outcome.Unknown, s.check(t, "agreement").Verdict)
	}
}

func TestAnEarlyAckMattersOnlyToALeaderWithoutAQuorum(t *testing.T) {
	s, _ := twoWrites()
	s.link(3, 2).send(typeDiff, zxid(1, 2)).commit(zxid(1, 2)).newLeader(1).ack(zxid(1, 2))
	require.Empty(t, s.signatures(t, LogChecker))
	s.link(3, 2).send(typeDiff, zxid(1, 2)).commit(zxid(1, 2)).newLeader(2).ack(zxid(1, 2))
	require.Equal(t, []string{"server-ack-order: the leader does not count a follower (ZOOKEEPER-4685)"}, s.signatures(t, LogChecker))
}

func TestASessionsNodesGoInTheOrderOfItsTransaction(t *testing.T) {
	all := nodes{"/a": {owner: 7}, "/b": {owner: 7}, "/c": {owner: 7}, "/other": {owner: 8}}
	var gone []wire.Path
	for _, c := range all.apply(tree.Txn{Op: wire.OpCloseSession, Session: 7, Deletes: []wire.Path{"/c", "/a"}}) {
		gone = append(gone, c.Path)
	}
	require.Equal(t, []wire.Path{"/c", "/a", "/b"}, gone)
}
