package judge

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
)

// quitter is a process that has given up for good, or may have.
type quitter struct {
	excuse
	ended bool // otherwise it has failed its test, and stays alive
}

// findQuitters leaves out a process that has lost only a thread, that carries on after its failure, or that is restarted.
func (j *judge) findQuitters() {
	if !j.mayGiveUp() {
		return
	}
	var all []quitter
	var failures []failure
	for _, e := range j.entries {
		if e.failure != nil && e.failure.after == "" && e.Rule != runchecks.BackgroundCrash {
			failures = append(failures, *e.failure)
		}
	}
	for _, x := range failures {
		if e := j.ownExcuse(x); e.proof != none && x.process != 0 {
			all = append(all, quitter{e, j.exitOf(e.process, e.at) != nil})
		}
	}
	for i := range j.Facts {
		f := &j.Facts[i]
		if !isExit(f) {
			continue
		}
		born := j.bornAt(f.Client, f.At)
		failed := func(x failure) bool { return x.process == f.Client && born <= x.at && x.at <= f.At && !x.invariant }
		if e := j.judgeExit(f); e.proof != none && !slices.ContainsFunc(failures, failed) {
			all = append(all, quitter{e, true})
		}
	}
	j.quitters = slices.DeleteFunc(all, j.goesOn)
}

func isExit(f *history.Fact) bool {
	return f.Client != 0 && (f.Kind == history.Returned || f.Kind == history.Stopped && f.Cause == history.Exited)
}

// exitOf returns the exit of a process that soon follows an instant, or nil.
func (j *judge) exitOf(process int, at clock.Instant) *history.Fact {
	for i := range j.Facts {
		if f := &j.Facts[i]; isExit(f) && f.Client == process && at <= f.At && f.At.Sub(at) <= shutdownTime {
			return f
		}
	}
	return nil
}

func (j *judge) goesOn(q quitter) bool {
	restarts := func(f history.Fact) bool { return f.At >= q.at && startsProcess(&f, q.process) }
	later := j.requestsBetween(q.process, q.at, clock.Never)
	works := func(op *history.Op) bool {
		return isCall(op) && held.IsAnswered(op) && (isUpdate(op) || op.CallAt.Sub(max(q.at, q.fault.End())) > held.RetryGap)
	}
	return slices.ContainsFunc(j.Facts, restarts) || slices.ContainsFunc(later, works)
}

// judgeExit decides whether an exit without a failure is due to a call that a long or late fault had made fail.
func (j *judge) judgeExit(exit *history.Fact) excuse {
	t := j.troubleOf(exit.Client, exit.At)
	if t == nil || !j.usesZooKeeper(exit.Client) || slices.ContainsFunc(t.work, isUpdate) {
		return excuse{}
	}
	e := excuse{process: exit.Client, at: exit.At, fault: t.fault}
	prompt := t.back == clock.Never || exit.At.Sub(t.back) <= shutdownTime
	logged := quotesConnectionError(j.linesBetween(exit.Client, max(t.began, exit.At.Add(-shutdownTime)), exit.At))
	switch {
	case exit.At >= j.StoppedAt(), !prompt && (t.fault.Late || len(t.work) > 0):
	case j.lostThread(failure{process: exit.Client, at: exit.At}):
		e.proof = shown
	case j.Healed != nil && exit.Seq > j.Healed.Seq && !logged: // it may have been told to stop
	case t.lost != nil && prompt && len(t.work) == 0:
		e.proof = shown
	case t.lost != nil, logged, j.run.InGo, j.wasBusy(exit.Client, t.fault.On.At): // its library may have failed a call without sending it
		e.proof = unclear
	}
	return e
}

// leftWithLastUpdate judges the habit of a process that exits as soon as a long outage lets an update through. Its library may
// have held that request back, so it may be a farewell, such as a status of "stopped". It may also be all that others have waited
// for, so such a process is no quitter, and excuses nobody else.
func (j *judge) leftWithLastUpdate(e *entry) excuse {
	exit := held.Last(j.citedBy(e.Finding).facts, isExit)
	if e.Rule != habits.Rule || exit == nil {
		return excuse{}
	}
	t := j.troubleOf(exit.Client, exit.At)
	if t == nil || t.fault.Late || !slices.ContainsFunc(t.work, isUpdate) || exit.At.Sub(t.back) > shutdownTime {
		return excuse{}
	}
	x := excuse{proof: unclear, process: exit.Client, at: exit.At, fault: t.fault}
	if t.work[len(t.work)-1].CallAt.Sub(t.back) > held.Prompt || j.goesOn(quitter{excuse: x}) {
		return excuse{}
	}
	return x
}

// wasBusy reports whether a process had made no call by an instant, or had not paused for much longer than between its calls.
func (j *judge) wasBusy(process int, at clock.Instant) bool {
	calls := slices.DeleteFunc(j.requestsBetween(process, 0, at), func(op *history.Op) bool { return !isCall(op) })
	if len(calls) == 0 {
		return true
	}
	var pause time.Duration
	for i := 1; i < len(calls); i++ {
		pause = max(pause, calls[i].CallAt.Sub(calls[i-1].CallAt))
	}
	return at.Sub(calls[len(calls)-1].CallAt) <= pause+held.Prompt
}
