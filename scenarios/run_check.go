package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/checkers/usermodel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// check adds the results of everything but the cross-checks to an outcome, and returns what the judge needs beside them.
func (set *CheckerSet) check(log *history.Log, out *outcome.Outcome) judge.Run {
	out.Recipes = nil // a saved outcome is counted anew
	out.Ops = runchecks.Succeeded(log) + runchecks.ClientAssertions(log)
	if users := set.ensembleRoles(); users != nil {
		out.Ops -= runchecks.SucceededRequests(log) // they say nothing about whether the user's service was used
		var unchecked []history.Warning
		log, unchecked = users.WithoutUnconnected(log)
		out.Warn(unchecked...)
	}
	if log.End != nil && log.End.Abort != nil {
		out.Checks = append(out.Checks, runchecks.Aborted(log))
	}
	run := judge.Run{LoggedOnly: set.loggedOnly(log)}
	if log.End.Complete() || set.guestEndedRun(log) {
		var checks []outcome.Check
		checks, run.Optional = set.checkHistory(log, out)
		set.completeSignatures(log, checks)
		out.Checks = append(out.Checks, set.withoutUnused(checks, log)...)
	}
	if log.End.Complete() && set.scenario.HasGuests() {
		run.Suspects = silence.Suspects(log, set.properties(), out.Checks)
	}
	for _, c := range set.always {
		out.Checks = append(out.Checks, c.Check(log))
	}
	runchecks.NameFormerFailures(log, out.Checks)
	return run
}

// guestEndedRun reports whether a guest has ended the run early, by a panic for example. What it did before still counts.
func (set *CheckerSet) guestEndedRun(log *history.Log) bool {
	a := log.End.Abort
	return a != nil && a.Kind != history.SetupFailed && a.Kind != history.AssertionFailed && set.scenario.HasGuests()
}

// needNoEnd names the checkers whose violations of safety no later event can undo.
var needNoEnd = []string{
	"belief", "effects", "fenced-effects", "phantom", "lock", "grants", "tokens", "declarations", "barriers", "items",
	"always", "attempt", "leaders", "states", "linear-register", runchecks.BackgroundCrash, runchecks.BusyThread,
}

// checkHistory returns the results of the scenario's and the service's checkers. Unasked has those whose rules are optional.
func (set *CheckerSet) checkHistory(log *history.Log, out *outcome.Outcome) (checks, unasked []outcome.Check) {
	examine, complete := checkers.Court(set.withoutStrandedSpares(log)), log.End.Complete()
	for i, c := range slices.Concat(set.own, set.service) {
		marked, isOptional := c.(optional.Checker)
		if isOptional {
			c = marked.Checker
		}
		if _, isModel := c.(*usermodel.Checker); !complete && !isModel && !slices.Contains(needNoEnd, c.Name()) {
			if set.scenario.Test != nil && i < len(set.scenario.Checkers) {
				unasked = append(unasked, examineCutShort(examine, c))
			}
			continue
		}
		x := examine(c)
		x.Namesake = rulebook.IsNamesake(x)
		if complete {
			countProperties(out, x)
		} else {
			x = judge.SoFar(x)
		}
		if set.mayLackPremise(c) {
			x.Reason = ""
		}
		switch {
		case marked.OnRequest && !set.scenario.Settings.AllChecks:
			unasked = append(unasked, x)
		case isOptional && !set.scenario.Settings.AllChecks:
			checks = append(checks, ifViolated(x)...)
		case !complete && len(x.Findings)+len(x.Excused) == 0:
		case set.mayLackPremise(c) && x.Verdict != outcome.Pass && x.Verdict != outcome.Fail:
		case i < len(set.own) && runchecks.StarvedByDeadlock(x, log):
			noteUnchecked(out, outcome.Unchecked{Name: x.Name, Reason: "the client library has deadlocked before there was anything to examine"})
		case x.Verdict != outcome.Vacuous || i < len(set.own) && !isOptional:
			checks = append(checks, x)
		}
	}
	return checks, unasked
}

// ifViolated returns the result of a checker that the test has not chosen, unless it passes: that must not make a run conclusive.
// The name "optional-rule" accepts its findings.
func ifViolated(x outcome.Check) []outcome.Check {
	if len(x.Findings)+len(x.Excused) == 0 {
		return nil
	}
	for i := range x.Findings {
		x.Findings[i].Warning = history.OptionalRuleBroken
	}
	return []outcome.Check{x}
}

// examineCutShort runs a test's own checker on a run that ended early. It may rely on a whole run, so its panic is no failure.
func examineCutShort(examine func(checkers.Checker) outcome.Check, c checkers.Checker) outcome.Check {
	defer func() { _ = recover() }()
	return judge.OwnSoFar(examine(c))
}

// mayLackPremise reports whether the plan may take away what a checker assumes. The run then does not need its verdict.
func (set *CheckerSet) mayLackPremise(c checkers.Checker) bool {
	return set.plan.Beyond && checkers.OfLiveness(c) || slices.Contains(set.needData, c.Name())
}

// completeSignatures appends the parts that tell the causes of findings apart.
func (set *CheckerSet) completeSignatures(log *history.Log, checks []outcome.Check) {
	causes := log
	if !set.rules.RecoveryIsEstimated { // stored signatures may end with a later error
		causes = runchecks.UntilGivenUp(log)
	}
	set.signatureRoles().NameCauses(causes, checks)
	runchecks.NameStalls(log, checks)
	if set.scenario.service().GuestProbe != nil {
		runchecks.NameProbeError(log, checks)
	}
}
