package apache

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// loss is the committed transactions that a new leader did not have.
type loss struct {
	txns   []*history.Fact // Applied, oldest first
	leader *history.Fact   // Established
}

// committed returns the zxids of the last leader's history, and each time that the committed order was cut back.
func committed(e *checkers.Evidence) (kept map[wire.Zxid]bool, losses []loss) {
	var order, dropped []*history.Fact
	for i := range e.Facts {
		switch f := &e.Facts[i]; f.Kind {
		case history.Applied:
			order = append(order, f)
		case history.Restored:
			if at := slices.IndexFunc(order, func(x *history.Fact) bool { return x.Zxid > f.Zxid }); at >= 0 {
				order, dropped = slices.Clip(order[:at]), order[at:]
			}
		case history.Established:
			if len(dropped) > 0 {
				losses, dropped = append(losses, loss{dropped, f}), nil
			}
		}
	}
	kept = map[wire.Zxid]bool{}
	for _, f := range order {
		kept[f.Zxid] = true
	}
	return kept, losses
}

func isAcknowledgedWrite(op *history.Op) bool {
	code, known := wire.ParseOpCode(op.Name)
	return op.Kind == history.Wire && known && code.IsWrite() && op.Status == history.OK && op.Zxid > 0
}

// checkDurability checks that the committed order only grows and has every acknowledged write, and that the voters never
// revert. That each server's tree is made of that order is for checkAgreement.
func checkDurability(e *checkers.Evidence, r *checkers.Result) {
	kept, losses := committed(e)
	for _, l := range losses {
		l.report(e, r)
	}
	for _, f := range steps(e, configLost) {
		cause, evidence := causeOf(e, latestStep(e, f.Server, f.Seq, forgetsConfig))
		r.Find(durabilityRule, cause.name("reconfiguration lost"), outcome.Bug, append(evidence, f.Seq), "at %s server %d %s", f.At, f.Server, f.Service.Detail)
	}
	for i := range e.Ops {
		op := &e.Ops[i]
		if !isAcknowledgedWrite(op) || closesLocalSession(e, op) {
			continue
		}
		if r.Examined(1); !kept[op.Zxid] && len(losses) == 0 {
			r.Find(durabilityRule, "write lost", outcome.Bug, []uint64{op.Call}, "%s, but the last leader's history does not have it", acknowledgement(op))
		}
	}
}

// closesLocalSession reports whether an operation closes a session that no leader has proposed. That takes no transaction.
func closesLocalSession(e *checkers.Evidence, op *history.Op) bool {
	return op.Name == wire.OpCloseSession.String() &&
		!slices.ContainsFunc(e.Facts, func(f history.Fact) bool { return f.Kind == history.SessionOpening && f.Session == op.Session })
}

func acknowledgement(op *history.Op) string {
	return fmt.Sprintf("%s's %s of %s (zxid %s) was acknowledged at %s", history.ClientName(op.Client), op.Name, op.Path, op.Zxid, op.ReturnAt)
}

// report names the loss by the most that a client knew of it.
func (l loss) report(e *checkers.Evidence, r *checkers.Result) {
	first, last := l.txns[0], l.txns[len(l.txns)-1]
	shape, what, witness := "committed transaction lost", fmt.Sprintf("%s was committed at %s", first.Zxid, first.At), first.Seq
	if op := l.firstReply(e, isAcknowledgedWrite); op != nil {
		shape, what, witness = "write lost", acknowledgement(op), op.Call
	} else if op := l.firstReply(e, func(op *history.Op) bool { return op.Kind == history.Wire && l.changes(e, op.Zxid) }); op != nil {
		shape, witness = "write lost", op.Call
		what = fmt.Sprintf("%s's %s at %s was answered from the tree at zxid %s", history.ClientName(op.Client), op.Name, op.ReturnAt, op.Zxid)
	}
	lost := fmt.Sprintf("transactions %s to %s were", first.Zxid, last.Zxid)
	if first == last {
		lost = fmt.Sprintf("transaction %s was", first.Zxid)
	}
	cause, evidence := l.explain(e)
	r.Find(durabilityRule, cause.name(shape), outcome.Bug, append(evidence, witness),
		"%s, but at %s server %d became the leader of epoch %d with a history that ends at %s, and the committed %s lost",
		what, l.leader.At, l.leader.Server, l.leader.Epoch, l.leader.Zxid, lost)
}

// firstReply returns the first operation that fits and whose zxid is among the lost ones.
func (l loss) firstReply(e *checkers.Evidence, fits func(*history.Op) bool) *history.Op {
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Path != "" && l.includes(e, op.Zxid) && fits(op) {
			return op
		}
	}
	return nil
}

// includes reports whether the tree at z had a lost transaction. A new leader answers with the first zxid of its epoch.
func (l loss) includes(e *checkers.Evidence, z wire.Zxid) bool {
	for _, f := range factsOf(e, func(f *history.Fact) bool { return f.Kind == history.Established && wire.MakeZxid(f.Epoch, 0) == z }) {
		z = f.Zxid
	}
	return slices.ContainsFunc(l.txns, func(f *history.Fact) bool { return f.Zxid == z })
}

// changes reports whether a lost transaction up to z had changed a node.
func (l loss) changes(e *checkers.Evidence, z wire.Zxid) bool {
	return slices.ContainsFunc(e.Facts, func(f history.Fact) bool {
		return f.Kind == history.NodeChanged && l.txns[0].Zxid <= f.Zxid && f.Zxid <= z
	})
}

// explain returns the known bug that let the leader win, and the events that show it: a server that restarted with less than it
// had promised, the election, the first synchronization that removed the transactions, and the last audit.
func (l loss) explain(e *checkers.Evidence) (cause bug, evidence []uint64) {
	var elected uint64
	var short *history.Fact
	for _, f := range steps(e, votes, epochAhead, historyLost) {
		if f.Seq < l.txns[0].Seq || f.Seq > l.leader.Seq {
			continue
		}
		if f.Server == l.leader.Server {
			elected = f.Seq
		}
		if lacks := !isStep(f, votes) && f.Zxid < l.txns[len(l.txns)-1].Zxid; lacks && (short == nil || f.Server == l.leader.Server) {
			short = f
		}
	}
	evidence = []uint64{l.leader.Seq}
	removals := steps(e, sendsTrunc, sendsSnap)
	if i := slices.IndexFunc(removals, func(f *history.Fact) bool { return f.Seq > elected }); i >= 0 {
		evidence = append(evidence, removals[i].Seq)
	}
	if audits := steps(e, auditAgrees, auditDiffers); len(audits) > 0 {
		evidence = append(evidence, audits[len(audits)-1].Seq)
	}
	if f := latestStep(e, l.leader.Server, l.leader.Seq, observerAcks); f != nil && f.Zxid == l.leader.Zxid {
		return bugShownBy(f), append(evidence, f.Seq)
	}
	for _, f := range steps(e, slices.Concat(shortfalls, []step{staleVote})...) {
		if l.txns[0].Seq < f.Seq && f.Seq < l.leader.Seq && f.Zxid < l.txns[len(l.txns)-1].Zxid && l.swayedBy(e, f) {
			return bugShownBy(f), append(evidence, f.Seq)
		}
	}
	// What a quorum has logged can be lost only to a stale server with a later epoch. What only a new leader's
	// quorum has committed was never logged by one.
	logged := slices.ContainsFunc(e.Facts, func(f history.Fact) bool { return f.Kind == history.Committed && f.Zxid == l.txns[0].Zxid })
	switch {
	case short == nil:
		return "", evidence
	case !logged:
		cause = ackBeforeSync
	case isStep(short, epochAhead):
		cause = epochBeforeLog
	}
	return cause, append(evidence, short.Seq)
}

// swayedBy reports whether a step can have decided the election of the leader: it is the leader's own, or its server has
// gone on to vote with less than it had.
func (l loss) swayedBy(e *checkers.Evidence, f *history.Fact) bool {
	return f.Server == l.leader.Server || !isStep(f, staleVote) && followedBy(e, f, l.leader.Seq, votes, epochAhead, historyLost)
}
