package node

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
)

// Fast leader election (A23): everybody tells everybody the best candidate it knows; who
// sees a quorum for one candidate waits a moment for a better one, and goes.

// finalizeWait is how long a server with a quorum waits for a better candidate.
const finalizeWait = 200 * time.Millisecond

// The back-off of repeated notifications, while nobody answers.
const (
	firstResend = 200 * time.Millisecond
	lastResend  = 2 * time.Second
)

// redial is how long a server waits before it tries a failed connection again.
const redial = 100 * time.Millisecond

// vote is a candidate with the history that speaks for it.
type vote struct {
	leader ID
	zxid   wire.Zxid  // the end of its log, durable or not: what it will offer as leader
	epoch  wire.Epoch // its currentEpoch
}

// beats is the total order of candidates. Each clause compares equal in all before it:
// ZOOKEEPER-1419 was a clause that did not, and elections that never ended.
func (v vote) beats(w vote) bool {
	if v.epoch != w.epoch {
		return v.epoch > w.epoch
	}
	if v.zxid != w.zxid {
		return v.zxid > w.zxid
	}
	return v.leader > w.leader
}

// election is the state of looking for a leader, and of telling others who it is.
type election struct {
	round      int64
	vote       vote
	received   map[ID]notification // this round, from servers that look too
	outside    map[ID]notification // from servers that follow or lead
	finalizeAt clock.Instant       // Never: no quorum yet
	resendAt   clock.Instant
	backoff    time.Duration
	inbox      []ballot
	links      map[ID]*electionLink
	linked     []*electionLink // the same, by peer ascending: they are looked through at every event
}

// ballot is a notification, and the connection that it came by.
type ballot struct {
	notification
	by Conn
}

// electionLink is the way to one other server. It keeps no messages: only the vote as it
// is when the link opens matters.
type electionLink struct {
	peer    ID
	conn    Conn // 0: none
	dialing bool
	retryAt clock.Instant // 0: nothing to retry

	behind     int64         // the last round that it was told is over
	unanswered clock.Instant // since when the peer owes an answer to what was said; 0: it owes none
	said       notification  // the last to the peer; for the audit
	heard      notification  // the last from the peer
	heardAt    clock.Instant // when it was first heard
}

// look begins an election. Whatever the server was, it stops being it: clients are sent
// away and quorum links closed. The log keeps its tail, committed or not; the vote
// speaks for all of it (A28.1, A28.2, Z01: a vote for less could lose what a quorum acknowledged).
func (n *Node) look(why string) {
	n.sometimes(n.follower != nil && n.follower.acked && n.lastLogged() > n.committed, lostWithProposals)
	n.sometimes(n.leader != nil && len(n.leader.outstanding) > 0, leftWithProposals)
	n.leaveStale()
	n.leaveRole()
	n.forgetTailWrongly()
	n.role = Looking
	n.readOnly.at = n.readOnlyFrom()
	n.fact(history.Fact{Kind: history.Role, Role: history.Looking, Note: Looking.String() + ": " + why})
	e := &n.election
	e.round++
	e.restart(n, n.ownVote())
	for _, l := range e.linked {
		l.unanswered = 0 // nobody has been asked yet
	}
	n.broadcastVote()
}

func (n *Node) leaveRole() {
	n.moving = false
	n.sendClientsAway()
	if n.follower != nil {
		n.closeConn(n.follower.conn)
		n.follower = nil
	}
	if n.leader != nil {
		for _, l := range n.leader.learners {
			l.feed.end()
			n.closeConn(l.conn)
		}
		n.leader = nil
	}
}

// ownVote is for this server itself, or for nobody if it may not lead: an observer, or a
// participant without weight.
func (n *Node) ownVote() vote {
	if !n.mayLead(n.cfg.ID) {
		return vote{epoch: -1}
	}
	if n.cfg.Bugs.Has(bugs.VotesForCommitted) {
		// (1) A quorum acknowledges a write, and one of it has heard that it is committed, the leader; (2) the
		// leader dies; (3) whoever has the write does not vote for it.
		return vote{leader: n.cfg.ID, zxid: n.committed, epoch: n.currentEpoch}
	}
	return vote{leader: n.cfg.ID, zxid: n.lastLogged(), epoch: n.currentEpoch}
}

// restart forgets the votes of earlier rounds.
func (e *election) restart(n *Node, v vote) {
	e.vote, e.received, e.outside = v, map[ID]notification{}, map[ID]notification{}
	e.finalizeAt, e.backoff = clock.Never, firstResend
	e.resendAt = n.now.Mono.Add(e.backoff)
}

func (n *Node) ownNotification() notification {
	x := notification{from: n.cfg.ID, state: n.role, round: n.election.round, vote: n.election.vote, config: n.members.text}
	if c := n.members.next; c != nil {
		x.next = c.String()
	}
	return x
}

func (n *Node) broadcastVote() {
	n.electOwn()
	n.tellAll()
}

func (n *Node) tellAll() {
	for _, id := range n.voters() {
		if id != n.cfg.ID {
			n.notify(id)
		}
	}
}

// electOwn counts this server's own vote, which alone may be a quorum of one.
func (n *Node) electOwn() {
	n.election.received[n.cfg.ID] = n.ownNotification()
	n.checkQuorum()
}

// notify sends the current vote to one server, by way of a connection if there is none.
func (n *Node) notify(to ID) {
	l := n.election.links[to]
	if l == nil {
		l = n.election.link(to)
	}
	if l.conn != 0 && l.unanswered != 0 && n.now.Mono.Sub(l.unanswered) >= patience && !n.cfg.Bugs.Has(bugs.DeadLinksKept) {
		n.dropLink(l)
	}
	if l.conn != 0 {
		n.say(l)
		return
	}
	if !l.dialing && l.retryAt == 0 {
		l.dialing = true
		n.out.Dials = append(n.out.Dials, Dial{to, ElectionChannel})
	}
}

func (n *Node) say(l *electionLink) {
	l.said = n.ownNotification()
	n.send(l.conn, l.said.encode())
	if n.role == Looking && l.unanswered == 0 {
		l.unanswered = n.now.Mono
	}
}

// patience is how long a link is trusted on which nothing comes of what is said. It is over
// when a word comes that was sent after the longest pause: were it as long as that, a word
// that travels a little faster than the one before would find it not over yet, and the next
// comes a whole pause later.
const patience = lastResend * 3 / 4

// dropLink gives up a connection that seems to lead nowhere; the next word takes a new one.
// Election links are silent for weeks, so something on the way may have forgotten them, and
// neither end is told: TCP would find out after a quarter of an hour of retransmission
// (ZOOKEEPER-1748). Each end has a sign of its own:
//
//   - Who looks for a leader hears no answer, although it asks and asks: its own link is dead.
//   - Who has answered is asked the same again, and again: its answers do not arrive.
func (n *Node) dropLink(l *electionLink) {
	n.closeConn(l.conn)
	l.conn, l.unanswered, l.heardAt = 0, 0, n.now.Mono
}

// heardFrom takes in that a peer is there, and drops the link to it if it keeps asking.
func (n *Node) heardFrom(x notification) {
	l := n.election.links[x.from]
	switch {
	case l == nil:
		return
	case x != l.heard:
		l.heard, l.heardAt = x, n.now.Mono
	case x.state == Looking && l.conn != 0 && n.now.Mono.Sub(l.heardAt) >= patience && !n.cfg.Bugs.Has(bugs.DeadLinksKept):
		n.dropLink(l)
	}
	l.unanswered = 0
}

// electionOpened says what there is to say by now.
func (n *Node) electionOpened(peer ID, c Conn) {
	l := n.election.links[peer]
	l.conn, l.dialing, l.unanswered = c, false, 0
	n.say(l)
}

// electionLost schedules another try if there is anything to say.
func (n *Node) electionLost(peer ID) {
	l := n.election.links[peer]
	l.conn, l.dialing = 0, false
	if n.role == Looking && n.member(peer) {
		l.retryAt = n.now.Mono.Add(redial)
	}
}

// electOne is the election stage: one notification, or one timer that is due.
func (n *Node) electOne() bool {
	e := &n.election
	if len(e.inbox) > 0 {
		x := e.inbox[0]
		e.inbox = e.inbox[1:]
		n.hear(x.notification, x.by)
		return true
	}
	return n.retryLinks() || n.role == Looking && (n.finalize() || n.resend())
}

func (n *Node) retryLinks() bool {
	for _, l := range n.election.linked {
		if l.retryAt != 0 && l.retryAt <= n.now.Mono {
			l.retryAt, l.dialing = 0, true
			n.out.Dials = append(n.out.Dials, Dial{l.peer, ElectionChannel})
			return true
		}
	}
	return false
}

func (n *Node) finalize() bool {
	if n.election.finalizeAt > n.now.Mono {
		return false
	}
	n.elected()
	return true
}

func (n *Node) resend() bool {
	e := &n.election
	if e.resendAt > n.now.Mono {
		return false
	}
	e.backoff = min(2*e.backoff, lastResend)
	e.resendAt = n.now.Mono.Add(e.backoff)
	n.broadcastVote()
	return true
}

// electionDue returns when the election stage next has work, or 0.
func (n *Node) electionDue() clock.Instant {
	due := clock.Never
	for _, l := range n.election.linked {
		if l.retryAt != 0 {
			due = min(due, l.retryAt)
		}
	}
	if n.role == Looking {
		due = min(due, n.election.finalizeAt, n.election.resendAt)
	}
	return due
}

// hear handles a notification. One of a server that has no vote, as an observer, is a
// question: it is answered, and counts nowhere (A28.7).
func (n *Node) hear(x notification, by Conn) {
	n.heardFrom(x)
	if n.leaderResigned(x) {
		n.look("its leader looks for one")
	}
	if n.overtaken(x) {
		n.look("another server leads")
	}
	if n.role == Looking && n.learnConfig(x.config) {
		n.sometimes(true, configHeard)
		n.election.restart(n, n.ownVote()) // other servers count, and this one perhaps no more
		n.broadcastVote()
	}
	switch {
	case n.role != Looking || !n.voter(x.from):
		if x.state == Looking {
			n.answerLooker(x.from, by) // tell it that there is a leader
		}
	case x.state == Looking:
		n.hearCandidate(x)
	default:
		n.hearSettled(x)
	}
}

// answerLooker tells a server the vote. One that is no member is told by the connection
// that it asked by: where it is only its own configuration says.
func (n *Node) answerLooker(from ID, by Conn) {
	if n.member(from) {
		n.notify(from)
	} else if n.conns[by] != nil {
		n.send(by, n.ownNotification().encode())
	}
}

// hearCandidate handles the vote of a server that looks as well.
func (n *Node) hearCandidate(x notification) {
	e := &n.election
	delete(e.outside, x.from) // whatever it said when it followed or led is over
	switch {
	case x.round < e.round:
		n.tellBehind(x.from)
		return
	case x.round > e.round:
		n.sometimes(true, roundAdopted)
		// Not my current vote but my first: what I adopted in an older round may come
		// from a server that is gone.
		e.round = x.round
		before := e.received
		e.restart(n, n.better(x, n.ownVote()))
		if len(before) > 1 && n.cfg.Bugs.Has(bugs.OldVotesCount) {
			e.received = before // (1) 1 votes for 3, and gives it up; (2) 3 counts it still, in the next round
		}
		n.broadcastVote()
	case n.better(x, e.vote) != e.vote:
		n.sometimes(true, voteChanged)
		e.vote = x.vote
		n.broadcastVote()
	}
	e.received[x.from] = x
	n.checkQuorum()
}

// tellBehind tells a voter that its round is over, once: to one that does not know this server
// for a voter, or if this server is none, it is a question, the answer shows the old round
// again, and so on for ever.
func (n *Node) tellBehind(id ID) {
	if !n.voter(n.cfg.ID) || n.election.links[id] != nil && n.election.links[id].behind == n.election.round {
		return
	}
	n.notify(id)
	n.election.links[id].behind = n.election.round
}

// better returns the better of a vote that is heard and another; one for a server that may
// not lead is worse than any.
func (n *Node) better(x notification, b vote) vote {
	if n.beats(x.vote, b) && (n.mayLead(x.vote.leader) || n.mayLeadNext(&x)) {
		return x.vote
	}
	return b
}

// othersMayLead reports whether somebody has logged a change of members that this server has
// not: those whom it brings in may know better. Without it {2 3} agree on 3 before 3 has
// heard of 4, which has the longer log, and needs the vote of 2, which follows 3.
func (n *Node) othersMayLead() bool {
	own := n.election.received[n.cfg.ID].next
	for _, x := range n.election.received { //tidy:order-free any
		if x.next != own && x.next != "" {
			return true
		}
	}
	return false
}

// mayLeadNext reports whether a server may lead by a change of members that somebody else has
// logged, and this server has not. Without it:
//
//  1. {1 2 3} are to become {2 5}, which 1, 3 and 5 have logged, and 2 has not.
//  2. They vote for 5, which has the longest log, and needs 2 for both quorums.
//  3. 5 is a stranger to 2, which votes for another, for ever.
func (n *Node) mayLeadNext(x *notification) bool {
	if x.next == "" || !n.cfg.ReconfigEnabled {
		return false
	}
	c, err := quorum.Parse(x.next)
	return err == nil && c.Version > n.members.inForce.Version && c.MayLead(x.vote.leader)
}

// checkQuorum starts the final wait when a quorum agrees with this server's vote, and
// ends it when that is no longer so.
func (n *Node) checkQuorum() {
	e := &n.election
	agrees := func(id ID) bool {
		x, ok := e.received[id]
		return ok && x.vote == e.vote && e.vote.leader != 0
	}
	switch {
	case !n.quorum(agrees):
		n.sometimes(e.finalizeAt != clock.Never, quorumDissolved)
		e.finalizeAt = clock.Never
	case n.everyVoter(agrees) && !n.othersMayLead():
		e.finalizeAt = n.now.Mono // nobody is left who could know better
	case e.finalizeAt == clock.Never && n.cfg.Bugs.Has(bugs.NoFinalWait):
		// Z66: (1) server 2 leads as soon as 1 votes for it; (2) 1 hears of 3, which is better, and follows
		// that; (3) 2 waits for followers until initLimit.
		e.finalizeAt = n.now.Mono
	case e.finalizeAt == clock.Never:
		e.finalizeAt = n.now.Mono.Add(finalizeWait)
	}
}

// hearSettled handles the vote of a server that follows or leads: join its leader if a
// quorum stands behind it and it says itself that it leads. Without the second half a
// server could follow one that has resigned and whose followers do not know it yet
// (ZOOKEEPER-1514).
func (n *Node) hearSettled(x notification) {
	e := &n.election
	leader := x.vote.leader
	if leader == n.cfg.ID {
		// It follows this server already, having seen the quorum first. Of another round it
		// would follow an earlier life of this server, which is over.
		if x.round == e.round || n.cfg.Bugs.Has(bugs.OldRoundCounts) {
			e.received[x.from] = x
			n.checkQuorum()
		}
		return
	}
	e.outside[x.from] = x
	standsBehind := func(id ID) bool { return e.stands(id, x) }
	if n.cfg.Bugs.Has(bugs.WholeVotesCompared) {
		// Z48: each server's vote has the zxid that it had when it was synchronised. They differ, and nobody
		// is seen to have a quorum.
		standsBehind = func(id ID) bool { return e.outside[id].vote == x.vote }
	}
	// A change of members that this server has logged is not asked: it may be one that the
	// leader has dropped, and who joins learns of it here.
	l, ok := e.outside[leader]
	if (!ok || l.state != Leading) && n.quorumOf(nil, standsBehind) && n.cfg.Bugs.Has(bugs.LeaderNotAsked) {
		l.state, ok = Leading, true // the followers of one that is gone say so
	}
	if !ok || l.state != Leading || !n.quorumOf(nil, standsBehind) {
		return
	}
	n.sometimes(true, settledJoined)
	e.round = x.round
	e.vote = x.vote
	n.elected()
	n.follower.settled = true
}

// stands reports whether a server stands behind the leader of a settled server's vote.
// Rounds and zxids of settled servers differ; the leader and its epoch do not
// (ZOOKEEPER-1732, 1805). Of this very round the votes of lookers count too, this
// server's own among them: they are part of the quorum that elected the leader.
func (e *election) stands(id ID, x notification) bool {
	if y, ok := e.outside[id]; ok {
		return y.vote.leader == x.vote.leader && y.vote.epoch == x.vote.epoch
	}
	y, ok := e.received[id]
	return ok && x.round == e.round && y.vote.leader == x.vote.leader
}

// elected ends the election.
func (n *Node) elected() {
	n.endReadOnly()
	e := &n.election
	e.finalizeAt, e.resendAt = clock.Never, clock.Never
	if e.vote.leader == n.cfg.ID {
		n.lead()
		n.tellAll() // whoever has not seen the quorum need not wait for its next resend
	} else {
		n.locate(e.vote.leader)
		n.follow(e.vote.leader)
	}
}

// updateVote makes the vote that settled servers tell show the epoch they are in, so
// that who joins later sees equal votes.
func (n *Node) updateVote(leader ID, epoch wire.Epoch) {
	n.election.vote = vote{leader: leader, zxid: n.lastLogged(), epoch: epoch}
}
