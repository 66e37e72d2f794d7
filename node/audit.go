package node

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// Audit recomputes the server's counters, indexes and timers from its state, and fails an assertion if one differs. It
// finds leaks and missed wake-ups long before a client could notice them. It takes time linear in the state, and is
// for simulations, between two steps.
func (n *Node) Audit() {
	n.auditLog()
	n.auditState()
	n.auditMembers()
	n.auditLinks()
	n.auditClients()
	n.auditStatus()
	n.AuditElection()
	n.local.audit(n.now.Mono)
	if n.leader != nil && n.leader.active {
		n.auditLeader()
	}
	if n.stalled == [numStages]int{} {
		n.auditIdle()
		n.auditPeers()
	}
}

func (n *Node) auditLog() {
	bytes, applied := 0, 0
	for i := range n.log {
		if bytes += n.log[i].Size(); n.log[i].Zxid <= n.tree.Last() {
			applied++
		}
	}
	invariant.That(bytes == n.logBytes, "the size of the log is the sum of its transactions")
	learned := n.follower != nil && n.follower.serving && n.tree.Last().Epoch() == n.currentEpoch // a leader keeps more for its learners
	invariant.That(!learned || applied <= n.cfg.commitLog(), "a learner keeps a bounded number of applied transactions in memory")
	if every, s := n.cfg.SnapEvery, n.snapshots; every > 0 {
		invariant.That(every/2 < s.mostTxns && s.mostTxns <= every, "a snapshot is due in the second half of the configured interval")
		invariant.That(applied == 0 || s.txns < s.mostTxns, "a snapshot that is due is begun")
		invariant.That(applied < every || n.frozen != nil, "a server takes snapshots")
	}
	if most, s := n.cfg.SnapBytes, n.snapshots; most > 0 {
		invariant.That(most/2 < s.mostBytes && s.mostBytes <= most, "a snapshot is due in the second half of the configured size")
		invariant.That(s.txns <= s.bytes && (applied == 0 || s.bytes < s.mostBytes), "a snapshot that is due by size is begun")
	}
}

// auditState checks the tree, and that every frozen view of it has a reader. Each open view makes every write copy a node.
func (n *Node) auditState() {
	open, used := n.tree.Audit(), 0
	if fifo.Len(&n.saving) > 0 {
		return // a leader's snapshot may be on its way to the disk
	}
	if n.frozen.Open() && n.frozen != n.dirty {
		used++
	}
	if w := n.readOnly.copy; w != nil && w.from != nil {
		used++
	}
	for i := 0; n.leader != nil && i < len(n.leader.learners); i++ {
		if f := n.leader.learners[i].feed; f != nil && f.state != nil {
			used++
		}
	}
	invariant.That(open == used, "a frozen view of the tree is closed when nobody reads it")
}

// auditMembers checks that a reconfig is pending exactly if the history has one that is newer than the configuration in force.
func (n *Node) auditMembers() {
	if !n.cfg.ReconfigEnabled {
		return
	}
	m := &n.members
	var latest, pending wire.Zxid
	if c := shownConfig(n.tree); c != nil && c.Version.Counter() != 0 {
		latest = c.Version
	}
	for i := range n.log {
		if n.log[i].Op == wire.OpReconfig {
			invariant.That(latest >= n.log[i].Zxid || latest <= m.inForce.Version, "a reconfig is in force once a later one is logged")
			latest = n.log[i].Zxid
		}
	}
	if m.next != nil {
		pending = m.next.Version
	}
	invariant.That(pending == latest && latest > m.inForce.Version || pending == 0 && latest <= m.inForce.Version,
		"the pending configuration is the last one in the history, unless that is in force")
	invariant.That(m.text == m.inForce.String(), "a server announces the configuration that is in force")
}

// auditLinks checks that the open connections are exactly those that something uses.
func (n *Node) auditLinks() {
	var used []Conn
	for _, c := range n.clients.all {
		used = append(used, c.conn)
	}
	for _, l := range slices.Concat(append(slices.Collect(maps.Values(n.callers)), n.strangers)...) { //tidy:order-free sorted below
		used = append(used, l.conn)
	}
	for _, l := range n.election.linked {
		used = append(used, l.conn)
	}
	if n.follower != nil {
		used = append(used, n.follower.conn)
	}
	for i := 0; n.leader != nil && i < len(n.leader.learners); i++ {
		used = append(used, n.leader.learners[i].conn)
	}
	used = slices.DeleteFunc(used, func(c Conn) bool { return c == 0 })
	slices.Sort(used)
	invariant.That(slices.Equal(used, slices.Sorted(maps.Keys(n.conns))), "each open connection has one user, and no closed one has any")
}

func (n *Node) auditClients() {
	var waiting, unsent, attached int
	for _, c := range n.clients.all {
		own := 0
		for i := range c.queue {
			own += c.queue[i].size
		}
		invariant.That(own == c.waiting, "the waiting bytes of a client are those of its queued requests")
		invariant.That(c.session == 0 || slices.Contains(n.clients.of(c.session), c), "a connection is found by its session")
		invariant.That(len(c.out.later) > 0 || c.out.bytes == 0, "replies that were sent do not count as unsent")
		invariant.That(c.out.bytes >= leastWeight(c.out.later), "the replies that wait for a client count as unsent")
		if waiting, unsent = waiting+own, unsent+c.out.bytes; c.session != 0 {
			attached++
		}
	}
	for _, all := range n.clients.bySession { //tidy:order-free a sum
		invariant.That(len(all) > 0, "a session without connections is not indexed")
		invariant.That(len(all) == 1, "a session has one connection with a server")
		attached -= len(all)
	}
	invariant.That(attached == 0, "a closed connection is not found by its session")
	invariant.That(waiting == n.waiting && unsent == n.unsent, "the server's waiting and unsent bytes are the sums over its clients")
	invariant.That(unsent <= 2*n.cfg.mostUnsent(), "unsent replies are bounded") // one client is cut off for each reply too many
	n.watches.Audit(func(watcher uint64) bool { return n.client(Conn(watcher)) != nil })
}

// leastWeight is a lower bound for the weight of replies. Lists of children may be shared, so only the longest counts.
func leastWeight(all []said) (bytes int) {
	longest := 0
	for i := range all {
		r := &all[i].reply
		bytes += replyWeight + resultWeight*len(r.Results) + entryWeight*(len(r.ACL)+len(r.Identities))
		longest = max(longest, len(r.Children))
		for j := range r.Results {
			longest = max(longest, len(r.Results[j].Children))
		}
	}
	return bytes + nameWeight*longest
}

// auditStatus checks the views of the state that only operators use.
func (n *Node) auditStatus() {
	s, local := n.Status(), n.LocalSessions()
	invariant.That(s.ReadOnly == (n.readOnly.tree != nil) && n.Tree() == cmp.Or(n.readOnly.tree, n.tree), "operators are shown the tree that clients read")
	invariant.That((local != nil) == (n.cfg.LocalSessions || s.ReadOnly) && len(local) == len(n.local.known), "operators are shown the local sessions")
	for i := 0; n.leader != nil && i < len(n.leader.learners); i++ {
		if l := n.leader.learners[i]; l.serving && l.observer {
			s.Synced, s.Observers = s.Synced-1, s.Observers-1
		} else if l.serving {
			s.Synced--
		}
	}
	invariant.That(s.Synced == 0 && s.Observers == 0, "operators are shown how many learners serve")
}

// AuditElection checks the votes of a server. A wrong vote seldom does more than delay an election, because discovery refuses
// a leader without a quorum and votes are sent again. Audit includes it; alone it takes constant time.
func (n *Node) AuditElection() {
	e := &n.election
	elected := n.leader != nil && !n.leader.active && !n.moving
	if f := n.follower; f != nil && f.settled {
		invariant.That(e.outside[f.leader].state == Leading, "a server joins an established leader only if that says itself that it leads")
	}
	if f := n.follower; f != nil && !f.acked && !n.cfg.ReconfigEnabled && e.links[f.leader] != nil {
		x := e.links[f.leader].heard
		invariant.That(x.state != Looking || x.round <= e.round, "a server does not wait for a leader that has begun another election")
	}
	if n.role != Looking && !elected {
		return
	}
	for _, x := range e.received { //tidy:order-free all must hold
		invariant.That(x.round == e.round, "only votes of the current round are counted")
		invariant.That(x.state != Looking || !n.mayLead(x.vote.leader) || rank(x.vote, e.vote) <= 0, "a server votes for the best candidate that it has heard of")
	}
	own := vote{n.cfg.ID, n.lastLogged(), n.currentEpoch}
	invariant.That(elected || !n.mayLead(n.cfg.ID) || rank(own, e.vote) <= 0, "a server votes for no candidate that is worse than itself")
	n.auditVoteSent()
	if !elected {
		n.auditElectionTimers()
	}
}

func rank(a, b vote) int {
	return cmp.Or(cmp.Compare(a.epoch, b.epoch), cmp.Compare(a.zxid, b.zxid), cmp.Compare(a.leader, b.leader))
}

// auditVoteSent checks that no voter has to wait for a resend to learn the vote.
func (n *Node) auditVoteSent() {
	e := &n.election
	for _, id := range n.voters() {
		switch l := e.links[id]; {
		case id == n.cfg.ID:
		case l != nil && l.conn != 0:
			invariant.That(l.said.state == n.role && l.said.round == e.round && l.said.vote == e.vote, "a new vote is sent to every voter at once")
		case n.role == Looking: // heardFrom may drop a link, and leave the dial to the next resend
			invariant.That(l != nil && (l.dialing || l.retryAt != 0 || l.heard.from == id), "a server in an election keeps dialing every voter")
		}
	}
}

func (n *Node) auditElectionTimers() {
	e, now := &n.election, n.now.Mono
	agrees := func(id ID) bool { x, ok := e.received[id]; return ok && x.vote == e.vote && e.vote.leader != 0 }
	invariant.That(n.quorum(agrees) == (e.finalizeAt != clock.Never), "the final wait of an election runs exactly while a quorum agrees")
	pending := false               // a change of members may bring in a better candidate
	for _, x := range e.received { //tidy:order-free any
		pending = pending || x.next != ""
	}
	wait := finalizeWait
	if n.everyVoter(agrees) && !pending {
		wait = 0
	}
	invariant.That(e.finalizeAt == clock.Never || e.finalizeAt <= now.Add(wait), "an election waits only briefly, and only for votes that are missing")
	invariant.That(firstResend <= e.backoff && e.backoff <= lastResend && e.resendAt <= now.Add(e.backoff), "a vote is sent again after a bounded pause")
}

// auditPeers checks that a server waits for a silent peer no longer than its limits allow, and for no peer that is gone.
func (n *Node) auditPeers() {
	now, syncLimit, initLimit := n.now.Mono, n.ticks(n.cfg.SyncLimit), n.ticks(n.cfg.InitLimit)
	if f := n.follower; f != nil {
		invariant.That(f.deadline <= now.Add(initLimit) && (!f.serving || f.deadline <= now.Add(syncLimit)), "a learner gives up a silent leader in time")
	}
	ld := n.leader
	if ld == nil {
		return
	}
	checked := now.Add(-n.cfg.Tick / 2) // the leader has looked at its learners since
	invariant.That(ld.pingAt <= now.Add(n.cfg.Tick/2) && ld.deadline <= now.Add(initLimit), "a leader pings its learners twice a tick, and waits for a quorum for initLimit")
	connected := []ID{n.cfg.ID}
	for _, l := range ld.learners {
		limit := initLimit
		if len(l.asked) > 0 && l.asked[0] < checked { // it was serving by then
			limit = syncLimit
		}
		invariant.That(checked.Sub(l.heard) <= limit, "a leader gives up a silent learner in time")
		invariant.That(l.feed == nil || l.feed.asked, "a learner that lacks history waits only for buffer space")
		invariant.That(!slices.Contains(connected, l.id), "a leader has one connection with each learner")
		connected = append(connected, l.id)
	}
	for id := range ld.synced { //tidy:order-free all must hold
		invariant.That(slices.Contains(connected, id), "a learner that is lost does not count as synchronized")
	}
}

// AuditConnections checks how many connections the server believes to be open.
func (n *Node) AuditConnections(open int) {
	invariant.That(fifo.Len(&n.received) > 0 || len(n.conns) == open, "a server knows each of its open connections, and no other")
}

// AuditFloods opens one connection more than a server keeps, of each kind that anybody can open. The oldest must be closed,
// and no other. The effects are dropped, so the server is of no use afterwards.
func (n *Node) AuditFloods() {
	if n.stalled != [numStages]int{} || !n.serving() {
		return
	}
	n.flood(QuorumChannel, strangers, func(int) []byte { return nil })
	n.flood(ElectionChannel, linksEach, func(int) []byte { return notification{from: n.voters()[0], state: Following}.encode() })
	if n.leader != nil && !n.leader.retired() && n.cfg.ReconfigEnabled {
		n.flood(QuorumChannel, joiners, func(i int) []byte {
			hello := packet{typ: followerInfo, data: binary.BigEndian.AppendUint32(nil, uint32(1000+i))}
			return binary.BigEndian.AppendUint32(hello.encode(), firstFrame+1) // a learner may send long frames
		})
	}
}

func (n *Node) flood(channel Channel, limit int, says func(i int) []byte) {
	const first = Conn(1) << 62
	for i := range limit + 1 {
		n.Step(n.now, Event{Kind: Opened, Conn: first + Conn(i), Channel: channel})
		n.Step(n.now, Event{Kind: Received, Conn: first + Conn(i), Data: says(i)})
	}
	for i := range limit + 1 {
		invariant.That((n.conns[first+Conn(i)] == nil) == (i == 0), "of too many connections from other servers, the oldest is closed")
		n.Step(n.now, Event{Kind: Closed, Conn: first + Conn(i)})
	}
	n.auditLinks()
}

func (n *Node) auditLeader() {
	ld := n.leader
	proposed, _ := n.after(n.committed)
	invariant.That(slices.EqualFunc(proposed, ld.outstanding, isProposalOf), "the outstanding proposals are the uncommitted end of the log")
	ld.changes.Audit()
	n.auditRemedies()
	if ld.retired() {
		return // it closes no more sessions
	}
	ld.sessions.audit(n.now.Mono.Add(n.ticks(n.cfg.SyncLimit))) // see outlive
	if n.tree.Last() == n.lastLogged() {
		invariant.That(slices.Equal(slices.Sorted(maps.Keys(ld.sessions.known)), n.tree.Sessions()), "a leader tracks exactly the open sessions")
		invariant.That(len(ld.attaching) == 0, "no reconnect waits for a session that is committed")
	}
}

// auditRemedies checks what learners would be sent whose logs end at the edges of the leader's. A needless SNAP is correct,
// so no other check sees it, but it takes minutes with a large tree.
func (n *Node) auditRemedies() {
	w, end := n.window(), n.lastLogged()
	expect := func(peer, uncut wire.Zxid, want packetType, from wire.Zxid) {
		how, at := w.remedy(peer, uncut)
		invariant.That(how == want && at == from, "a learner is sent a DIFF if the leader has its log, a TRUNC if it has all but the end, and else a SNAP")
	}
	uncommitted, _ := n.after(n.committed)
	kept := min(len(n.log)-len(uncommitted), n.cfg.commitLog())
	invariant.That(len(w.txns) == kept && w.last() == n.committed, "a leader offers learners the committed end of its log")
	for _, z := range []wire.Zxid{w.before, w.at(len(w.txns) / 2), w.last()} {
		expect(z, z, diff, z)
	}
	if w.before > 0 {
		expect(w.before-1, 0, snap, 0)
	}
	if end.Epoch() == n.committed.Epoch() && end.Counter() < lastCounter {
		expect(end, 0, diff, end)
		expect(end+1, n.committed, trunc, n.committed)
		expect(end+1, n.committed+1, snap, 0)
	}
	expect(wire.MakeZxid(end.Epoch()+1, 1), 0, snap, 0)
}

func isProposalOf(x tree.Txn, p proposed) bool { return x.Zxid == p.zxid }

// audit checks that each session expires within its timeout of an instant.
func (s *sessions) audit(from clock.Instant) {
	for i, b := range s.expiry.buckets {
		invariant.That(len(b.ids) > 0 && (i == 0 || s.expiry.buckets[i-1].at < b.at), "the expiry queue is sorted and has no empty bucket")
	}
	for id, x := range s.known { //tidy:order-free all must hold
		queued := slices.ContainsFunc(s.expiry.buckets, func(b bucket) bool { _, has := b.ids[id]; return has })
		invariant.That(x.closing || (queued || slices.Contains(s.over, id)) && x.expires <= from.Add(x.timeout+s.tick), "an open session is due to expire within its timeout")
	}
}

// auditIdle checks, while no stage is stalled, that a step leaves no work undone and asks to be woken for every timer.
func (n *Node) auditIdle() {
	invariant.That(n.tree.Last() >= n.committed, "what is committed is applied")
	for _, c := range n.clients.all {
		invariant.That(!c.out.sendable(), "a reply that can be sent is sent")
		if c.open && !c.last && len(c.queue) > 0 {
			q := &c.queue[0]
			invariant.That(q.remote && !q.done && (!q.heard || q.after > n.tree.Last()), "a request that can be answered is answered")
		}
	}
	if ld := n.leader; ld != nil && len(ld.syncs) > 0 {
		s := ld.syncs[0]
		invariant.That(s.after > n.committed || s.round > ld.rounds.confirmed && ld.rounds.underWay(), "a sync waits only for a commit or a round of pings")
	}
	first := slices.Min(n.timers())
	invariant.That(first > n.now.Mono, "a timer that is due has fired")
	invariant.That(n.Wake() <= first, "a server asks to be woken for its next timer")
}

// timers returns the instants at which the server has something to do.
func (n *Node) timers() []clock.Instant {
	all := []clock.Instant{n.local.expiry.due()}
	add := func(set bool, at ...clock.Instant) {
		if set {
			all = append(all, at...)
		}
	}
	for _, l := range n.election.linked {
		add(l.retryAt != 0, l.retryAt)
	}
	add(n.role == Looking, n.election.finalizeAt, n.election.resendAt)
	add(n.role == Looking && n.readOnly.at != 0 && !n.readOnly.open(), n.readOnly.at)
	if f := n.follower; f != nil {
		add(true, f.deadline, f.dialAt)
	}
	if ld := n.leader; ld != nil {
		add(true, ld.pingAt)
		add(!ld.active, ld.deadline)
		add(ld.retired(), ld.resignBy)
		if ld.active {
			add(true, ld.sessions.expiry.due())
			add(n.cfg.ContainerCheck != 0 && !ld.retired(), ld.reapAt)
		}
	}
	return all
}

// AuditImage checks that a restart from the image would lose nothing that the server has in memory. It does nothing while
// a save is pending. It changes the image's tree.
func (n *Node) AuditImage(img Image) {
	if fifo.Len(&n.saving) > 0 {
		return
	}
	invariant.That(img.AcceptedEpoch == n.acceptedEpoch && img.CurrentEpoch == n.currentEpoch, "the epochs on disk are those in memory")
	invariant.That(!n.frozen.Open(), "a snapshot that was begun is finished")
	m := &n.members // a leader keeps the next configuration before it commits it
	kept := m.inForce.Version == 0 || img.Config != nil && (img.Config.String() == m.text || img.Config.Version == m.kept && m.kept > m.inForce.Version)
	invariant.That(!n.cfg.ReconfigEnabled || kept, "the configuration in force is on disk")
	last := img.Tree.Last()
	for i := range img.Log {
		if last = img.Log[i].Zxid; last <= n.tree.Last() {
			img.Tree.Apply(&img.Log[i])
		}
	}
	invariant.That(last == n.lastLogged() && img.Tree.Digest() == n.tree.Digest(), "the history on disk is the one in memory")
}
