package recipes

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The checkers of locks that one client holds at a time.
const (
	fifoChecker   = "lock-fifo"
	graceChecker  = "lock-grace"
	revokeChecker = "lock-revocation"
	herdChecker   = "lock-herd"
	leakChecker   = "lock-watches"
)

// The rules of such locks.
const (
	FIFORule   = "FIFO"
	GraceRule  = "GRACE"
	RevokeRule = "REVOKE"
	HerdRule   = "HERD"
	LeakRule   = "NO-LEAK"
)

var lockRules = []checkers.Rule{
	{ID: FIFORule, Checker: fifoChecker, Quote: "Locks are granted in queue order: when a client acquires a lock, no earlier waiter remains.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
	{ID: GraceRule, Checker: graceChecker, Quote: "After the holder of a lock fails, the next holder waits for the grace period.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: RevokeRule, Checker: revokeChecker, Quote: "A revocation request reaches the current holder promptly, and no later holder.", Class: outcome.Bug, Severity: checkers.Progress, Threat: AskedFor},
	{ID: LeakRule, Checker: leakChecker, Quote: "A client leaves no watch on a node that can never exist.", Class: outcome.Bug, Severity: checkers.Progress, Threat: Contended},
	{ID: HerdRule, Checker: herdChecker, Quote: "When a lock is released, only the next waiter wakes up.", Class: outcome.Bug, Severity: checkers.Progress, Threat: Contended},
}

// FIFO judges that nobody is overtaken. A grant is a place, if its token is the zxid of its node.
func FIFO() checkers.Checker {
	return checkers.New(fifoChecker, of(fifoChecker), func(e *checkers.Evidence, r *checkers.Result) {
		queues := queues(e)
		for _, h := range e.Holds() {
			told := h.Acquire
			if told.Token == 0 {
				continue
			}
			r.Examined(1)
			overtaken := 0
			for _, n := range queues[told.Name] {
				if int64(n.Zxid) >= told.Token {
					break
				}
				if n.Deleted > told.Call {
					r.Threat(Contended, 1)
				}
				if n.Deleted > told.Return {
					overtaken++
					r.Find(FIFORule, "overtaken", outcome.Bug, []uint64{n.Created, told.Call},
						"%[1]s acquired %[3]s at %[2]s with token %[4]d, but the earlier node %[5]s (zxid %[6]s) still exists",
						checkers.ClientName(told.Client), told.ReturnAt, told.Name, told.Token, n.Path, n.Zxid)
				}
			}
			r.Measure(Overtaken, overtaken)
		}
	})
}

// queues returns the ephemeral nodes of each directory, in the order in which they came.
func queues(e *checkers.Evidence) map[string][]*checkers.Ephemeral {
	all := map[string][]*checkers.Ephemeral{}
	for _, n := range e.Ephemerals() {
		dir := n.Path[:max(strings.LastIndexByte(n.Path, '/'), 1)]
		all[dir] = append(all[dir], n)
	}
	return all
}

// Grace judges that a lock stays closed for a while after its holder has failed.
func Grace(period time.Duration) checkers.Checker {
	return checkers.New(graceChecker, of(graceChecker), func(e *checkers.Evidence, r *checkers.Result) {
		g := &grace{r, e, period, queues(e), delusions(e)}
		last := map[string]*history.Op{} // of each lock, its latest grant
		for _, h := range byToken(e.Holds()) {
			r.Examined(1)
			if before := last[h.Acquire.Name]; before != nil {
				g.between(before, h.Acquire)
			}
			last[h.Acquire.Name] = h.Acquire
		}
	})
}

type grace struct {
	*checkers.Result
	*checkers.Evidence
	period  time.Duration
	queues  map[string][]*checkers.Ephemeral
	deluded []interval
}

// between judges two grants of a lock of which one came after the other.
func (g *grace) between(before, next *history.Op) {
	node := placed(g.queues[before.Name], before.Token)
	if node == nil || node.Deleted == checkers.Endless || !node.Leftover && !g.removed(before, node) {
		return // it was released
	}
	g.Threat(LostWhileHeld, 1)
	failed := when(g.Evidence, node.Deleted)
	if since := next.ReturnAt.Sub(failed); since < g.period && !during(g.deluded, failed, next.ReturnAt) {
		g.Find(GraceRule, "granted too early", outcome.Bug, []uint64{before.Call, node.Deleted, next.Call},
			"%s failed at %s while holding %s, and %s acquired it %s later, at %s; the grace period is %s",
			checkers.ClientName(before.Client), failed, next.Name, checkers.ClientName(next.Client), since, next.ReturnAt, g.period)
	}
}

// removed reports whether a third party deleted the node of a grant before its holder began to release it.
func (g *grace) removed(acquire *history.Op, node *checkers.Ephemeral) bool {
	intruded := false
	for i := range g.Ops {
		switch op := &g.Ops[i]; {
		case op.Call > node.Deleted:
			return intruded
		case op.Kind == history.Release && op.Client == acquire.Client && op.Call > acquire.Call:
			return false
		case op.Kind == history.Recipe && op.Name == Intrusion:
			intruded = true
		}
	}
	return intruded
}

// byToken returns beliefs in the order in which the service gave what is held.
func byToken(all []*checkers.Hold) []*checkers.Hold {
	sorting.Stable(all, func(a, b *checkers.Hold) int { return cmp.Compare(a.Acquire.Token, b.Acquire.Token) })
	return all
}

// placed returns the node that is a grant.
func placed(queue []*checkers.Ephemeral, token int64) *checkers.Ephemeral {
	i, found := slices.BinarySearchFunc(queue, token, func(n *checkers.Ephemeral, token int64) int { return cmp.Compare(int64(n.Zxid), token) })
	if !found {
		return nil
	}
	return queue[i]
}

// when returns the instant of a position, if that is of a fact or a call.
func when(e *checkers.Evidence, position uint64) clock.Instant {
	if i, found := slices.BinarySearchFunc(e.Facts, position, func(f history.Fact, at uint64) int { return cmp.Compare(f.Seq, at) }); found {
		return e.Facts[i].At
	}
	if i, found := slices.BinarySearchFunc(e.Ops, position, func(op history.Op, at uint64) int { return cmp.Compare(op.Call, at) }); found {
		return e.Ops[i].CallAt
	}
	return clock.Never
}

// during reports whether one of the intervals touches a time.
func during(all []interval, from, to clock.Instant) bool {
	return slices.ContainsFunc(all, func(i interval) bool { return i.from <= to && from <= i.to })
}

// ofLocks returns the checkers of locks.
func ofLocks() []checkers.Checker {
	return []checkers.Checker{FIFO(), Grace(time.Second), Revocation(), Herd(1), Leaks()}
}
