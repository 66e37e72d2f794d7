package apache

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Unchecked is what the evidence of Apache's servers cannot support.
var Unchecked = []outcome.Unchecked{
	{Name: "invariants", Reason: "Apache's servers do not report when each of them logs and applies a transaction"},
	{Name: "progress", Reason: "its time limits between faults are those of the built-in servers"},
	{Name: witness.NoEarlyEnd, Reason: "the traffic does not show when the leader last heard of a session"},
}

// WithoutServerExits leaves the exits of servers to the checker that reads their logs.
type WithoutServerExits struct{ checkers.Checker }

func (c WithoutServerExits) Check(log *history.Log) outcome.Check {
	rest := *log
	rest.Facts = slices.DeleteFunc(slices.Clone(log.Facts), func(f history.Fact) bool { return IsExit(&f) })
	return c.Checker.Check(&rest)
}

// NeedsUnseenExpiry reports whether a finding depends on when a leader decided to end a session, which its traffic does not show.
func NeedsUnseenExpiry(log *history.Log, f outcome.Finding) bool {
	return f.Rule == witness.NoEarlyEnd || f.Rule == witness.ToldOfEnd && f.Class == outcome.Bug && expiryMayBeUnsent(log, slices.Max(f.Evidence))
}

// NameSkippedReplies blames the server where a built-in client has failed an assertion on a reply out of order.
func NameSkippedReplies(log *history.Log, out *outcome.Outcome) {
	for _, c := range out.Checks {
		for i := range c.Findings {
			if f := &c.Findings[i]; f.Rule == string(history.AssertionFailed) {
				NameSkippedReply(log, f)
			}
		}
	}
}

// expiryMayBeUnsent reports whether a leader may have decided to close the session of the notification at a position. A built-in
// leader reports that decision, and Apache's shows it only by a proposal. It proposes in order, so it had not decided if it
// first commits a request that was made after the notification.
func expiryMayBeUnsent(log *history.Log, told uint64) bool {
	at := slices.IndexFunc(log.Ops, func(op history.Op) bool { return op.Call == told })
	isLater := func(f *history.Fact) bool {
		return slices.ContainsFunc(log.Ops[at:], func(op history.Op) bool { return op.Kind == history.Wire && op.Session == f.Session && op.Xid == f.Xid })
	}
	leads := map[int]bool{}
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Seq < told && f.Kind == history.Established:
			leads[f.Server] = true
		case !leads[f.Server]:
		case f.Kind == history.Role || f.Kind == history.Stopped || f.Kind == history.Halted:
			if leads[f.Server] = false; f.Seq > told {
				return true
			}
		case f.Seq < told:
		case f.Kind == history.SessionClosing && f.Session == log.Ops[at].Session:
			return true
		case f.Kind == history.Applied && isLater(f):
			leads[f.Server] = false
		}
	}
	return false
}
