package excuses

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// DeposedByForce reports whether an expire fault ended the session behind one of the acquires before a position, and the
// client had not heard of that when the acquire returned, or an operator revoked its lease. Such a fault ends a lease early
// and without warning, so every lock has two holders under it, and a finding would say nothing about this one.
func (e *Index) DeposedByForce(before uint64, acquires ...*history.Op) bool {
	for _, a := range acquires {
		if a != nil && slices.ContainsFunc(e.lost(a.Client, held.Requested(a), before), func(end history.Fact) bool { return e.unannounced(&end, a) }) {
			return true
		}
		if a != nil && e.reportedLeaseEnd(a, before, revokedByOperator) != nil {
			return true
		}
	}
	return false
}

// unannounced reports whether the end of a session was forced, and no handshake had reported it when the acquire returned.
func (e *Index) unannounced(end *history.Fact, acquire *history.Op) bool {
	opened := endless
	for i := range e.Ops {
		switch op := &e.Ops[i]; {
		case op.Session != end.Session || op.Name != history.Handshake:
		case op.Status == history.OK:
			opened = min(opened, op.Return)
		case op.Status == history.Fail && op.Return < endOf(acquire):
			return false
		}
	}
	return slices.ContainsFunc(e.Facts, func(f history.Fact) bool {
		return f.Kind == history.FaultOn && f.Fault.Is("expire") && opened < f.Seq && f.Seq < end.Seq &&
			f.Hosts != nil && slices.Contains(f.Hosts.Clients, acquire.Client)
	})
}
