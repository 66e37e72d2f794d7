package node

import (
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/invariant"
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
	n.local.audit(n.now.Mono)
	if n.leader != nil && n.leader.active {
		n.auditLeader()
	}
	if n.stalled == [numStages]int{} {
		n.auditIdle()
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
}

// auditState checks the tree, and that every frozen view of it has a reader. Each open view makes every write copy a node.
func (n *Node) auditState() {
	open, used := n.tree.Audit(), 0
	if n.saving.Len() > 0 {
		return // a leader's snapshot may be on its way to the disk
	}
	if n.frozen.Open() {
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
		if waiting, unsent = waiting+own, unsent+c.out.bytes; c.session != 0 {
			attached++
		}
	}
	for _, all := range n.clients.bySession { //tidy:order-free a sum
		invariant.That(len(all) > 0, "a session without connections is not indexed")
		attached -= len(all)
	}
	invariant.That(attached == 0, "a closed connection is not found by its session")
	invariant.That(waiting == n.waiting && unsent == n.unsent, "the server's waiting and unsent bytes are the sums over its clients")
	n.watches.Audit(func(watcher uint64) bool { return n.client(Conn(watcher)) != nil })
}

func (n *Node) auditLeader() {
	ld := n.leader
	proposed, _ := n.after(n.committed)
	invariant.That(slices.EqualFunc(proposed, ld.outstanding, isProposalOf), "the outstanding proposals are the uncommitted end of the log")
	ld.changes.Audit()
	if ld.retired() {
		return // it closes no more sessions
	}
	ld.sessions.audit(n.now.Mono.Add(n.ticks(n.cfg.SyncLimit))) // see outlive
	if n.tree.Last() == n.lastLogged() {
		invariant.That(slices.Equal(slices.Sorted(maps.Keys(ld.sessions.known)), n.tree.Sessions()), "a leader tracks exactly the open sessions")
		invariant.That(len(ld.attaching) == 0, "no reconnect waits for a session that is committed")
	}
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
	if n.saving.Len() > 0 {
		return
	}
	invariant.That(img.AcceptedEpoch == n.acceptedEpoch && img.CurrentEpoch == n.currentEpoch, "the epochs on disk are those in memory")
	invariant.That(!n.frozen.Open(), "a snapshot that was begun is finished")
	kept := n.members.inForce.Version == 0 || img.Config != nil && img.Config.String() == n.members.text
	invariant.That(!n.cfg.ReconfigEnabled || kept, "the configuration in force is on disk")
	last := img.Tree.Last()
	for i := range img.Log {
		if last = img.Log[i].Zxid; last <= n.tree.Last() {
			img.Tree.Apply(&img.Log[i])
		}
	}
	invariant.That(last == n.lastLogged() && img.Tree.Digest() == n.tree.Digest(), "the history on disk is the one in memory")
}
