package hunt

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// compareVersions says first among the notes whether a finding needs the upgrade, and a rollback.
func (f *Found) compareVersions(r *lab.Runner) {
	if f.Scenario == nil || !scenarios.HasTwoVersions(f.Scenario, f.Plan) {
		return
	}
	var failed error
	showsIn := func(p *scenarios.Plan) bool {
		out, err := r.Outcome(f.profile().Trial(trial.OneVersion, p, 0))
		if err != nil {
			failed = err
			return false
		}
		_, found := out.Find(f.Finding.Signature)
		return found
	}
	note := "The failure needs the upgrade: the plan does not show it with either version alone."
	switch {
	case !f.Plan.Previous:
		note = "The failure does not need the upgrade: this run has only the new version."
	case showsIn(f.Plan.OnOneVersion(false)):
		note = "The failure does not need the upgrade: the plan also shows it with the new version alone."
	case f.Plan.Has(fault.Rollback) && !showsIn(f.Plan.WithoutRollback()):
		note = "The failure needs the upgrade and a rollback. If this upgrade is one-way on purpose, set without=rollback."
	}
	if failed == nil {
		f.Notes = append([]string{note}, f.Notes...)
	}
}

// compareOverlap says first among the notes that a finding needs a surge, if it does.
func (f *Found) compareOverlap(r *lab.Runner) {
	if f.Scenario == nil || !f.Plan.HasSurge() {
		return
	}
	out, err := r.Outcome(f.profile().Trial(trial.OneVersion, f.Plan.WithoutSurge(), 0))
	if err != nil {
		return
	}
	note := "The failure needs the overlap, or the new host: a deploy starts the new instance on another host, beside the old one. " +
		"If yours stop the old one first and keep its address, set without=surge."
	if _, found := out.Find(f.Finding.Signature); found {
		note = "The failure does not need the overlap: the plan also shows it if each instance ends before the next starts."
	}
	f.Notes = append([]string{note}, f.Notes...)
}

// warnOfUntestedUpgrades leaves a scenario without a verdict if over half of its deploys have ended in a bug of the previous
// version, or have no verdict themselves, as when that version does not start.
func (s *Summary) warnOfUntestedUpgrades() {
	for _, t := range s.scenarios {
		ended, first := 0, ""
		for _, w := range s.Warnings {
			if w.Scenario == t.name && w.Kind == warnings.PartlyTested && (w.Subject == judge.PreviousVersion || w.Subject == patterns.Upgrade) {
				ended, first = ended+w.Runs, w.Message
			}
		}
		if deploys := t.counts.deploys; deploys > 0 && 2*ended > deploys {
			s.warn(t.name, history.Warning{
				Kind: warnings.FaultUntested, Subject: patterns.Upgrade,
				Message: fmt.Sprintf("%d of %d deploys have tested nothing: %s", min(ended, deploys), deploys, first),
				Remedy:  "make the previous version pass by itself, or accept its bug by the rule",
			})
		}
	}
}
