package lab

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A restart of an in-process guest does not reset package-level variables. The runtime notices a mutex or a channel that a
// killed incarnation holds. Any other such state, such as a counter, a flag or a registry, is found by the control runs here.

// mayShareState reports whether a trial has made a whole run in tier B.
func (m made) mayShareState() bool {
	isWhole := m.Saved == nil && m.Until == 0 && m.Look == nil
	return isWhole && m.Result.Outcome != nil && m.Result.Outcome.Tier == "B"
}

// panicsAfresh is false in a reused worker, whose panic is audited first: a new process may be all that it needs.
func (m made) panicsAfresh() bool {
	return !m.Result.Reused && slices.ContainsFunc(m.Result.Outcome.Findings(), isPanic)
}

func isPanic(f outcome.Finding) bool { return f.Rule == string(history.GuestPanicked) }

// controlStalls asks whether a lack of progress ends when the killed incarnations may finish what they were doing.
func controlStalls(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if !m.mayShareState() || m.panicsAfresh() || !m.Result.KilledGuests || !slices.ContainsFunc(out.Findings(), judge.IsAboutProgress) {
		return m.Result, nil
	}
	revived, err := r.Outcome(trial.Trial{Purpose: trial.Control, Of: m.Of, Source: m.Source, Keep: trial.Sample, Mode: trial.ReviveKilled})
	judge.Review(out, judge.Controls{Revived: revived})
	return m.Result, err
}

// controlPanics asks whether a program panics whenever it starts again in the same process. That is found out once for a scenario.
func controlPanics(r *Runner, m made) (_ trial.Result, err error) {
	if !m.mayShareState() || !m.panicsAfresh() {
		return m.Result, nil
	}
	r.mu.Lock()
	a := r.auditOf(m.Of.Key())
	known := a.secondStart
	r.mu.Unlock()
	if known == nil {
		if known, err = r.panicsOfSecondStart(m.Of); known == nil {
			return m.Result, err
		}
		r.mu.Lock()
		a.secondStart = known
		r.mu.Unlock()
	}
	judge.Review(m.Result.Outcome, judge.Controls{SecondStart: *known})
	return m.Result, nil
}

// panicsOfSecondStart compares the first and the second run of a plan without faults in one process. If both panic
// alike, that is the program's bug. With several processes the first may panic too, but in a later process than the second.
func (r *Runner) panicsOfSecondStart(of trial.Profile) (*[]outcome.Finding, error) {
	plan, err := r.withoutFaults(trial.Trial{Of: of, Source: trial.Source{Seed: scenarios.Seed{Root: 1}}})
	if err != nil || plan == nil {
		return nil, err
	}
	t := of.Trial(trial.Control, plan, trial.Sample|trial.History)
	first, err := r.Outcome(t)
	if err != nil {
		return nil, err
	}
	t.Mode = trial.SecondRun
	second, err := r.Outcome(t)
	if err != nil {
		return nil, err
	}
	panics := slices.DeleteFunc(second.Findings(), func(f outcome.Finding) bool {
		_, both := first.Find(f.Signature)
		return !isPanic(f) || both && panicked(first) == panicked(second)
	})
	return &panics, nil
}

// panicked returns the process whose panic ended a run, or 0 if that is not known.
func panicked(o *outcome.Outcome) int {
	if o.History == nil || o.History.End == nil || o.History.End.Abort == nil {
		return 0
	}
	return o.History.End.Abort.Client
}

// controlVariables asks whether a failure depends on the user's package variables, which each real process would have to itself.
// If the test shares memory on purpose, its clients are meant to meet there, so only what survives a kill is in question.
func controlVariables(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if !m.mayShareState() || len(out.Findings()) == 0 || len(out.Memory.Variables) == 0 || m.Mode != "" {
		return m.Result, nil
	}
	control := trial.Trial{Purpose: trial.Control, Of: m.Of, Source: m.Source, Keep: trial.Sample, Fresh: true, Mode: trial.ResetAlways}
	var c judge.Controls
	var err error
	if c.AlwaysReset, err = r.Outcome(control); err == nil && out.Memory.AtKill && c.AlwaysReset.Digest != out.Digest {
		control.Mode = trial.ResetAtKills
		c.ResetAtKills, err = r.Outcome(control)
	}
	if err == nil {
		judge.ReviewVariables(out, c, m.Of.Scenario != nil && m.Of.Scenario.HasSecondForm)
	}
	return m.Result, err
}
