package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// controlGrace asks whether a process that was killed at the end of its grace period would ever have exited. Only a hang counts,
// because that run keeps a server from its clients for minutes.
func controlGrace(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Purpose != trial.Search || m.Of.Scenario == nil || !slices.ContainsFunc(out.Faults, isOverdue) {
		return m.Result, nil
	}
	plan, err := r.planOf(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	isHang := func(f outcome.Finding) bool {
		return f.Rule == string(history.Hung) && verdict.Reported(m.Accepted, f, false)
	}
	for _, step := range overdueSteps(out, plan, scenarios.HasTwoVersions(m.Of.Scenario, plan)) {
		patient := plan.UntilExit(step)
		control, err := r.Outcome(m.Of.Trial(trial.AwaitExit, patient, 0))
		if err != nil {
			return m.Result, err
		}
		if i := slices.IndexFunc(control.Findings(), isHang); i >= 0 {
			m.Result.FailedControls = append(m.Result.FailedControls, trial.FailedControl{Plan: patient, Finding: control.Findings()[i]})
			break
		}
	}
	return m.Result, nil
}

func isOverdue(f outcome.FaultCount) bool { return f.Overdue }

// overdueSteps returns the last step that has needed SIGKILL, and the first. Each costs a run, and the turns of a hunt give every
// role one of these places. A hang of the previous version is not asked for: SIGKILL ends it, and the deploy is tested all the same.
func overdueSteps(out *outcome.Outcome, plan *scenarios.Plan, hasPrevious bool) (steps []int) {
	for i, c := range plan.Faults {
		stopsPrevious := hasPrevious && c.Kind == fault.Upgrade
		if i < len(out.Faults) && out.Faults[i].Overdue && !stopsPrevious {
			steps = append(steps, i)
		}
	}
	if len(steps) < 2 {
		return steps
	}
	return []int{steps[len(steps)-1], steps[0]}
}

// controlVersions makes a note of each finding that is a bug of the previous version: no new instance has run, or the plan shows it
// with the previous version alone, and not with the new one. Up to its first upgrade, a run equals that of the previous version.
func controlVersions(r *Runner, m made) (trial.Result, error) {
	out, isWhole := m.Result.Outcome, m.Saved == nil && m.Until == 0 && m.Look == nil
	if out == nil || !isWhole || len(out.Findings()) == 0 || m.Of.Scenario == nil || m.Plan == nil {
		return m.Result, nil
	}
	plan, err := r.planOf(m.Trial)
	if err != nil || !plan.Previous || !scenarios.HasTwoVersions(m.Of.Scenario, plan) {
		return m.Result, err
	}
	if !slices.ContainsFunc(out.Faults, func(f outcome.FaultCount) bool { return f.Kind == string(fault.Upgrade) && f.Fired > 0 }) {
		judge.NotePreviousVersion(out, out.Findings())
		return m.Result, nil
	}
	previous, err := r.Outcome(m.Of.Trial(trial.OneVersion, plan.OnOneVersion(true), 0))
	if err != nil {
		return m.Result, err
	}
	old := slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return !shows(previous, f) })
	if len(old) == 0 {
		return m.Result, nil
	}
	own, err := r.Outcome(m.Of.Trial(trial.OneVersion, plan.OnOneVersion(false), 0))
	if err == nil {
		judge.NotePreviousVersion(out, slices.DeleteFunc(old, func(f outcome.Finding) bool { return shows(own, f) }))
	}
	return m.Result, err
}

func shows(out *outcome.Outcome, f outcome.Finding) bool {
	_, found := out.Find(f.Signature)
	return found
}
