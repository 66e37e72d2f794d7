package programs

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// noticeStep is the least time between two checks of the leaders. It bounds their cost in a busy run.
const noticeStep = 250 * time.Millisecond

// noticeCheck finds a deposed leader that is not notified in time, at any point of a run. The time counts only while
// the client could know: from the servers if it is connected and undisturbed, or from its clock if it hears nothing.
type noticeCheck struct {
	*run
	bound   time.Duration
	strict  bool
	faults  []history.FaultSpan
	felt    []clock.Instant // for each fault, until when it kept connections silent
	checked clock.Instant
	counted []*history.Fact // the declarations that have shown a known defect
}

func newNoticeCheck(x *run) *noticeCheck {
	if len(x.Censuses) == 0 {
		return &noticeCheck{}
	}
	limits := x.Censuses[0].Guest
	n := &noticeCheck{run: x, bound: limits.Notice, strict: limits.Strict, faults: x.FaultSpans()}
	for _, s := range n.faults {
		n.felt = append(n.felt, x.AfterBackoff(s.End()))
	}
	return n
}

// before checks the time up to a fact that the ledger has not seen yet.
func (n *noticeCheck) before(next *history.Fact, d *ledger, r *checkers.Result) {
	if n.bound == 0 || next.At.Sub(n.checked) < noticeStep {
		return
	}
	n.checked = next.At
	since := next.At.Add(-n.bound)
	for _, f := range d.standing {
		if f.Kind != history.DeclaredLeader || f.At > since {
			continue
		}
		deposed := d.check(f, d.truth.now())
		switch {
		case deposed == nil:
		case d.checkSince(f, since) != nil && n.undisturbed(f.Client, since, next.At):
			r.Find(deposed.rule, deposed.shape, outcome.Bug, append(deposed.evidence, f.Seq),
				"at %s, after %s connected and without faults, %s", next.At, n.bound, deposed.text)
		case !n.unheard(f.Client, since, next.At):
		case n.strict:
			r.Find(deposed.rule, partitioned, outcome.Bug, append(deposed.evidence, f.Seq),
				"at %s, after %s without a message from the servers, %s", next.At, n.bound, deposed.text)
		case n.HoldRules: // checkOverstays decides
		case !slices.Contains(n.counted, f):
			n.counted = append(n.counted, f)
			r.Threat(partitionDefect(n.Process(f.Client)).ID, 1)
		}
	}
}

// unheard reports whether a ZooKeeper client, whose process and clock ran normally, got nothing from any server.
func (n *noticeCheck) unheard(client int, from, to clock.Instant) (wasConnected bool) {
	for _, s := range n.faults {
		if s.On.At < to && s.End() > from && (s.On.Fault.Is("pause", "slowcpu") || s.On.Fault.AffectsClock()) && s.On.Hosts != nil && slices.Contains(s.On.Hosts.Clients, client) {
			return false
		}
	}
	for i := range n.Ops {
		switch op := &n.Ops[i]; {
		case op.Client != client || !held.IsHandshake(op) || op.ReturnAt >= to:
		case op.Status == history.Fail && op.ReturnAt > from, op.Detail != nil && op.Detail.HeardAt > from:
			return false
		case op.Status == history.OK:
			wasConnected = true
		}
	}
	return wasConnected
}

// undisturbed reports whether a client had a connection, waited for no handshake, and no fault was felt.
func (n *noticeCheck) undisturbed(client int, from, to clock.Instant) (connected bool) {
	for i, s := range n.faults {
		if s.On.At < to && n.felt[i] > from {
			return false
		}
	}
	for i := range n.Ops {
		switch op := &n.Ops[i]; {
		case op.Client != client || !held.IsHandshake(op) || op.CallAt >= to:
		case op.Return == 0 || op.ReturnAt > from:
			return false
		case op.Detail != nil && op.Detail.HeardAt >= to:
			connected = true
		}
	}
	return connected
}
