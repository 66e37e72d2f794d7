package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// noteFailure keeps a finding of a control run that the test does not accept. A seed judges the plan of that run like any of its
// own. A saved plan has no such further runs, so it quotes the finding. Notes about a failure go to the controlled run.
func (m *made) noteFailure(plan *scenarios.Plan, control *outcome.Outcome) {
	if plan.Previous && !plan.Has(fault.Upgrade) { // only the previous version has run
		return
	}
	findings := control.Findings()
	i := slices.IndexFunc(findings, func(f outcome.Finding) bool { return verdict.Reported(m.Accepted, f, false) })
	switch {
	case i < 0:
		isNoFailure := func(w history.Warning) bool { return w.Kind != warnings.FailureInDoubt && w.Kind != warnings.GaveUp }
		m.Result.Outcome.Warn(slices.DeleteFunc(slices.Clone(control.Warnings), isNoFailure)...)
	case m.Purpose == trial.Saved:
		judge.QuoteControl(m.Result.Outcome, findings[i])
	default:
		m.Result.FailedControls = append(m.Result.FailedControls, trial.FailedControl{Plan: plan, Finding: findings[i]})
	}
}
