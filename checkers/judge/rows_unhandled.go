package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// The rows about what a test has not declared to be wrong.

// libraryCatches covers a callback that lets the error of a lost connection escape. Its library expects that, and goes on.
func (j *judge) libraryCatches(e *entry) decision {
	x := e.failure
	if x == nil || x.part != recorded.Callback || !x.raisesConnectionError() {
		return decision{}
	}
	if lostreply.Before(j.Log, e.process, e.at) != nil {
		return harmless
	}
	// A library may back off for long after a fault. But once it is back, the error is that of a client which the program has closed.
	isBack := j.hasBeenBack(e.process, e.at)
	return harmless.onlyIf(slices.ContainsFunc(j.Faults(), func(f held.Fault) bool {
		return f.MayReach(e.process) && f.On.At <= e.at && (!isBack || e.at.Add(-noticeTime) <= f.Felt)
	}))
}

// hasBeenBack reports whether a process has had one connection for noticeTime, up to an instant.
func (j *judge) hasBeenBack(process int, at clock.Instant) bool {
	hello := held.Last(j.requestsBetween(process, 0, at), held.IsHandshake)
	if hello == nil || hello.Status != history.OK || hello.Detail == nil {
		return false
	}
	return at.Sub(hello.ReturnAt) > noticeTime && hello.Detail.HeardAt >= at
}

// usualException covers a thread of an existing test that dies without faults too, and a task that does nothing but throw.
// Such tests pass outside the simulator. An assertion of the test's own still fails it.
func (j *judge) usualException(e *entry) decision {
	if e.failure == nil || !e.failure.usual || j.isThreadAssertion(e) || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	return decision{ruling: recorded.Doubted, warning: history.Warning{
		Kind: history.OptionalRuleBroken, Rule: e.Rule, Subject: e.Signature,
		Message: e.Rule + " is violated, also without faults: " + e.Message, Remedy: "if the test does not intend that, fix its cause",
	}}
}

// unhandled covers an exception that has ended a part of a program which went on. The program may not have needed that part.
func (j *judge) unhandled(e *entry) decision {
	if e.failure == nil || e.failure.part == "" {
		return decision{}
	}
	return decision{ruling: recorded.Doubted, warning: history.Warning{
		Kind: warnings.UnhandledException, Rule: e.Rule, Subject: e.Signature, Message: e.Message,
		Remedy: "fix its cause, or handle it where the work can be retried",
	}}
}

// cutShort covers what the test's own checker finds in a run that a panic has ended. That checker was written for whole runs.
func (j *judge) cutShort(e *entry) decision {
	if !e.optional || j.End.Abort == nil || !slices.Contains(j.run.Custom, e.Checker) || e.kind != recorded.OwnCheck || e.failure != nil {
		return decision{}
	}
	if j.entries[0].ruling == recorded.Stands { // the first check is that of the early end
		return undecided("the run has ended early")
	}
	return doubt(e, "the early end of the run")
}
