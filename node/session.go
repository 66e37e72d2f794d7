package node

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// sessionIDs makes ids that no other server makes, and no earlier life of this one unless
// it had the same calendar and Config.Life: the server in the top byte, then calendar time, then a
// count (A10), which begins with what tells lives apart.
type sessionIDs struct {
	server ID
	life   uint16
	bugs   bugs.Set
	last   wire.SessionID
}

func (s *sessionIDs) next(now clock.Wall) wire.SessionID {
	fresh := wire.SessionID(s.prefix() ^ int64(uint64(now.Millis())<<24>>8) | int64(s.life))
	if s.bugs.Has(bugs.IDsLoseServer) {
		// From April 2022 on the top bit of the 40 is set, and such a shift copies it over the server.
		fresh = wire.SessionID(int64(s.server)<<56 | now.Millis()<<24>>8 | int64(s.life))
	}
	if s.last == 0 {
		s.last = fresh
	} else {
		s.last = max(s.last+1, fresh)
	}
	return s.last
}

// prefix returns the bits that identify the server. A top byte of 255 marks a TTL node, so server 255
// uses 0 and inverts the top bit of the time, which keeps its ids 17 years away from those of server 0.
func (s *sessionIDs) prefix() int64 {
	if uint8(s.server) == 255 {
		return 1 << 55
	}
	return int64(s.server) << 56
}

// freshSession returns an id that no session of the state has. Without a look at the state:
// (1) this server gives out an id; (2) its calendar is set back; (3) it restarts, and gives
// out the same id when the calendar comes to the same millisecond; (4) two clients share a
// session, and the ephemeral nodes of both. Of sessions that have ended, or that only this server
// knew, the state does not tell, and their clients may still come back: so ids have Config.Life in them.
func (n *Node) freshSession() wire.SessionID {
	for {
		id := n.ids.next(n.now.Wall)
		if _, taken := n.Tree().SessionTimeout(id); !taken && !n.isLocal(id) {
			return id
		}
	}
}

// password is derived from the id, so that any server can check it.
func password(s wire.SessionID) []byte {
	var e wire.Encoder
	k := rng.New(uint64(s)).Of("session password")
	e.Int64(int64(k.Int(0).Uint64()))
	e.Int64(int64(k.Int(1).Uint64()))
	return e.Buf
}

// sessions is the leader's view of all sessions: who is alive, and who speaks for whom.
type sessions struct {
	tick   time.Duration
	known  map[wire.SessionID]*session
	expiry expiry           // of those that are not closing
	over   []wire.SessionID // that have run out, and are to be closed
	bugs   bugs.Set
}

type session struct {
	timeout time.Duration
	expires clock.Instant
	closing bool
	made    wire.Zxid // by this transaction of this epoch; 0: it came with the history
	owner   source    // where its client is attached; writes from elsewhere are refused
}

func noSessions(cfg *Config) *sessions {
	return &sessions{tick: cfg.Tick, known: map[wire.SessionID]*session{}, bugs: cfg.Bugs}
}

// newSessions starts with every session of the state, each with a full timeout: a change
// of leader extends lives and never shortens them (A28.31).
func newSessions(n *Node) *sessions {
	s := noSessions(&n.cfg)
	for _, id := range n.tree.Sessions() {
		ms, _ := n.tree.SessionTimeout(id)
		s.add(n, id, ms)
		if s.bugs.Has(bugs.LeaderLetsRunOut) {
			s.lives(id, s.known[id], n.now.Mono)
		}
	}
	return s
}

func (s *sessions) add(n *Node, id wire.SessionID, ms int32) {
	if s.known[id] == nil {
		s.known[id] = &session{}
		s.touch(n, id, ms)
	}
}

// apply follows the transactions as they are applied: a session ends then, not when its
// end is proposed (A28.27).
func (s *sessions) apply(n *Node, x *tree.Txn) {
	switch x.Op {
	case wire.OpCreateSession:
		s.add(n, x.Session, x.TimeoutMillis)
	case wire.OpCloseSession:
		s.forget(x.Session)
	}
}

func (s *sessions) forget(id wire.SessionID) {
	s.close(id)
	delete(s.known, id)
}

// touch gives a session its full timeout again, rounded up to the next tick as ZooKeeper
// does, and reports whether it is alive.
func (s *sessions) touch(n *Node, id wire.SessionID, ms int32) bool {
	x := s.known[id]
	if x != nil && x.closing && s.bugs.Has(bugs.ClosingGoesOn) {
		return true // Z46: its client is let in, for as long as its end takes to be committed
	}
	if x == nil || x.closing {
		return false
	}
	x.timeout = time.Duration(ms) * time.Millisecond
	s.lives(id, x, n.now.Mono.Add(x.timeout))
	return true
}

// lives lets a session run out at the next tick behind an instant.
func (s *sessions) lives(id wire.SessionID, x *session, until clock.Instant) {
	tick := clock.Instant(s.tick)
	at := (until/tick + 1) * tick
	if s.bugs.Has(bugs.TimeoutsCutShort) {
		at = until / tick * tick
	}
	if at != x.expires {
		s.expiry.remove(id, x.expires)
		s.expiry.add(id, at)
		x.expires = at
	}
}

// outlive lets the sessions live whose clients were at a learner that is lost, for as long as
// those may count on them. ZooKeeper does not, and ends sessions whose clients are answered:
//
//  1. What follower F sends to leader L does not arrive any more; F still hears L.
//  2. Client C pings F, is answered, and counts on its session for the whole timeout again.
//  3. L gives up F for its silence. Only now F learns of it, and turns C away.
//  4. C's session has run out meanwhile, and somebody else holds the lock that C believes in.
//
// A server that hears nothing of its leader either answers its clients for syncLimit.
func (s *sessions) outlive(n *Node, lost ID) {
	if s.bugs.Has(bugs.LostLearnerEndsSessions) {
		return
	}
	for id, x := range s.known { //tidy:order-free each session has an instant of its own
		if x.owner.learner == lost && !x.closing {
			s.lives(id, x, n.now.Mono.Add(n.ticks(n.cfg.SyncLimit)+x.timeout))
		}
	}
}

// again touches a session with the timeout that it has.
func (s *sessions) again(n *Node, id wire.SessionID) {
	if x := s.known[id]; x != nil {
		s.touch(n, id, int32(x.timeout/time.Millisecond))
	}
}

// heard touches a session whose client a server has heard from. Only the server that the client is
// attached to knows its timeout. One that it has left still reports the old one, which would end
// the session before the time that the client was granted.
func (s *sessions) heard(n *Node, id wire.SessionID, ms int32, from source) {
	if x := s.known[id]; x != nil && x.owner != (source{}) && x.owner != from {
		s.again(n, id)
		return
	}
	s.touch(n, id, ms)
}

// attach makes from the one who may write for the session.
func (s *sessions) attach(n *Node, id wire.SessionID, ms int32, from source) bool {
	if !s.touch(n, id, ms) {
		return false
	}
	if !s.bugs.Has(bugs.OwnerStays) || s.known[id].owner == (source{}) {
		s.known[id].owner = from
	}
	return true
}

func (s *sessions) close(id wire.SessionID) {
	if x := s.known[id]; x != nil {
		s.expiry.remove(id, x.expires)
		x.closing = true
	}
}

// check refuses requests of sessions that are gone or going, and those from a server that
// the client has left: they may have been delayed there for long (S7).
func (s *sessions) check(id wire.SessionID, req *wire.Request, from source) wire.Code {
	x := s.known[id]
	switch {
	case req.Op == wire.OpCreateSession && x == nil:
		return wire.OK
	case req.Op == wire.OpCreateSession:
		return wire.SessionExpired // the id is taken; the client asks again and gets another
	case x == nil || x.closing && !s.bugs.Has(bugs.ClosingWrites):
		// Z45, if only a session whose end is applied is refused: (1) its end is proposed; (2) a create
		// that the client had sent behind it is judged; (3) the end is applied, then the create;
		// (4) nobody will ever delete that node.
		return wire.SessionExpired
	case x.owner == source{}:
		x.owner = from
	case x.owner != from && !s.bugs.Has(bugs.MovedSessionWrites):
		return wire.SessionMoved
	}
	return wire.OK
}

// expireOne is the expiry stage: it closes one session whose time has run out, or deletes
// the containers and TTL nodes whose time has.
func (n *Node) expireOne() bool { return n.expireSession() || n.expireLocal() || n.reap() }

func (n *Node) expireSession() bool {
	if n.sessionDue() == 0 || n.sessionDue() > n.now.Mono {
		return false
	}
	if n.outOfZxids() {
		return true
	}
	if id, any := n.leader.sessions.overdue(n.now.Mono, n.leader.wouldKnow); any {
		n.sometimes(true, sessionExpired)
		n.fact(history.Fact{Kind: history.SessionExpired, Session: id})
		n.prepare(prep.Request{Request: &wire.Request{Op: wire.OpCloseSession}, Session: id}, n.leader.sessions.known[id].owner)
	}
	return true
}

// wouldKnow reports whether the leader would know by now if the client of a session had been heard of before its
// time ran out. A server tells of its clients when it answers a ping. Without a look at what it has not answered:
//
//  1. What follower F sends to leader L arrives late, but it arrives: L does not give F up.
//  2. Client C pings F, is answered, and counts on its session for the whole timeout again.
//  3. C's session runs out at L. What F says of C is still on its way.
//  4. Somebody else gets the lock that C believes in.
//
// A ping of the last half tick may be on its way at any time: a client is not silent for as long before.
func (ld *leader) wouldKnow(x *session) bool {
	for _, l := range ld.learners {
		if l.id == x.owner.learner && len(l.asked) > 0 {
			return l.asked[0].Add(ld.sessions.tick/2) >= x.expires
		}
	}
	return true
}

// overdue returns a session whose time has run out, if there is one: there may be more. It
// asks again at the next tick for a session of whose client nothing would be known yet.
func (s *sessions) overdue(now clock.Instant, known func(*session) bool) (id wire.SessionID, any bool) {
	for len(s.over) > 0 || s.expiry.due() <= now {
		if len(s.over) == 0 {
			s.over = s.expiry.pop()
		}
		id, s.over = s.over[0], s.over[1:]
		switch x := s.known[id]; {
		case x == nil || x.closing || x.expires > now: // it ended, or was heard of since
		case known(x):
			return id, true
		default:
			tick := clock.Instant(s.tick)
			s.expiry.add(id, (now/tick+1)*tick)
		}
	}
	return 0, false
}

// due returns when the next session may be overdue, or 0.
func (s *sessions) due() clock.Instant {
	switch {
	case len(s.over) > 0:
		return 1 // long since
	case s.expiry.due() < clock.Never:
		return s.expiry.due()
	}
	return 0
}

// expiryDue returns when the expiry stage next has work, or 0 if this server does not judge.
func (n *Node) expiryDue() (due clock.Instant) {
	for _, at := range [...]clock.Instant{n.sessionDue(), n.localDue(), n.reapDue()} {
		if due == 0 || at != 0 && at < due {
			due = at
		}
	}
	return due
}

// expireNow makes a session's time run out. The expiry stage does the rest, as for any other;
// a server that does not judge sessions does nothing.
func (n *Node) expireNow(id wire.SessionID) {
	if n.leader == nil || !n.leader.active {
		return
	}
	s := n.leader.sessions
	if x := s.known[id]; x != nil && !x.closing {
		s.expiry.remove(id, x.expires)
		x.expires = n.now.Mono
		s.over = append(s.over, id)
	}
}

// sessionDue returns when the next session may expire, or 0.
func (n *Node) sessionDue() clock.Instant {
	if n.leader == nil || !n.leader.active {
		return 0
	}
	return n.leader.sessions.due()
}

// hearOfClients takes in what a learner answers to a ping: the sessions that it has heard from, if it serves.
func (ld *leader) hearOfClients(n *Node, l *learner, data []byte) {
	if len(data) == 0 {
		return // to a ping of before it was told to serve
	}
	l.asked = slices.Delete(l.asked, 0, min(1, len(l.asked)))
	d := wire.NewDecoder(data)
	for range d.Int32() {
		if d.Err() != nil || ld.sessions == nil {
			return
		}
		ld.sessions.heard(n, wire.SessionID(d.Int64()), d.Int32(), source{learner: l.id})
	}
}

// hearForwarded prepares a write that a learner's client asked for.
func (n *Node) hearForwarded(l *learner, data []byte) {
	q, err := decodeForwarded(data)
	if err != nil || !n.leader.active {
		return
	}
	n.leader.sessions.again(n, q.Session)
	n.prepare(q, source{learner: l.id})
}

// hearRevalidate answers whether a session may attach to a learner.
func (n *Node) hearRevalidate(l *learner, p packet) {
	if !n.leader.active {
		return
	}
	d := wire.NewDecoder(p.data)
	id, ms := wire.SessionID(d.Int64()), d.Int32()
	n.attach(attaching{id: id, millis: ms, from: source{learner: l.id}, answer: func(valid bool) {
		var e wire.Encoder
		e.Int64(int64(id))
		e.Bool(valid)
		n.tell(l, packet{typ: revalidate, data: e.Buf})
	}})
}
