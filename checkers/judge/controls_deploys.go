package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// PreviousVersion is the subject of the note about a bug of the version in production. That cannot be fixed any more, and the new
// one may be its fix. So its own bugs fail no test.
const PreviousVersion = "previous version"

var ofPreviousVersion = row{name: "previous-version", when: "by the previous version alone"}

func (r *review) mayBeOfPrevious() bool { return r.IsWhole && r.HasPlan && len(r.out.Findings()) > 0 }

// ofPreviousVersion makes a note of each finding if no new instance has run, or if the plan shows it with the previous version alone,
// and not with the new one. Up to its first upgrade, a run equals that of the previous version.
func (r *review) ofPreviousVersion() {
	findings := r.out.Findings()
	if plan, known := r.plan(among(findings...)); !known || !plan.StartsOnPrevious || !plan.HasTwoVersions {
		return
	}
	if !slices.ContainsFunc(r.out.Faults, func(f outcome.FaultCount) bool { return f.Kind == string(fault.Upgrade) && f.Fired > 0 }) {
		r.notePreviousVersion(findings)
		return
	}
	previous, answered := r.ask(Question{Change: OnPrevious})
	if !answered {
		return
	}
	old := r.findings(previous.shows)
	r.lacking(previous, findings)
	if len(old) == 0 {
		return
	}
	if own, answered := r.ask(Question{Change: OnOwn}); answered {
		r.notePreviousVersion(r.lacking(own, old))
	}
}

// lacking returns those of some findings that a control run does not have. If it has not reached its end, they are undecided instead.
func (r *review) lacking(a Answer, findings []outcome.Finding) []outcome.Finding {
	lacking := slices.DeleteFunc(slices.Clone(findings), a.shows)
	if len(lacking) > 0 && !a.reachedEnd() {
		r.leaveUndecided(among(lacking...))
		return nil
	}
	return lacking
}

func (r *review) notePreviousVersion(findings []outcome.Finding) {
	for _, f := range findings {
		ofPreviousVersion.takeBack(r.out, among(f))
		r.out.Warn(history.Warning{
			Kind: warnings.PartlyTested, Rule: f.Rule, Subject: PreviousVersion,
			Message: "the previous version breaks " + f.Rule + " by itself, so a run has not tested the upgrade: " + f.Message,
			Remedy:  "check that this is the version in production; to get a report, hunt it as the role's own command",
		})
	}
}

func (r *review) wasKilledAtExit() bool {
	return r.OfSeed && slices.ContainsFunc(r.out.Faults, func(f outcome.FaultCount) bool { return f.Overdue })
}

// hangsAtExit asks whether a process that was killed at the end of its grace period would ever have exited. Only a hang counts,
// because that run keeps a server from its clients for minutes.
func (r *review) hangsAtExit() {
	plan, known := r.plan(noEntry)
	if !known {
		return
	}
	isHang := func(f outcome.Finding) bool {
		return f.Rule == string(history.Hung) && verdict.Reported(r.Accepted, f, false)
	}
	for _, step := range overdueSteps(r.out, plan.HasTwoVersions) {
		patient, answered := r.ask(Question{Change: UntilExit, Nth: step})
		if !answered {
			return
		}
		findings := patient.Outcome.Findings()
		if i := slices.IndexFunc(findings, isHang); i >= 0 {
			r.failed = append(r.failed, FailedControl{r.indexOf(patient.Question), findings[i]})
			return
		}
		if !patient.reachedEnd() {
			r.leaveUndecided(noEntry)
			return
		}
	}
}

// overdueSteps returns the last step that has needed SIGKILL, and the first. Each costs a run, and the turns of a hunt give every
// role one of these places. A hang of the previous version is not asked for: SIGKILL ends it, and the deploy is tested all the same.
func overdueSteps(out *outcome.Outcome, hasPrevious bool) (steps []int) {
	for i, f := range out.Faults {
		if stopsPrevious := hasPrevious && f.Kind == string(fault.Upgrade); f.Overdue && !stopsPrevious {
			steps = append(steps, i)
		}
	}
	if len(steps) < 2 {
		return steps
	}
	return []int{steps[len(steps)-1], steps[0]}
}
