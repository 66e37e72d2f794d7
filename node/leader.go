package node

import (
	"fmt"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/wire"
)

// leader is the state of leading.
type leader struct {
	epoch    wire.Epoch // 0 until a quorum has said which epochs it accepted
	history  wire.Zxid  // the end of the log that NEWLEADER stands for
	active   bool       // a quorum has that log
	deadline clock.Instant
	pingAt   clock.Instant

	learners []*learner        // in the order they connected
	accepted map[ID]wire.Epoch // discovery: who said what, this server included
	acked    map[ID]bool       // discovery: who accepted the epoch
	synced   map[ID]bool       // who has the history

	outstanding []proposed // in order, not committed
	proposed    Sizes
	ownLogged   wire.Zxid // this server's own acknowledgement
	changes     *prep.View
	sessions    *sessions
	syncs       []pendingSync
	attaching   []attaching // to sessions that are not committed yet
	rounds      rounds
	reapAt      clock.Instant

	successor ID            // 0, unless a configuration in force lets this server lead no more
	resignBy  clock.Instant // then: it leaves, even if others have not
}

// learner is a server on the other end of a quorum link.
type learner struct {
	id         ID
	conn       Conn
	observer   bool // it has no vote: it gets what is committed, and counts nowhere (A28.7)
	ackedEpoch bool
	last       wire.Zxid // the end of its log, as of ACKEPOCH; then as of NEWLEADER
	uncut      wire.Zxid // up to here its log cannot be taken back
	feed       *feed     // of the history, until it has been sent that
	forwarding bool      // it has been sent the history; from now on it gets everything
	synced     bool      // it has the history on disk
	serving    bool      // it was sent UPTODATE
	logged     wire.Zxid // what it acknowledged
	round      int64     // the last that it answered
	heard      clock.Instant
	asked      []clock.Instant // when it was sent the pings that it has not answered, in order, since it serves
}

func (n *Node) lead() {
	n.role = Leading
	n.fact(Leading.fact())
	n.leader = &leader{
		proposed: noSizes,
		deadline: n.now.Mono.Add(n.ticks(n.cfg.InitLimit)), pingAt: n.now.Mono.Add(n.cfg.Tick / 2),
		accepted: map[ID]wire.Epoch{n.cfg.ID: n.acceptedEpoch}, acked: map[ID]bool{}, synced: map[ID]bool{},
	}
	n.snapshotWrongly()
	n.chooseEpoch()
}

// hearLearner handles a packet from a learner, or from one that wants to become it.
func (n *Node) hearLearner(c Conn, p packet) {
	ld := n.leader
	l := ld.learner(c)
	switch {
	case l == nil && (p.typ == followerInfo || p.typ == observerInfo):
		n.welcome(c, p)
		return
	case l == nil:
		n.unexpected(learnerOrder, fmt.Sprintf("%v before FOLLOWERINFO", p.typ))
		n.hangUp(c)
		return
	}
	if s := n.expectFromLearner(l, p); s != "" {
		n.unexpected(learnerOrder, s)
		n.hangUp(c)
		return
	}
	l.heard = n.now.Mono
	switch p.typ {
	case ackEpoch:
		n.hearAckEpoch(l, p)
	case ack:
		n.hearAck(l, p.zxid)
	case ping:
		ld.hearOfClients(n, l, p.data)
		l.round = max(l.round, int64(p.zxid))
		n.confirm()
	case request:
		n.hearForwarded(l, p.data)
	case revalidate:
		n.hearRevalidate(l, p)
	case syncPacket:
		n.syncFor(pendingSync{conn: l.conn, data: p.data})
	}
}

func (ld *leader) learner(c Conn) *learner {
	for _, l := range ld.learners {
		if l.conn == c {
			return l
		}
	}
	return nil
}

// welcome adds a learner. A second connection of the same server replaces the first.
func (n *Node) welcome(c Conn, p packet) {
	ld := n.leader
	d := wire.NewDecoder(p.data)
	id := ID(d.Int32())
	if s := n.expectInfo(id, p); s != "" {
		n.unexpected(learnerOrder, s)
		n.hangUp(c)
		return
	}
	if !n.admits(id, p, d) {
		n.hangUp(c)
		return
	}
	n.known(n.conns[c])
	for _, l := range ld.learners {
		if l.id == id {
			n.sometimes(true, learnerReplaced)
			n.hangUp(l.conn)
			break
		}
	}
	l := &learner{id: id, conn: c, observer: p.typ == observerInfo && !n.votesNext(id), heard: n.now.Mono}
	ld.learners = append(ld.learners, l)
	n.boundJoiners()
	switch accepted := p.zxid.Epoch(); {
	case accepted > ld.epoch && ld.epoch != 0 && !n.cfg.Bugs.Has(bugs.OlderEpochFollowed) && !n.cfg.Bugs.Has(bugs.LaterEpochIgnored):
		// It could not follow this epoch, and would be turned away until the next election. (1)
		// It accepted epoch 7 of a leader that nobody else heard; (2) the others, at 5, have a
		// leader of 6. That one leads again in an epoch that it can accept.
		n.laterEpoch = accepted
		n.look("a learner has accepted a later epoch")
		return
	case ld.epoch != 0:
		n.sendLeaderInfo(l)
		return
	}
	if ld.counts(n, l) {
		ld.accepted[id] = p.zxid.Epoch()
	}
	n.chooseEpoch()
}

// admits reports whether a server may learn here. Where members change, whoever asks may:
// one that is to join must be in sync before. But not one that knows a later configuration:
// this leader's is over, and so is the leader.
func (n *Node) admits(id ID, p packet, d *wire.Decoder) bool {
	if !n.cfg.ReconfigEnabled {
		return n.member(id) && n.voter(id) == (p.typ == followerInfo)
	}
	knows := wire.Zxid(0)
	if len(d.Rest()) > 0 {
		knows = wire.Zxid(d.Int64())
	}
	ahead := knows > n.members.inForce.Version && (n.members.next == nil || knows > n.members.next.Version)
	return d.Err() == nil && !ahead && !n.leader.retired()
}

// counts reports whether a learner's word is that of a voter. One that was an observer in
// the last configuration that it knows logs what is committed, and acknowledges nothing.
func (ld *leader) counts(n *Node, l *learner) bool { return !l.observer || !n.voter(l.id) }

// chooseEpoch picks an epoch newer than any that a quorum has accepted, so that no older
// leader can still gather one (A24). It is durable before anyone hears of it (A28.5, Z42).
func (n *Node) chooseEpoch() {
	ld := n.leader
	said := func(id ID) bool { _, ok := ld.accepted[id]; return ok }
	if ld.epoch != 0 || !n.quorum(said) && !(n.countsEverybody(said) && n.cfg.Bugs.Has(bugs.ObserversPromise)) {
		return
	}
	highest := wire.Epoch(0)
	for _, e := range ld.accepted { //tidy:order-free a maximum
		highest = max(highest, e)
	}
	ld.epoch = max(n.acceptedEpoch, n.laterEpoch) + 1
	// Later than an equal one, too (A28.4). Z41: (1) Server 3 has accepted epoch 5 of a leader that came
	// no further; (2) this server, at 4, would propose 5 as well; (3) server 3 would count for both.
	if highest > ld.epoch || highest == ld.epoch && !n.cfg.Bugs.Has(bugs.EpochProposedAgain) {
		ld.epoch = highest + 1
	}
	ld.expectEpoch(n.cfg.Bugs)
	n.acceptedEpoch, n.acceptedFrom = ld.epoch, n.cfg.ID
	heard := slices.Sorted(maps.Keys(ld.accepted))
	n.persist(n.saveEpochWrongly(save{promised: ld.epoch, leader: n.cfg.ID, heard: heard}, []SaveOp{{Kind: SetAcceptedEpoch, Epoch: ld.epoch}}))
	for _, l := range ld.learners {
		n.sendLeaderInfo(l)
	}
	ld.acked[n.cfg.ID] = true
	n.beginEpoch()
}

// sendLeaderInfo goes through a Save, and so behind the one that keeps the epoch.
func (n *Node) sendLeaderInfo(l *learner) {
	p := packet{typ: leaderInfo, zxid: wire.MakeZxid(n.leader.epoch, 0)}
	if n.votesNext(l.id) {
		p.data = []byte(n.members.next.String())
	}
	n.persist(save{}, nil, Message{Conn: l.conn, Data: p.encode()})
}

// hearAckEpoch counts an acceptance, unless it shows that the learner knows more than
// this server: then this server must not lead (A28.8). What an observer has more than the
// one that a quorum elected was never committed, and is no reason.
func (n *Node) hearAckEpoch(l *learner, p packet) {
	ld := n.leader
	d := wire.NewDecoder(p.data)
	current := wire.Epoch(d.Int64())
	l.last, l.uncut, l.ackedEpoch = p.zxid, wire.Zxid(d.Int64()), true
	if ld.begun() {
		n.synchronise(l)
		return
	}
	more := current > n.currentEpoch || current == n.currentEpoch && p.zxid > n.lastLogged()
	if more && (n.cfg.Bugs.Has(bugs.VotesForCommitted) || n.cfg.Bugs.Has(bugs.LongerHistoryIgnored)) {
		more = false // who is elected leads, with what it has; the learner will cut the rest
	}
	if more && !l.observer && n.voter(l.id) && !n.joinsUnaware(l) {
		n.sometimes(true, longerHistory)
		n.look("a learner has a longer history")
		return
	}
	if current >= 0 && ld.counts(n, l) {
		ld.acked[l.id] = true
	}
	n.beginEpoch()
}

// joinsUnaware reports whether a learner votes only by a pending reconfig that it has not logged. It never stands for election,
// so to resign for it would go on for ever. Nor is there a need: the epoch that it has entered lacks the reconfig, so that epoch
// was established only if a quorum of the old voters entered it too, and one of those makes this server resign.
func (n *Node) joinsUnaware(l *learner) bool {
	next := n.members.next
	return next != nil && !n.members.inForce.Votes(l.id) && l.last < next.Version
}

// begun reports whether a quorum has accepted the epoch.
func (ld *leader) begun() bool { return ld.changes != nil }

// beginEpoch starts the epoch when a quorum has accepted it: this server's log, all of
// it, is the history that the epoch starts from.
func (n *Node) beginEpoch() {
	ld := n.leader
	promised := n.countPromisesWrongly(n.quorum(func(id ID) bool { return ld.acked[id] }))
	if ld.begun() || !promised {
		return
	}
	ld.history = n.lastLogged()
	if n.cfg.Bugs.Has(bugs.EpochBeginsAtCommitted) {
		// (1) A leader commits a write, and dies before it says so; (2) the next one has it, and does not
		// take it for committed until somebody writes again.
		ld.history = n.committed
	}
	ld.deadline = n.now.Mono.Add(n.ticks(n.cfg.InitLimit)) // that a quorum must have by then
	cfg := n.cfg.prep()
	cfg.Ensemble = ensemble{n}
	ld.changes = prep.NewView(cfg, n.tree)
	n.currentEpoch = ld.epoch
	n.persist(n.saveEpochWrongly(save{leading: ld.epoch, adopted: ld.epoch}, []SaveOp{{Kind: SetCurrentEpoch, Epoch: ld.epoch}}))
	for _, l := range append([]*learner(nil), ld.learners...) {
		if l.ackedEpoch {
			n.synchronise(l)
		}
	}
}

func (n *Node) tell(l *learner, p packet) { n.send(l.conn, n.frame(p)) }

// savedOwn counts this server's own disk.
func (ld *leader) savedOwn(n *Node, s save) {
	if s.leading == ld.epoch && s.leading != 0 {
		ld.synced[n.cfg.ID] = true
		n.activate()
	}
	if s.logged > ld.ownLogged {
		ld.ownLogged = s.logged
		n.tryCommit()
	}
	if s.configured > 0 {
		n.activate()
		n.tryCommit()
	}
}

// hearAck counts a learner's disk: for the history, or for a proposal.
func (n *Node) hearAck(l *learner, z wire.Zxid) {
	ld := n.leader
	if z == wire.MakeZxid(ld.epoch, 0) {
		l.synced, l.forwarding = true, true
		if ld.counts(n, l) {
			ld.synced[l.id] = true
		}
		if ld.active {
			n.bringUp(l)
		} else {
			n.activate()
		}
		return
	}
	l.logged = max(l.logged, z)
	n.tryCommit()
}

// activate makes this server the leader in full, when a quorum has its history: all of
// that is committed, and new transactions may follow. Not before: serving earlier would
// show clients what another leader may yet replace (A28.20, A28.22, Z26).
func (n *Node) activate() {
	ld := n.leader
	enough := n.countSyncedWrongly(n.quorum(func(id ID) bool { return ld.synced[id] }))
	if ld.active || !ld.begun() || !enough || n.keepsNext(ld.history) {
		return
	}
	ld.active = true
	n.sometimes(n.members.next != nil, reconfigCompleted)
	n.fact(history.Fact{Kind: history.Established, Epoch: ld.epoch, Zxid: ld.history})
	n.updateVote(n.cfg.ID, ld.epoch)
	n.serveFrom = ld.history
	n.commitConfig()
	n.reached()
	ld.takeOver(n)
	n.commitUpTo(ld.history)
	n.activated(ld.history)
	for _, l := range ld.learners {
		if l.synced {
			n.bringUp(l)
		}
	}
}

// takeOver makes the leader's view of what is outstanding, and of the sessions, include
// the part of the history that is not applied yet, however that came here (A28.28).
func (ld *leader) takeOver(n *Node) {
	ld.sessions = newSessions(n)
	ld.reapAt = n.now.Mono.Add(n.cfg.ContainerCheck)
	behind, _ := n.after(n.tree.Last())
	for i := range behind {
		if !n.cfg.Bugs.Has(bugs.HistoryNotInView) {
			ld.changes.Note(&behind[i])
		}
		if behind[i].Op == wire.OpCreateSession && n.cfg.Bugs.Has(bugs.SessionsUntracked) {
			continue // Z50: the session is open in every tree; nobody here serves it, or ends it
		}
		ld.sessions.apply(n, &behind[i])
	}
}

// bringUp lets a learner that has the history serve.
func (n *Node) bringUp(l *learner) {
	if !l.serving {
		l.serving = true
		p := packet{typ: upToDate}
		if n.leader.retired() {
			p.data = activation{n.leader.successor}.encode(nil)
		}
		n.tell(l, p)
	}
}

// learnerLost forgets a learner. Whether enough are left is judged by leaderHealth.
func (n *Node) learnerLost(c Conn) {
	ld := n.leader
	for i, l := range ld.learners {
		if l.conn == c {
			l.feed.end()
			ld.learners = append(ld.learners[:i:i], ld.learners[i+1:]...)
			delete(ld.synced, l.id)
			if ld.epoch == 0 {
				delete(ld.accepted, l.id)
			}
			if ld.active {
				ld.sessions.outlive(n, l.id)
			}
			return // handOver, and leaderHealth, judge who is left
		}
	}
}

// leaderHealth pings the learners, drops silent ones, and resigns when no quorum is left.
func (n *Node) leaderHealth() bool {
	ld := n.leader
	if !ld.active && ld.deadline <= n.now.Mono {
		n.look("no quorum came to follow it")
		return true
	}
	if n.handOver() {
		return true
	}
	if ld.pingAt > n.now.Mono {
		return false
	}
	ld.pingAt = n.now.Mono.Add(n.cfg.Tick / 2)
	alive := append(make([]ID, 0, 8), n.cfg.ID)
	for _, l := range append(make([]*learner, 0, 8), ld.learners...) {
		if n.givenUp(l) {
			n.hangUp(l.conn)
			continue
		}
		if l.serving || !ld.active {
			alive = append(alive, l.id)
		}
		if l.feed == nil { // who is being sent the history hears enough
			n.ping(l)
		}
	}
	if ld.active && !ld.retired() && !n.quorum(func(id ID) bool { return slices.Contains(alive, id) }) && !n.cfg.Bugs.Has(bugs.LeadsOnAlone) {
		n.look("no quorum follows it any more")
	}
	return true
}

// givenUp reports whether a learner is as good as gone: silent, or alive but without a
// disk that keeps up, so that proposals would wait for it for ever (A26).
func (n *Node) givenUp(l *learner) bool {
	if !l.serving {
		return n.now.Mono.Sub(l.heard) > n.ticks(n.cfg.InitLimit)
	}
	limit := n.ticks(n.cfg.SyncLimit)
	lagging := false
	if out := n.leader.outstanding; len(out) > 0 && !l.observer {
		lagging = l.logged < out[0].zxid && n.now.Mono.Sub(out[0].at) > limit
	}
	silent := n.now.Mono.Sub(l.heard) > limit
	n.sometimes(lagging && !silent, slowDiskGivenUp)
	return lagging || silent
}
