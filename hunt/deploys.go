package hunt

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// compareVersions finds out whether a finding needs the upgrade, and a rollback.
func (f *Found) compareVersions(r *lab.Runner) {
	if f.Scenario == nil || !scenarios.HasTwoVersions(f.Scenario, f.Plan) {
		return
	}
	if !f.Plan.Previous {
		f.need(reports.NeedsNoUpgrade)
		return
	}
	shown, known := f.showsIn(r, f.Plan.OnOneVersion(false))
	switch {
	case !known:
	case shown:
		f.need(reports.NeedsNoUpgrade)
	case f.needsRollback(r):
		f.need(reports.NeedsRollback)
	default:
		f.need(reports.NeedsUpgrade)
	}
}

func (f *Found) needsRollback(r *lab.Runner) bool {
	if !f.Plan.Has(fault.Rollback) {
		return false
	}
	shown, known := f.showsIn(r, f.Plan.WithoutRollback())
	return known && !shown
}

// compareOverlap finds out whether a finding needs a surge.
func (f *Found) compareOverlap(r *lab.Runner) {
	if f.Scenario == nil || !f.Plan.HasSurge() {
		return
	}
	if shown, known := f.showsIn(r, f.Plan.WithoutSurge()); shown {
		f.need(reports.NeedsNoOverlap)
	} else if known {
		f.need(reports.NeedsOverlap)
	}
}

// showsIn runs another plan. That the finding is absent is known only from a run that has a verdict, and has reached its end.
func (f *Found) showsIn(r *lab.Runner, p *scenarios.Plan) (shown, known bool) {
	out, err := r.Outcome(f.profile().Trial(trial.OneVersion, p, 0))
	if err != nil { // a report is complete without the answer
		return false, false
	}
	_, shown = out.Find(f.Finding.Signature)
	return shown, shown || out.Verdict != outcome.Unknown && !slices.ContainsFunc(out.Findings(), needsWatchdog)
}

func (f *Found) need(n reports.Need) {
	if !slices.Contains(f.Needs, n) {
		f.Needs = append(slices.Clip(f.Needs), n)
	}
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
