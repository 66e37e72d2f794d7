package givingup

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/frames"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
)

// failure is a crash, a panic or a failed check of one process.
type failure struct {
	process int // 0 if it is not known
	at      clock.Instant
	chain   frames.Chain // never empty
	// logged has what it printed last, if it ended without an exception.
	logged []string
	// invariant says that it is a declared assertion, which is meant to hold during faults too.
	invariant bool
}

// shutdownTime is how long a program may take from an error to its exit.
const shutdownTime = 5 * time.Second

// failuresOf returns the failures that a finding reports, or nil if it is about something else.
func (j *judge) failuresOf(f outcome.Finding) (all []failure) {
	if f.Rule == string(history.GuestPanicked) && j.End.Abort != nil {
		message, _, _ := strings.Cut(j.End.Abort.Message, "\n")
		return []failure{{process: j.End.Abort.Client, at: j.End.At, chain: frames.Chain{{Text: message}}}}
	}
	if f.Rule == runchecks.BackgroundCrash {
		since := citedBy(j.Log, f).latest // it cites the last event before its crash
		all = slices.DeleteFunc(j.threadFailures(), func(x failure) bool { return x.at < since })
		return all[:min(len(all), 1)]
	}
	for _, cited := range citedBy(j.Log, f).facts {
		switch {
		case cited.Kind == history.TestFailed && f.Rule == "test-failed":
			all = append(all, goFailure(cited, f))
		case f.Checker == runchecks.ProcessChecker && isOwnFailure(cited):
			for i := range j.Facts { // a finding cites only the first of equal failures
				if other := &j.Facts[i]; isOwnFailure(other) && alike(other.Guest.Failure, cited.Guest.Failure) {
					all = append(all, j.processFailure(other))
				}
			}
		}
	}
	return all
}

func isOwnFailure(f *history.Fact) bool {
	return f.Kind == history.ProcessFailed && f.Guest.Failure.Kind != history.Hung && f.Guest.Failure.Kind != history.BadDeclaration
}

func alike(a, b *history.ProcessFailure) bool {
	if a.Test != nil || b.Test != nil {
		return a.Test != nil && b.Test != nil && a.Test.Name == b.Test.Name && a.Test.Cause == b.Test.Cause
	}
	sameText := a.Kind != history.DeclaredFailure || runchecks.Shape(a.Message) == runchecks.Shape(b.Message)
	return sameText && a.Kind == b.Kind && a.Exit == b.Exit && a.Exception == b.Exception && a.Place == b.Place && a.Assertion == b.Assertion
}

// goFailure takes the test's log for the error only if it has one entry. Otherwise an error in it may have been logged and survived.
func goFailure(fact *history.Fact, f outcome.Finding) failure {
	x, text := failure{process: fact.Client, at: fact.At, chain: frames.Chain{{}}}, f.Message+"\n"+f.Detail
	if f.Assertion != nil {
		x.chain[0].Text = text
	} else {
		x.logged = []string{text}
	}
	return x
}

func (j *judge) processFailure(fact *history.Fact) failure {
	f, x := fact.Guest.Failure, failure{process: fact.Client, at: fact.At}
	lines := j.linesBetween(x.process, j.bornAt(x.process, x.at), x.at)
	switch pytest := frames.PytestChain(lines); {
	case f.Kind != history.Crashed:
		x.chain, x.invariant = frames.Chain{{Text: f.Message}}, f.Kind != history.DeclaredFailure
	case pytest != nil:
		x.chain = pytest
	case f.Test != nil:
		x.chain = withCauses(f.Test.Message, lines)
	case f.Exception != "":
		x.chain = withCauses(f.Message, lines)
	default:
		x.chain = frames.Chain{{Text: cmp.Or(f.Reason, f.Error)}}
		x.logged = j.linesBetween(x.process, x.at.Add(-shutdownTime), x.at)
	}
	return x
}

// withCauses returns an error with the causes that the output gives it.
func withCauses(message string, lines []string) frames.Chain {
	own := frames.ParseError(message)
	chain := frames.LastChain(lines, own.Type)
	return append(frames.Chain{own}, chain[min(1, len(chain)):]...)
}

func (j *judge) threadFailures() (all []failure) {
	for _, c := range j.End.BackgroundCrashes {
		lines := j.linesBetween(c.Client, c.At.Add(-shutdownTime), c.At)
		all = append(all, failure{process: c.Client, at: c.At, chain: withCauses(c.Failure.Message, lines)})
	}
	return all
}

// raisesConnectionError reports whether the exception is one, or wraps one. An assertion in its handler wraps nothing.
func (x failure) raisesConnectionError() bool {
	return !x.chain[0].IsAssertion() && slices.ContainsFunc(x.chain, frames.Error.IsOfConnection)
}

func quotesConnectionError(lines []string) bool {
	return slices.ContainsFunc(lines, func(line string) bool { return frames.Error{Text: line}.QuotesConnectionError() })
}

// judgeFailure decides whether a process has failed on the error of a call that a long or late fault had made fail.
func (j *judge) judgeFailure(x failure) (best excuse) {
	for _, process := range j.suspects(x) {
		t := j.troubleOf(process, x.at)
		if t == nil || x.chain[0].IsMistake() {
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
	case x.invariant && !t.mayBreakInvariant(x.at, quoted):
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

// afterWork judges a process that has had answers again. It has carried on, unless those were its clean-up or another thread's.
func (j *judge) afterWork(x failure, t *trouble) proof {
	since, own := x.at.Sub(t.work[0].CallAt), x.chain[0]
	switch {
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
		_, possible := reaches(f.FaultSpan, process)
		harsh := slices.ContainsFunc(j.run.Faults, func(h Fault) bool { return h.On.Seq == f.On.Seq })
		return possible && !harsh && from < f.On.At && f.On.At <= to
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
