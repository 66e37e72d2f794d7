package runner

import (
	"slices"
	"time"

	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// awaitsProperties reports whether the run has yet to wait for a user's conditions and deadlines.
func (w *world) awaitsProperties() bool {
	set, allRanOn := w.scenario.Properties, w.deployment.AwaitedFinish() && !w.plan.Rules.LaxStatements
	if set == nil || !set.NeedsWait(w.log) && !(allRanOn && properties.HasOpenStatements(w.log)) {
		return false
	}
	return !slices.ContainsFunc(w.log.Facts, func(f history.Fact) bool { return f.Kind == factkind.RivalsStopped })
}

// awaitProperties lets the programs run on until those are decided. All of them do, because any may be needed.
func (w *world) awaitProperties() error {
	if !w.awaitsProperties() {
		return nil
	}
	wait := w.newWait()
	for left := wait.Stay; left > 0; left = w.remaining(&wait) {
		if err := w.pass(left); err != nil {
			return err
		}
	}
	if err := w.recordWaiters(wait.Since, wait.Converge); err != nil {
		return err
	}
	w.log.Fact(history.Fact{Kind: factkind.PropertiesAwaited, At: w.now(), Guest: &history.Guest{Wait: &wait}})
	w.stopUnneeded(guestchecks.Contenders)
	return nil
}

// remaining returns how long the run should go on before it looks at the properties again, or 0. It notes in the wait
// from when only calls keep it going.
func (w *world) remaining(wait *recorded.Wait) time.Duration {
	log := w.log.Sorted()
	left := w.scenario.Properties.Remaining(log, *wait, w.now())
	if left > 0 || !w.scenario.AwaitsSilence {
		return left
	}
	if left = silence.RemainingForCalls(log, *wait, w.now()); left > 0 && wait.Decided == 0 {
		wait.Decided = w.now()
	}
	return left
}

// awaitTurn lets the programs run on while one keeps a lock for much longer than usual, and others wait for it.
func (w *world) awaitTurn() error {
	if !w.awaitsProgress() || !w.scenario.AwaitsSilence {
		return nil
	}
	start, patience := w.now(), w.stallTime()
	for waited := time.Duration(0); waited < 2*patience; waited = w.now().Sub(start) {
		due, starving := silence.StarvesAt(w.look().sorted, w.now(), patience)
		if !starving {
			break
		}
		if due <= w.now() {
			w.log.Fact(history.Fact{Kind: factkind.TurnAwaited, At: w.now(), Guest: &history.Guest{Since: start, Patience: patience}})
			break
		}
		if err := w.pass(min(max(awaitStep, waited/2), due.Sub(w.now()))); err != nil {
			return err
		}
	}
	return nil
}

func (w *world) newWait() recorded.Wait {
	converge, leastRecovery := w.convergeTime(w.expectsProperty(recorded.Eventually)), w.scenario.GuestChecks.LeastRecovery
	if w.expectsProperty(recorded.Within) || w.expectsProperty(recorded.Attempt) {
		leastRecovery = 0
	}
	wait := properties.NewWait(w.now(), w.session()+w.scenario.Backoff, converge, w.scenario.GuestChecks.Converge)
	wait.Recovery = max(wait.Recovery, leastRecovery)
	if w.options.Hasty {
		wait.Stay = properties.UsualRecovery(w.session())
	}
	if !w.plan.Rules.ShortPatience {
		wait.Backoff = w.longBackoff()
	}
	if q := w.scenario.Quorum; q != nil {
		wait.Quorum = &recorded.Quorum{Servers: q.Servers, Tolerates: q.Tolerates, FailOver: w.session()}
		if checks, backoff := w.scenario.GuestChecks, w.scenario.Backoff; backoff > 0 && !w.plan.Rules.FixedPropertyTimes {
			wait.Quorum.Recovery = max(properties.UsualRecovery(w.session()), checks.Converge-2*backoff, leastRecovery)
		}
	}
	return wait
}

// judgeFailover records the times by which checkers judge progress during a long absence of servers.
func (w *world) judgeFailover() {
	if w.scenario.Quorum == nil || !w.awaitsProgress() {
		return
	}
	wait := w.newWait()
	if wait.Quorum.Recovery > 0 { // with the back-off for the absence itself, no absence would be long enough
		wait.Converge, wait.Recovery = wait.Converge-2*w.scenario.Backoff, wait.Quorum.Recovery
	}
	if slices.ContainsFunc(w.log.FaultSpans(), func(s history.FaultSpan) bool { return properties.IsLongAbsence(s, wait) }) {
		w.log.Fact(history.Fact{Kind: factkind.FailoverJudged, At: w.now(), Guest: &history.Guest{Wait: &wait}})
	}
}
