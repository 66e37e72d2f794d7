package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Each message is expected in some states of the conversation, and in no others.
func TestMessagesAreExpectedInTheirStates(t *testing.T) {
	states := []struct {
		name string
		follower
		legal []packetType
	}{
		{"connected", follower{}, []packetType{leaderInfo, ping}},
		{"epoch accepted", follower{epoch: 1}, []packetType{leaderInfo, diff, trunc, snap, ping}},
		{"in the state", follower{epoch: 1, syncing: true, arriving: tree.NewLoader()}, []packetType{snapChunk, ping}},
		{"in the history", follower{epoch: 1, syncing: true}, []packetType{proposal, commit, newLeader, ping}},
		{"history acknowledged", follower{epoch: 1, syncing: true, acked: true}, []packetType{proposal, commit, inform, upToDate, ping}},
		{"serving", follower{epoch: 1, syncing: true, acked: true, serving: true}, []packetType{proposal, commit, inform, ping}},
	}
	for _, s := range states {
		for _, p := range []packetType{leaderInfo, diff, trunc, snap, snapChunk, proposal, commit, inform, newLeader, upToDate, ping, ack, followerInfo} {
			n := &Node{follower: &s.follower}
			rule, v := n.violationByLeader(packet{typ: p, zxid: map[packetType]wire.Zxid{newLeader: wire.MakeZxid(1, 0)}[p]})
			if isLegal(s.legal, p) {
				require.Empty(t, v, "%s: %v", s.name, p)
			} else {
				require.Equal(t, leaderOrder, rule)
				require.NotEmpty(t, v, "%s: %v", s.name, p)
			}
		}
	}
}

func TestLearnersSayWhatIsTheirsToSay(t *testing.T) {
	n := leaderOf(t)
	n.leader.synced = map[ID]bool{2: true}
	fresh, accepted := &learner{id: 2}, &learner{id: 2, ackedEpoch: true}
	serving := &learner{id: 2, ackedEpoch: true, forwarding: true, serving: true}
	for _, c := range []struct {
		from  *learner
		legal []packetType
	}{
		{fresh, []packetType{ackEpoch, ping}},
		{accepted, []packetType{ping}},
		{serving, []packetType{ping, ack, request, revalidate, syncPacket}},
	} {
		for p := range packetNames {
			if s := n.expectFromLearner(c.from, packet{typ: p}); isLegal(c.legal, p) {
				require.Empty(t, s, "%v", p)
			} else {
				require.NotEmpty(t, s, "%v", p)
			}
		}
	}
	n.leader.epoch = 0
	require.Contains(t, n.expectFromLearner(fresh, packet{typ: ackEpoch}), "ACKEPOCH")
}

func isLegal(legal []packetType, p packetType) bool {
	for _, l := range legal {
		if l == p {
			return true
		}
	}
	return false
}

func TestCommitsAreOfWhatWasProposed(t *testing.T) {
	z := func(c uint32) wire.Zxid { return wire.MakeZxid(1, c) }
	n := &Node{log: []tree.Txn{{Zxid: z(1)}, {Zxid: z(2)}}, follower: &follower{commitTo: z(1)}}
	require.Empty(t, n.expectCommit(z(2)))
	require.Contains(t, n.expectCommit(z(3)), "but the last proposal is")
	require.Contains(t, n.expectCommit(0), "after that of")
}

func TestAcknowledgementsAreOfWhatWasSent(t *testing.T) {
	n := leaderOf(t)
	last, history := n.lastLogged(), wire.MakeZxid(n.leader.epoch, 0)
	sent := &learner{id: 2, forwarding: true}
	require.Empty(t, n.expectAck(sent, history))
	require.Contains(t, n.expectAck(sent, last), "server 2 acknowledges 0x100000006 before NEWLEADER")
	n.leader.synced = map[ID]bool{2: true}
	require.Empty(t, n.expectAck(sent, last))
	require.Contains(t, n.expectAck(sent, last+1), "server 2 acknowledges")
	require.Contains(t, n.expectAck(&learner{id: 2}, history), "was sent nothing")
	observer := &learner{id: 4, forwarding: true, observer: true}
	require.Empty(t, n.expectAck(observer, history))
	require.Contains(t, n.expectAck(observer, last), "server 4 acknowledges")
}

// The counter of an epoch never runs into the epoch (A28.34): the leader gives up, and the
// next epoch begins at 1.
func TestAnEpochEndsWithItsZxids(t *testing.T) {
	n := leaderOf(t)
	n.role, n.base = Leading, wire.MakeZxid(2, 1<<32-2)
	write := prep.Request{Request: &wire.Request{Op: wire.OpCreate, Path: "/x"}, Session: 7}
	n.prepare(write, source{})
	require.Equal(t, wire.MakeZxid(2, 1<<32-1), n.lastLogged())
	require.Equal(t, Leading, n.role)
	n.prepare(write, source{})
	require.Equal(t, Looking, n.role)
	require.Equal(t, wire.MakeZxid(2, 1<<32-1), n.lastLogged())
}

// A leader that only waits for the others to leave proposes nothing, not even what is due.
func TestARetiredLeaderReapsNothing(t *testing.T) {
	n := leaderOf(t)
	n.tree.Apply(&tree.Txn{Op: wire.OpCreateTTL, Path: "/ttl", TTLMillis: 1, ParentCversion: 3, Zxid: wire.MakeZxid(1, 7)})
	n.cfg.ContainerCheck, n.leader.reapAt, n.now = time.Second, 1, clock.Now{Mono: 1, Wall: clock.Wall(time.Minute)}
	n.leader.successor = 2
	require.False(t, n.reap())
	require.Empty(t, n.leader.outstanding)
	n.leader.successor = 0
	require.True(t, n.reap())
	require.Len(t, n.leader.outstanding, 1)
}

// The request that makes a session global may meet the end of the epoch: its client is sent
// away, and nothing of it is waited for.
func TestAnUpgradeThatEndsTheEpochLeavesNothingWaiting(t *testing.T) {
	c := newCluster(t)
	c.tell("local 3", "upgrade 3", "elect", "client 1 connect 3", "run")
	n := c.servers[3].node
	n.log, n.base = nil, wire.MakeZxid(n.leader.epoch, lastCounter)
	c.tell("client 1 create -e /mine")
	require.Contains(t, c.out.String(), "its epoch has no zxids left")
	require.Empty(t, n.clients.all)
	require.Zero(t, n.WaitingBytes())
}
