package apache

import (
	"bytes"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/zkdata"
	"github.com/zoobreak/zoobreak/wire"
)

// The types of the packets between a leader and a follower or an observer that are evidence.
const (
	typeProposal     = 2
	typeAck          = 3
	typeCommit       = 4
	typeInform       = 8 // a committed transaction, for an observer
	typeCommitConfig = 9 // COMMITANDACTIVATE
	typeNewLeader    = 10
	typeFollowerInfo = 11
	typeUpToDate     = 12
	typeDiff         = 13
	typeTrunc        = 14
	typeSnap         = 15
	typeObserverInfo = 16
	typeAckEpoch     = 18
	typeInformConfig = 19 // INFORMANDACTIVATE
)

// snapshotEnd follows the snapshot that a leader sends after SNAP.
const snapshotEnd = "\x00\x00\x00\x0aBenWasHere"

type packet struct {
	kind int32
	zxid wire.Zxid
	data []byte
}

// packets cuts one direction of a connection into packets. They have no length, so an incomplete one is known by failing to decode.
type packets struct {
	buffer     []byte
	inSnapshot bool
}

func (s *packets) feed(b []byte, handle func(packet)) {
	for s.buffer = append(s.buffer, b...); s.skipSnapshot(); {
		d := wire.NewDecoder(s.buffer)
		p := packet{d.Int32(), wire.Zxid(d.Int64()), d.Bytes()}
		for identities := d.Int32(); identities > 0 && d.Err() == nil; identities-- {
			d.View()
			d.View()
		}
		if d.Err() != nil {
			return
		}
		s.buffer, s.inSnapshot = d.Rest(), p.kind == typeSnap
		handle(p)
	}
}

// skipSnapshot reports whether the buffer begins with a packet.
func (s *packets) skipSnapshot() bool {
	if !s.inSnapshot {
		return true
	}
	_, rest, found := bytes.Cut(s.buffer, []byte(snapshotEnd))
	if found {
		s.buffer, s.inSnapshot = rest, false
	}
	return found
}

// quorumTap is at the leader's end of the connection from a follower or an observer. There a COMMIT is seen before anybody can act on it.
type quorumTap struct {
	observer         *Observer
	leader, follower int
	sent, got        packets
	feed             feed
	sync             packet         // DIFF, TRUNC or SNAP
	history          wire.Zxid      // the last transaction that the follower has been sent
	epoch            wire.Epoch     // of NEWLEADER; 0 before that
	answered         bool           // the first ACK after NEWLEADER has arrived
	counts           bool           // for the quorum of NEWLEADER
	members          *quorum.Config // in NEWLEADER, if they can change
}

func (t *quorumTap) Sent(_ clock.Instant, b []byte) { t.sent.feed(b, t.fromLeader) }
func (t *quorumTap) Got(_ clock.Instant, b []byte)  { t.got.feed(b, t.fromFollower) }
func (t *quorumTap) Broken(clock.Instant)           {}

func (t *quorumTap) fromLeader(p packet) {
	t.feed.fromMaster(p)
	switch o := t.observer; p.kind {
	case typeDiff, typeTrunc, typeSnap:
		t.sync, t.history = p, p.zxid
	case typeProposal:
		x, err := zkdata.DecodeTxn(p.data)
		if err != nil {
			o.step(t.leader, unreadable, p.zxid, "proposes %s, which zoobreak cannot read: %v", p.zxid, err)
			return
		}
		if t.history = p.zxid; p.zxid.Epoch() == t.epoch {
			o.establish(t.leader, t.epoch)
		}
		o.proposed(t.leader, x)
	case typeNewLeader:
		t.newLeader(p)
	case typeUpToDate:
		o.establish(t.leader, t.epoch)
		o.admits(t.leader, t.follower, t.epoch, t.members)
	case typeCommit, typeCommitConfig, typeInform, typeInformConfig: // a voter has been sent the proposal
		if p.zxid.Epoch() == t.epoch { // a DIFF has a COMMIT for the leader's whole log, which no quorum need have yet
			o.committed(t.leader, p.zxid)
		}
	}
}

func (t *quorumTap) newLeader(p packet) {
	o, id := t.observer, quorum.ID(t.follower)
	if o.settings.Reconfig {
		t.members = parseMembers(p.data)
	}
	t.epoch, t.counts = p.zxid.Epoch(), o.members.Votes(id) || t.members != nil && t.members.Votes(id)
	o.order.begins(t.leader, t.epoch, t.history, t.members)
	t.describeSync()
	o.checkAccepted(o.servers[t.leader-1], t.epoch)
}

func (t *quorumTap) describeSync() {
	name, what := sendsDiff, "a DIFF up to "+t.history.String()
	switch t.sync.kind {
	case typeTrunc:
		name, what = sendsTrunc, "TRUNC "+t.sync.zxid.String()
		if t.history != t.sync.zxid {
			what += ", the history up to " + t.history.String()
		}
	case typeSnap:
		name, what = sendsSnap, "a SNAP, to replace its tree, with the history up to "+t.history.String()
	}
	t.observer.step(t.leader, name, t.history, "sends server %d %s, and NEWLEADER of epoch %d", t.follower, what, t.epoch)
}

func (t *quorumTap) fromFollower(p packet) {
	o := t.observer
	t.feed.fromLearner(p)
	switch t.follower = t.feed.learner; {
	case p.kind != typeAck || !t.counts || t.follower < 1 || t.follower > len(o.servers):
	case p.zxid == wire.MakeZxid(t.epoch, 0):
		s := o.servers[t.follower-1]
		if !t.answered && o.order.epoch < t.epoch {
			o.step(t.leader, getsAck, t.history, "receives server %d's ACK of NEWLEADER, for the history up to %s", t.follower, t.history)
			o.checkObserverAck(s, t.history)
		}
		s.accepted, t.answered = max(s.accepted, t.epoch), true
	case !t.answered && o.order.epoch < t.epoch: // a leader that has its quorum does not look at the zxid
		t.answered = true
		o.step(t.follower, earlyAck, p.zxid, "acknowledges the proposal %s before NEWLEADER of epoch %d, so server %d does not count it for its quorum", p.zxid, t.epoch, t.leader)
	}
}

// clientTap is at a server's end of a client's connection. A leader's reply shows a commit even if the leader dies before
// it has sent COMMIT.
type clientTap struct {
	observer *Observer
	server   int
	frames   wire.Framer
	greeted  bool
	session  wire.SessionID
	readOnly bool // such a server shows its whole log, committed or not

	requests wire.Framer
	opened   bool // the first request has arrived, which has no xid
	waiting  []int32
}

func (t *clientTap) Broken(clock.Instant) {}

func (t *clientTap) Got(_ clock.Instant, b []byte) {
	t.requests.Feed(b)
	for frame, ok, _ := t.requests.Next(); ok; frame, ok, _ = t.requests.Next() {
		if xid := wire.NewDecoder(frame).Int32(); t.opened && xid > 0 {
			t.waiting = append(t.waiting, xid)
		}
		t.opened = true
	}
}

// answers takes the xid of a reply.
func (t *clientTap) answers(xid int32) {
	i := slices.Index(t.waiting, xid)
	switch o := t.observer; {
	case i <= 0 || o.settings.Rules.FewerKnownCauses:
	case slices.Contains(o.order.moved, request{t.session, t.waiting[0]}):
		o.step(t.server, skipsMoved, 0, "answers the request with xid %d, and not %d, which the leader has refused because the session has moved", xid, t.waiting[0])
	default:
		o.step(t.server, skipsReply, 0, "answers the request with xid %d, and has not answered %d", xid, t.waiting[0])
	}
	t.waiting = t.waiting[i+1:]
}

func (t *clientTap) Sent(_ clock.Instant, b []byte) {
	t.frames.Feed(b)
	for frame, ok, _ := t.frames.Next(); ok && !t.readOnly; frame, ok, _ = t.frames.Next() {
		if t.greeted {
			h := wire.DecodeReplyHeader(wire.NewDecoder(frame))
			t.answers(h.Xid)
			t.observer.replied(t.server, h.Zxid)
		} else if r, err := wire.DecodeConnectResponse(frame); err == nil && r.Session != 0 {
			t.observer.passwords[r.Session], t.session, t.readOnly = r.Password, r.Session, r.ReadOnly
		}
		t.greeted = true
	}
}
