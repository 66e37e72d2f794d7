package runchecks

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

var recoversRule = checkers.Rule{
	ID: "service-recovers", Checker: "service-recovers", Class: outcome.Bug, Severity: checkers.Progress, Threat: "fault before healing",
	Quote: "Once all faults are over, the service works again.",
}

// Recovers checks that an attempt of the guest probe succeeded, and that whatever was ready is ready again.
func Recovers() checkers.Checker {
	return checkers.New(recoversRule.Checker, []checkers.Rule{recoversRule}, func(e *checkers.Evidence, r *checkers.Result) {
		for i := range e.Facts {
			if e.Facts[i].Kind == history.FaultOn {
				r.Threat(recoversRule.Threat, 1)
			}
		}
		attempts := slices.DeleteFunc(slices.Clone(e.Ops), func(op history.Op) bool { return op.Kind != history.Probe })
		r.Examined(len(attempts))
		overdue := slices.IndexFunc(e.Facts, func(f history.Fact) bool { return f.Kind == history.RecoveryOverdue })
		works := len(attempts) == 0 || attempts[len(attempts)-1].Status == history.OK
		if works {
			reportReadiness(e, r, overdue >= 0)
		}
		if len(attempts) > 0 && overdue >= 0 {
			reportOverdue(r, attempts, &e.Facts[overdue], faultsOver(e.Log, attempts[0].CallAt))
		}
		if works || overdue >= 0 {
			return
		}
		last, result := attempts[len(attempts)-1], "its only attempt never returned"
		if last.Status == history.Pending && len(attempts) > 1 {
			last = attempts[len(attempts)-2]
		}
		if last.Status != history.Pending {
			result = "its last error was: " + last.Error
		}
		r.Find(recoversRule.ID, "the probe never succeeds", outcome.Bug, []uint64{last.Call},
			"all faults were over at %s, and the probe did not succeed before the run ended; %s", faultsOver(e.Log, attempts[0].CallAt), result)
	})
}

// UntilGivenUp returns a history without the operations that failed after the wait for a recovery had ended. The servers are then asked
// for their stacks, which ends some of them, so later errors say nothing about the service.
func UntilGivenUp(log *history.Log) *history.Log {
	i := slices.IndexFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.RecoveryOverdue })
	if i < 0 {
		return log
	}
	end, shorter := log.Facts[i].At.Add(log.Facts[i].Guest.Patience), *log
	shorter.Ops = slices.DeleteFunc(slices.Clone(log.Ops), func(op history.Op) bool { return op.ReturnAt > end && op.Status != history.OK })
	return &shorter
}

// faultsOver returns when the last fault and the back-off after it ended, which may be long before the probe began. Without a fault it is then.
func faultsOver(log *history.Log, probeBegan clock.Instant) clock.Instant {
	for _, f := range slices.Backward(log.Facts) {
		if f.Kind == history.FaultOff && f.At <= probeBegan {
			return min(log.AfterBackoff(f.At), probeBegan)
		}
	}
	return probeBegan
}

// reportOverdue reports a probe that did not succeed in time, and says whether it did later.
func reportOverdue(r *checkers.Result, attempts []history.Op, overdue *history.Fact, over clock.Instant) {
	evidence, result := []uint64{overdue.Seq}, "only attempt had not returned"
	for i, op := range attempts {
		if op.Status == history.Fail && op.Return < overdue.Seq {
			evidence, result = []uint64{op.Call, overdue.Seq}, fmt.Sprintf("attempt %d failed with: %s", i+1, op.Error)
		}
	}
	shape, later := "the probe never succeeds", fmt.Sprintf("it had not recovered %v later either", overdue.Guest.Patience)
	last := attempts[len(attempts)-1]
	if last.Status == history.OK {
		shape, later = "the probe succeeds late", fmt.Sprintf("it recovered at %s, so raise settle if that is soon enough", last.ReturnAt)
		evidence = append(evidence, last.Call)
	}
	r.Find(recoversRule.ID, shape, outcome.Bug, evidence,
		"all faults were over at %s, and the service did not work by %s; %s. The probe's %s", over, overdue.At, later, result)
	if last.Status == history.OK {
		r.Headline(fmt.Sprintf("Service recovers %v late", rounded(last.ReturnAt.Sub(overdue.At))))
	}
}
