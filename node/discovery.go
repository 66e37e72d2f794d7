package node

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/wire"
)

// Discovery at a follower (A24): it finds the leader that was elected, says which epoch it has
// accepted, and accepts the leader's.

// dialLeader connects when it is time to.
func (n *Node) dialLeader() bool {
	f := n.follower
	if f.dialAt > n.now.Mono {
		return false
	}
	f.dialAt = clock.Never
	n.out.Dials = append(n.out.Dials, Dial{f.leader, QuorumChannel})
	return true
}

func (n *Node) leaderOpened(c Conn) {
	n.follower.conn, n.follower.refused = c, 0
	n.leaderIsThere()
	var e wire.Encoder
	e.Int32(int32(n.cfg.ID))
	if v := n.members.inForce.Version; v > 0 && n.cfg.ReconfigEnabled {
		e.Int64(int64(v))
	}
	p := packet{followerInfo, wire.MakeZxid(n.acceptedEpoch, 0), e.Buf}
	if n.role == Observing {
		p.typ = observerInfo
	}
	n.tellLeader(p)
}

// mostRefused is how many dials in a row may come to nothing, as in ZooKeeper. Where nobody
// refuses them, because the machine is gone, they take long: then syncLimit is enough.
const mostRefused = 5

// leaderRefused tries again to connect, a few times: a leader that is not there at all is not
// waiting for votes. Without an end those that follow vote for it, as settled, until initLimit:
// (1) 3 is elected, and dies before it leads; (2) 1 and 2, a quorum, dial it and have no leader.
func (n *Node) leaderRefused() {
	f := n.follower
	if f.refused++; f.refused >= mostRefused || n.now.Mono.Sub(f.missing) >= n.ticks(n.cfg.SyncLimit) {
		n.look("its leader cannot be reached")
		return
	}
	n.leaderLost()
}

// leaderResigned reports whether a server that is to lead this one looks for another itself, in a
// later round: it has resigned before it led, or has never heard that it was elected. Who was
// sent its history sees the end of the connection.
func (n *Node) leaderResigned(x notification) bool {
	f := n.follower
	return f != nil && !f.acked && x.from == f.leader && x.state == Looking && x.round > n.election.round
}

// overtaken reports whether this server was elected, waits for a quorum, and need not wait any more:
// another server leads in a later round, and so with voters that have left this one. It is told so
// once. Without this it would be of no use for the rest of initLimit.
func (n *Node) overtaken(x notification) bool {
	return n.leader != nil && !n.leader.active && x.state == Leading && x.round > n.election.round && n.voter(x.from)
}

// leaderLost goes back to an election, unless the leader has not begun to lead yet: it may
// still be waiting for better votes, and ends connections until then, so this one is tried again.
// One that has said itself that it leads, by its vote or by LEADERINFO, does not wait for anything: if it ends the second one too, it
// leads no more. Observers have no other sign of that, because nobody tells them a vote unasked.
func (n *Node) leaderLost() {
	f := n.follower
	if f.conn != 0 {
		f.missing, f.deadline = n.now.Mono, f.latest
		f.lost++
	}
	if led := f.settled || f.informed && n.role == Observing; f.syncing || f.acked || led && f.lost > 1 {
		n.look("lost its leader")
		return
	}
	f.conn, f.epoch, f.dialAt = 0, 0, n.now.Mono.Add(redial) // the next connection begins with LEADERINFO again
}

// acceptEpoch promises not to follow a leader of an older epoch. The promise is durable
// before the leader hears of it (A24). An epoch accepted before, from another leader or in
// another life, is acknowledged with -1, so that one server cannot count for two leaders of
// it (A28.6). From the same leader it is the same leadership: a server that leads again
// proposes a later epoch, having kept this one first. So if the first acknowledgement was
// lost with its connection, the second counts.
func (n *Node) acceptEpoch(e wire.Epoch) {
	f := n.follower
	current := n.currentEpoch
	var s save
	var ops []SaveOp
	switch {
	case e < n.acceptedEpoch && !n.cfg.Bugs.Has(bugs.OlderEpochFollowed):
		n.look("its leader's epoch is older than one it accepted")
		return
	case e == n.acceptedEpoch && n.acceptedFrom == f.leader:
		n.sometimes(true, acceptedAgain)
	case e == n.acceptedEpoch && !n.cfg.Bugs.Has(bugs.EpochProposedAgain) && !n.cfg.Bugs.Has(bugs.EpochAcceptedTwice):
		n.sometimes(true, epochAcceptedBefore)
		current = -1
	default:
		n.acceptedEpoch, n.acceptedFrom = e, f.leader
		s.promised, s.leader = e, f.leader
		ops = []SaveOp{{Kind: SetAcceptedEpoch, Epoch: e}}
	}
	if n.cfg.Bugs.Has(bugs.AcceptedEpochUnkept) {
		// Z27: (1) this server accepts epoch 5 of one leader, and restarts; (2) it accepts 5 of another.
		s, ops = save{}, nil
	}
	f.epoch = e
	var enc wire.Encoder
	enc.Int64(int64(current))
	enc.Int64(int64(n.committed))
	n.persist(s, ops, f.toLeader(packet{ackEpoch, n.lastLogged(), enc.Buf}))
}
