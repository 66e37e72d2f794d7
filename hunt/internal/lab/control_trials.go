package lab

import (
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// This file says which trial answers each question of the judge.

// planChange is a control run that has a plan of its own. Apply may change its argument.
type planChange struct {
	purpose trial.Purpose
	keep    trial.Evidence
	apply   func(*scenarios.Scenario, *scenarios.Plan, judge.Question) *scenarios.Plan
}

const observed = trial.Observation | trial.Sample

var planChanges = map[judge.Change]planChange{
	judge.AllRunning: {trial.Control, 0, func(_ *scenarios.Scenario, p *scenarios.Plan, _ judge.Question) *scenarios.Plan {
		p.KeepRunning = true
		return p
	}},
	judge.NoPauses: {trial.Control, 0, func(s *scenarios.Scenario, p *scenarios.Plan, _ judge.Question) *scenarios.Plan {
		scenarios.RemoveUnaskedPauses(s, p)
		return p
	}},
	judge.OnPrevious: {trial.OneVersion, 0, onOneVersion},
	judge.OnOwn:      {trial.OneVersion, 0, onOneVersion},
	judge.UntilExit: {trial.AwaitExit, 0, func(_ *scenarios.Scenario, p *scenarios.Plan, q judge.Question) *scenarios.Plan {
		return p.UntilExit(q.Nth)
	}},
	judge.Observed:    {trial.Habits, observed, withoutFaults},
	judge.Learning:    {trial.Habits, observed, withoutFaults},
	judge.OtherTiming: {trial.Control, 0, withoutFaults},
	judge.OwnStart:    {trial.Control, 0, withoutFaults},
}

func onOneVersion(_ *scenarios.Scenario, p *scenarios.Plan, q judge.Question) *scenarios.Plan {
	return p.OnOneVersion(q.Change == judge.OnPrevious)
}

func withoutFaults(_ *scenarios.Scenario, p *scenarios.Plan, q judge.Question) *scenarios.Plan {
	p = trial.WithoutFaults(p)
	switch q.Change {
	case judge.Learning:
		p.Habits = &q.Wait
		if q.Wait.Stagger > 0 {
			p.Root = nil // a shared start-up has started the clients
		}
	case judge.OtherTiming:
		p.Noise[0].Key += uint64(q.Nth)
	case judge.OwnStart: // the bug may have struck in a shared start-up
		p.Root, p.Noise = nil, scenarios.Noise{{Key: uint64(q.Nth)}}
	}
	return p
}

// samePlan returns the trial for a question that leaves the plan as it is.
func (m made) samePlan(q judge.Question) trial.Trial {
	t := trial.Trial{Purpose: trial.Control, Of: m.Of, Source: m.Source, Keep: trial.Sample}
	switch q.Change {
	case judge.Revived:
		t.Mode = trial.ReviveKilled
	case judge.ResetAlways:
		t.Mode = trial.ResetAlways
	case judge.ResetAtKills:
		t.Mode = trial.ResetAtKills
	case judge.CallSites:
		t.Purpose, t.Source = trial.Defect, trial.Source{Plan: m.Plan}
		t.Keep = trial.History | trial.CallSites | trial.ProcessSites.If(m.Result.Outcome.Calls > 0)
	default:
		return m.rerun(scenarios.VariationFor(q))
	}
	return t
}

// rerun returns the trial of a variation. Its result may replace the first, so it gets the same kind of process.
func (m made) rerun(v scenarios.Variation) trial.Trial {
	t := m.Trial
	if v.WithoutFaults {
		t = trial.Trial{Of: m.Of, Source: m.Source, Keep: trial.History | trial.Sample}
	}
	t.Keep &^= trial.Output // the user has seen that of the first run
	t.Purpose, t.Variation, t.Fresh = trial.Rerun, v, needsNewProcess(m.Trial) || m.isolated
	return t
}

// startOf returns the first or the second run of a plan without faults in one process. Each is made once for a scenario.
func (r *Runner) startOf(of trial.Profile, which judge.Change) (trial.Result, error) {
	r.mu.Lock()
	a := r.auditOf(of.Key())
	x, isKnown := a.starts[which]
	r.mu.Unlock()
	if isKnown {
		return x, nil
	}
	plan, err := r.withoutFaults(trial.Trial{Of: of, Source: trial.Source{Seed: scenarios.Seed{Root: 1}}})
	if plan == nil {
		return x, err
	}
	t := of.Trial(trial.Control, plan, trial.Sample|trial.History)
	if which == judge.SecondStart {
		t.Mode = trial.SecondRun
	}
	if x, err = r.Run(t); err != nil {
		return x, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if a.starts == nil {
		a.starts = map[judge.Change]trial.Result{}
	}
	a.starts[which] = x
	return x, nil
}
