package node

import (
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// adoptWrongly is what servers with one of these bugs do instead of what acknowledgeHistory has made
// ready: they save less of a leader's history than they say, or in another order. The epoch that the
// server was in before is theirs still where they forget the new one.
func (n *Node) adoptWrongly(a *adoption, before wire.Epoch) {
	enter := len(a.ops) - 1 // where the new epoch is saved
	switch {
	case n.cfg.Bugs.Has(bugs.CutUnkept):
		// The next start brings back what was cut.
		a.ops = slices.DeleteFunc(a.ops, func(op SaveOp) bool { return op.Kind == TruncateLog })
	case n.cfg.Bugs.Has(bugs.SyncedNotListed):
		if appends, _ := splitAppends(a.ops); len(appends) > 0 {
			n.unlisted = [2]wire.Zxid{appends[0].Txn.Zxid, appends[len(appends)-1].Txn.Zxid}
		}
	case len(n.stale) > 0:
		a.ops, n.stale = slices.Insert(a.ops, enter, n.stale...), nil
	case enter > 0 && n.cfg.Bugs.Has(bugs.HistoryBehindAck):
		// Z05: (1) the epoch is durable and acknowledged, and the leader shows its history; (2) power fails
		// before the logger has come to that; (3) this server is elected for its epoch, with the old log.
		n.persist(save{adopted: a.saved.adopted}, a.ops[enter:], a.then[0])
		a.ops, a.then, a.saved.adopted = a.ops[:enter], a.then[1:], 0
	case n.cfg.Bugs.Has(bugs.EpochBeforeHistory):
		// Z04: (1) power fails between the two; (2) with the new epoch and the old log this server is
		// elected, and has the others cut what they have committed.
		a.ops = append(a.ops[enter:], a.ops[:enter]...)
	case n.cfg.Bugs.Has(bugs.EpochEnteredLate):
		// Z68: (1) a quorum acknowledges the history, and the leader commits more; (2) it dies before
		// UPTODATE; (3) those that have it all still vote as servers of the old epoch.
		a.ops, a.saved.adopted, n.currentEpoch = a.ops[:enter], 0, before
	case n.cfg.Bugs.Has(bugs.EnteredEpochUnkept):
		// (1) The server restarts; (2) its vote is one of the old epoch, with the log of the new one.
		a.ops, a.saved.adopted = a.ops[:enter], 0
	case n.cfg.Bugs.Has(bugs.HistoryAckedUnsaved):
		// Z03: (1) the leader takes its history for one that a quorum has, and shows it; (2) this server
		// and the leader lose power before this disk has it.
		n.out.Sends, a.then = append(n.out.Sends, a.then...), nil
	case n.cfg.Bugs.Has(bugs.HistoryLoggedLate) && n.role == Following:
		// Z02: the same, and the history stays in memory until UPTODATE.
		a.saved.logged = 0
		n.follower.late, a.ops = splitAppends(a.ops)
	}
}

// leaveStale is the bug (Z09) that what a follower has left to be logged is not waited for: it comes
// to the disk behind what a new leader has had cut, and logged.
func (n *Node) leaveStale() {
	if n.follower == nil || fifo.Len(&n.unsaved) == 0 || !n.cfg.Bugs.Has(bugs.StaleSavedLate) {
		return
	}
	for range fifo.Len(&n.unsaved) {
		s := fifo.Pop(&n.unsaved)
		appends, others := splitAppends(s.Ops)
		s.Ops, n.stale = others, append(n.stale, appends...)
		fifo.Push(&n.unsaved, s)
	}
}

// splitAppends takes the appends out of what is to be saved.
func splitAppends(ops []SaveOp) (appends, others []SaveOp) {
	for _, op := range ops {
		if op.Kind == AppendTxn {
			appends = append(appends, op)
		} else {
			others = append(others, op)
		}
	}
	return appends, others
}

// ackWrongly acknowledges or logs a proposal as a buggy follower does, and reports whether it did.
func (n *Node) ackWrongly(z wire.Zxid, ops []SaveOp, ack Message) bool {
	switch f := n.follower; {
	case n.cfg.Bugs.Has(bugs.AckBeforeSync):
		// The ack leaves now. (1) The leader commits and replies to the client; (2) this server and the leader
		// lose power before their disks have the write; (3) they restart, elect one of themselves, and it is gone.
		n.out.Sends = append(n.out.Sends, ack)
		n.persist(save{logged: z}, ops)
	case !f.serving && n.cfg.Bugs.Has(bugs.HistoryLoggedLate):
		f.late = append(f.late, ops...)
	case !f.serving && n.cfg.Bugs.Has(bugs.SetAsideUnlogged):
		// Z37: what arrives between NEWLEADER and UPTODATE is acknowledged and applied, but never logged.
		n.persist(save{}, nil, ack)
	default:
		return false
	}
	return true
}

// serveWrongly is what buggy followers do at UPTODATE, before they commit the leader's history.
func (n *Node) serveWrongly() {
	f := n.follower
	if len(f.late) > 0 { // HistoryLoggedLate
		n.persist(save{logged: n.lastLogged()}, f.late, f.toLeader(packet{typ: ack, zxid: n.lastLogged()}))
	}
	if n.cfg.Bugs.Has(bugs.EpochEnteredLate) {
		n.currentEpoch = f.epoch
		n.persist(save{adopted: f.epoch}, []SaveOp{{Kind: SetCurrentEpoch, Epoch: f.epoch}})
	}
	if n.cfg.Bugs.Has(bugs.UpToDateCommitsAll) {
		f.commitTo = n.lastLogged() // including proposals after NEWLEADER, which no quorum has yet
		n.serveFrom = f.commitTo
	}
	if n.tree.Last() < f.commitTo && n.cfg.Bugs.Has(bugs.ServesUnapplied) {
		// Z08: (1) the history waits for the commit stage; (2) a client that has seen its end is accepted;
		// (3) it reads an older tree.
		n.serveFrom = 0
	}
}

// truncateWrongly truncates the log in memory at TRUNC, before the disk follows at NEWLEADER.
func (n *Node) truncateWrongly(z wire.Zxid) {
	if n.cfg.Bugs.Has(bugs.CutInMemoryFirst) {
		// Z13: (1) the connection ends here; (2) this server says that its log ends at the cut, and is sent
		// what is behind that; (3) it restarts, and what was cut is back, in front of it.
		n.cutLog(z)
	}
}

// applyWrongly applies the leader's history at NEWLEADER, before a quorum has it.
func (n *Node) applyWrongly() {
	f := n.follower
	if n.cfg.Bugs.Has(bugs.AppliedBeforeQuorum) {
		// (1) The leader, which alone has the end of its history, sends it with the word that it is committed;
		// (2) this server applies it before UPTODATE, which never comes; (3) others lead on without it.
		n.commitUpTo(min(f.commitTo, n.lastLogged()))
	}
}

// dropWrongly drops the uncommitted proposals that arrived during the synchronization.
func (n *Node) dropWrongly() {
	f := n.follower
	if n.cfg.Bugs.Has(bugs.ProposalsDropped) {
		// Z07: what is committed by now is the history, and the COMMIT of what is behind that, which
		// comes next, finds nothing.
		f.staged = slices.DeleteFunc(f.staged, func(x tree.Txn) bool { return x.Zxid > f.commitTo })
	}
}
