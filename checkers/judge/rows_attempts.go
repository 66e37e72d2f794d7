package judge

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The row about a call that may fail only because of a fault.

var ofCalls = []recorded.RuleKind{recorded.OwnCheck, recorded.ProgrammingError}

// failedCall is the entry of such a call.
type failedCall struct {
	*entry
	caller *caller
	end    *history.Fact
	err    frames.Error
}

var (
	// lostZooKeeper matches the errors that only a fault between a client and ZooKeeper can cause.
	lostZooKeeper = regexp.MustCompile(`(?i)connection[ _]?(loss|closed)|session[ _]?(has been )?(expired|moved)`)
	brokenSocket  = regexp.MustCompile(`(?i)connection|broken ?pipe|\bEOF|socket`)
	namesShutdown = regexp.MustCompile(`(?i)cancel|clos(ed|ing)|interrupt|shut(ting)? ?down|stopp|terminat`)
)

// describeAttempt completes the entry of a failed call.
func (j *judge) describeAttempt(e *entry, end *history.Fact) {
	e.attempt, e.kind, e.refusal = end, recorded.OwnCheck, j.refusalOf(end)
	if frames.ParseError(end.Guest.Error).IsMistake() {
		e.kind, e.Headline = recorded.ProgrammingError, "Call failed with a programming error"
	}
	var last *suffering
	for _, s := range j.attemptsOfRun().callerOf(e.process).suffered {
		if s.began <= e.at && (last == nil || s.recovered >= last.recovered) {
			last = &s
		}
	}
	const recovery = "The fault that excuses most ended at %s, and it %s its service again by %s. Calls that began until %s could fail; the setting settle changes that.\n"
	switch {
	case last == nil:
		e.Detail = "No fault had reached this process or its servers.\n"
	case last.covers(end):
	case last.stayedAway:
		e.Detail = fmt.Sprintf(recovery, last.ended, "should have reached", last.back, last.recovered)
	default:
		e.Detail = fmt.Sprintf(recovery, last.ended, "had reached", last.back, last.recovered)
	}
}

// endOfFailedCall returns the fact that a finding of the rule attempt cites, or nil.
func (c citation) endOfFailedCall() *history.Fact {
	return held.First(c.facts, func(f *history.Fact) bool { return f.Kind == factkind.AttemptFailed })
}

// duringFault covers a failed call from the beginning of a fault until its client has recovered.
// It only doubts a programming error, which may be how a library reports the fault, and a failure against which there is evidence.
func (j *judge) duringFault(e *entry) decision {
	if e.attempt == nil {
		return decision{}
	}
	c := failedCall{e, j.attemptsOfRun().callerOf(e.process), e.attempt, frames.ParseError(e.attempt.Guest.Error)}
	switch d := j.explainCall(c); {
	case d.ruling != recorded.Harmless:
		return d
	case e.kind == recorded.ProgrammingError:
		return doubt(e, "a fault or a shutdown")
	}
	return j.againstEvidence(c)
}

// explainCall prefers an excuse to a doubt.
func (j *judge) explainCall(c failedCall) (best decision) {
	if d := j.byOwnFault(c); d.ruling != "" {
		return d
	}
	for _, find := range []func(failedCall) decision{j.byFaultOfPeer, j.byStop, j.byDelay, j.byStaleState, j.byLastingDamage} {
		switch d := find(c); {
		case d.ruling == recorded.Harmless:
			return d
		case best.ruling == "":
			best = d
		}
	}
	return best
}

// byOwnFault doubts the last call of a program that has ended while it still had time to reconnect, but was overdue.
func (j *judge) byOwnFault(c failedCall) (d decision) {
	for _, s := range c.caller.suffered {
		if !s.covers(c.end) {
			continue
		}
		if !s.stayedAway || !c.isLast() || c.end.Guest.Since <= s.ended.Add(j.attempts.wait.Recovery+2*s.ended.Sub(s.began)) {
			return harmless
		}
		d = doubt(c.entry, "a slow recovery, for which the program did not wait")
	}
	if s := c.caller.start; d.ruling == "" && s != nil && s.covers(c.end) {
		if s.stayedAway && c.isLast() {
			return doubt(c.entry, "a service that was still starting")
		}
		return harmless
	}
	return d
}

// byFaultOfPeer covers a call that may have needed another process, as one does that waits for a lock. The history cannot show
// that it did not, since the other may have been kept from ever writing what it needs.
func (j *judge) byFaultOfPeer(c failedCall) decision {
	if c.caller.onlyZooKeeper && lostZooKeeper.MatchString(c.err.Text) {
		return decision{}
	}
	covers := func(s suffering) bool { return s.covers(c.end) }
	if slices.ContainsFunc(j.attempts.callers, func(peer *caller) bool { return slices.ContainsFunc(peer.suffered, covers) }) {
		return harmless
	}
	hasQuit := func(q quitter) bool { return q.process != c.process && q.at <= c.at }
	return doubt(c.entry, "another process giving up").onlyIf(slices.ContainsFunc(j.quitters, hasQuit))
}

// byStop covers a call whose own program, or one that it needs, may be shutting down.
func (j *judge) byStop(c failedCall) decision {
	switch {
	case c.at >= j.attempts.rivalsStopped:
		return harmless
	case c.at < j.attempts.stopped:
		return decision{}
	case c.err.IsTimeout(), c.err.QuotesConnectionError(), namesShutdown.MatchString(c.err.Text), c.end.Guest.Since < j.attempts.stopped:
		return harmless
	}
	return doubt(c.entry, "the request to stop")
}

// byDelay covers a timeout while a request or a thread was held back. Those delays exist to show races, so a call that has
// failed at once, or on ZooKeeper's answer, is not covered.
func (j *judge) byDelay(c failedCall) decision {
	began := c.end.Guest.Since
	overlaps := func(f held.Fault) bool { return onlyReorders(f) && f.On.At <= c.at && began <= f.End() }
	if j.Delays().Between(began, c.at) == 0 && !slices.ContainsFunc(j.Faults(), overlaps) {
		return decision{}
	}
	if c.err.IsTimeout() || c.err.QuotesConnectionError() {
		return harmless
	}
	last := held.Last(j.requestsBetween(c.process, began, c.at), isCall)
	wasRefused := last != nil && last.Status == history.Fail && c.at.Sub(last.ReturnAt) <= held.Prompt
	return doubt(c.entry, "an injected delay").onlyIf(!wasRefused && c.at.Sub(began) > held.NoTime)
}

// byStaleState covers the first call of a name after a fault, however late. Only that call may notice what the fault has broken,
// such as a lock whose session has expired.
func (j *judge) byStaleState(c failedCall) decision {
	back := clock.Instant(-1)
	for _, s := range c.caller.suffered {
		if s.began <= c.at {
			back = max(back, s.back)
		}
	}
	precedes := func(f *history.Fact) bool {
		return f.Guest.Statement.Name == c.end.Guest.Statement.Name && f.Seq < c.end.Seq && back <= f.Guest.Since && f.At <= c.end.Guest.Since
	}
	switch {
	case back < 0:
		return decision{}
	case slices.ContainsFunc(c.caller.calls, precedes):
		mayBePooled := !c.caller.onlyZooKeeper && brokenSocket.MatchString(c.err.Text) && c.succeedsLater()
		return doubt(c.entry, "an idle connection that a fault had broken").onlyIf(mayBePooled)
	case c.isLast():
		return doubt(c.entry, "an earlier fault")
	}
	return harmless
}

// byLastingDamage covers a call that may need a node which ZooKeeper has lost.
func (j *judge) byLastingDamage(c failedCall) decision {
	lostData := func(f held.Fault) bool { return fault.Kind(f.On.Fault.Kind).LosesData() && f.On.At <= c.at }
	return doubt(c.entry, "the injected loss of ZooKeeper's data").onlyIf(slices.ContainsFunc(j.Faults(), lostData))
}

func (c failedCall) isLast() bool { return c.caller.calls[len(c.caller.calls)-1].Seq == c.end.Seq }

func (c failedCall) succeedsLater() bool {
	return slices.ContainsFunc(c.caller.calls, func(f *history.Fact) bool {
		return f.Kind == factkind.AttemptSucceeded && f.Seq > c.end.Seq && f.Guest.Statement.Name == c.end.Guest.Statement.Name
	})
}
