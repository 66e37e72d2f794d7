package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// judgeFailure decides whether a process has failed on the error of a call that a long or late fault had made fail.
func (j *judge) judgeFailure(x failure) (best excuse) {
	for _, process := range j.suspects(x) {
		t := j.troubleOf(process, x.at)
		if t == nil || x.kind() == recorded.ProgrammingError {
			continue
		}
		x.process = process
		e := excuse{process: process, at: x.at, fault: t.fault}
		if len(t.work) == 0 {
			e.proof = j.beforeAnyWork(x, t)
		} else {
			e.proof = j.afterWork(x, t)
		}
		if e.proof == none && !x.invariant && j.lostThread(x) {
			e.proof = unclear
		}
		if e.proof > best.proof {
			best = e
		}
	}
	return best
}

// suspects returns the processes that may have failed. Package testing does not say in which one an assertion fails.
func (j *judge) suspects(x failure) (all []int) {
	if x.process != 0 {
		return []int{x.process}
	}
	for _, p := range j.Processes {
		if p.Client != 0 && (p.Returned == nil || p.Returned.At >= x.at) {
			all = append(all, p.Client)
		}
	}
	return all
}

// beforeAnyWork judges a process that has had no answer since the fault. Its failed check may only say that a call succeeds.
func (j *judge) beforeAnyWork(x failure, t *trouble) proof {
	quoted := x.chain[0].QuotesConnectionError()
	switch recent := t.back == clock.Never || x.at.Sub(t.back) <= held.RetryGap; {
	case x.invariant && !t.mayBreakInvariant(x.at, quoted) && !j.awaitsOrGetsError(t, x.at):
		return none
	case x.raisesConnectionError(), recent && quoted:
		return shown
	case !recent || !j.usesZooKeeper(x.process):
		return none
	case x.chain[0].Text == "" && quotesConnectionError(x.logged):
		return shown
	}
	return unclear
}

// mayBreakInvariant is true only while the fault does what no ordinary one does, or just as a call fails at a late one.
func (t *trouble) mayBreakInvariant(at clock.Instant, quotesError bool) bool {
	if !t.fault.Late {
		return t.fault.On.At.Add(usualOutage) <= at && at <= t.fault.End()
	}
	justFailed := func(op *history.Op) bool {
		return op != nil && op.Return != 0 && at.Sub(op.ReturnAt).Abs() <= held.Prompt
	}
	return quotesError || justFailed(t.lost) || justFailed(t.refused)
}

// awaitsOrGetsError reports whether a long outage is not yet over for a process. A library may back off beyond its end, and
// may keep the error of a call to itself until it has reconnected.
func (j *judge) awaitsOrGetsError(t *trouble, at clock.Instant) bool {
	isAway := t.back == clock.Never || at.Sub(t.back) <= held.Prompt
	return isAway && !t.fault.Late && t.fault.On.At.Add(usualOutage) <= at
}

// afterWork judges a process that has had answers again. It has carried on, unless those were its clean-up or another thread's.
func (j *judge) afterWork(x failure, t *trouble) proof {
	since, own := x.at.Sub(t.work[0].CallAt), x.chain[0]
	switch {
	case x.invariant && since <= held.Prompt && j.awaitsOrGetsError(t, x.at):
		return unclear
	case x.invariant || j.metOrdinaryFault(x.process, t.work[0].CallAt, x.at):
		return none
	case x.raisesConnectionError() && since <= held.RetryGap:
		return shown
	case x.raisesConnectionError(), own.IsTimeout() && since <= held.RetryGap:
		return unclear
	case since <= held.Reaction && (own.QuotesConnectionError() || j.abandonedAttempt(x, t)):
		return unclear
	}
	return none
}

// metOrdinaryFault reports whether a fault that every program must survive may have reached a process between two instants.
func (j *judge) metOrdinaryFault(process int, from, to clock.Instant) bool {
	return slices.ContainsFunc(j.Faults(), func(f held.Fault) bool {
		harsh := slices.ContainsFunc(j.run.Faults, func(h Fault) bool { return h.On.Seq == f.On.Seq })
		return f.MayReach(process) && !harsh && from < f.On.At && f.On.At <= to
	})
}

// abandonedAttempt reports whether a process has changed no data, and has last deleted an ephemeral node of its own. A library
// does that when it finds, after an outage, that the time for acquiring a lock is over.
func (j *judge) abandonedAttempt(x failure, t *trouble) bool {
	last := held.Last(j.requestsBetween(x.process, t.began, x.at), isCall)
	isOwn := func(n *held.Node) bool { return n.Client == x.process && n.Path == last.Path }
	changesData := func(op *history.Op) bool { return isUpdate(op) && !strings.HasPrefix(op.Name, "create") }
	return held.IsDelete(last) && slices.ContainsFunc(j.Nodes(), isOwn) && !slices.ContainsFunc(t.work, changesData)
}

// lostThread reports whether a thread of the process had ended on a connection error of such a fault, and left its work undone.
func (j *judge) lostThread(x failure) bool {
	return slices.ContainsFunc(j.threadFailures(), func(thread failure) bool {
		earlier := thread.process == x.process && j.bornAt(x.process, x.at) <= thread.at && thread.at < x.at
		return earlier && thread.raisesConnectionError() && j.troubleOf(thread.process, thread.at) != nil
	})
}
