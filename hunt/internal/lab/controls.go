package lab

import (
	"encoding/json"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// asking returns the follow-up that makes the control runs for which the judge asks in a stage.
func asking(stage judge.Stage) func(*Runner, made) (trial.Result, error) {
	return func(r *Runner, m made) (trial.Result, error) {
		if m.Purpose == trial.Rerun {
			return m.Result, nil
		}
		a := &answerer{r: r, made: m}
		c, err := judge.Ask(m.subject(), stage, a.answer)
		x := m.Result
		if c.Instead >= 0 {
			x = a.runs[c.Instead].result
		}
		x.Outcome = c.Outcome
		for _, f := range c.Failed {
			x.FailedControls = append(x.FailedControls, trial.FailedControl{Plan: a.runs[f.Answer].plan, Finding: f.Finding})
		}
		if stage == judge.OfEveryRun && len(x.Open.Logged) > 0 { // that could make a failure of it, so the worker has kept what one needs
			x.DropIfPassed(m.Keep)
		}
		return x, err
	}
}

// ConfirmDefects returns the outcome of a trial without those of some names that a replay with call sites does not confirm.
func (r *Runner) ConfirmDefects(t trial.Trial, out *outcome.Outcome, names []string) (*outcome.Outcome, error) {
	a := &answerer{r: r, made: made{Trial: t, Result: trial.Result{Answer: trial.Answer{Outcome: out}}}}
	c, err := judge.Ask(judge.Subject{Outcome: out, HasPlan: t.Plan != nil, Accepted: names}, judge.AfterAudits, a.answer)
	return c.Outcome, err
}

func (m made) subject() judge.Subject {
	s := judge.Subject{
		Outcome: m.Result.Outcome, Open: m.Result.Open, Accepted: m.Accepted,
		IsRecheck: m.Saved != nil, IsWhole: m.Saved == nil && m.Until == 0 && m.Look == nil,
		OfSeed: m.Purpose == trial.Search, OfSavedPlan: m.Purpose == trial.Saved, HasPlan: m.Plan != nil, IsControl: m.Mode != "",
		Reused: m.Result.Reused, KilledGuests: m.Result.KilledGuests,
	}
	if scenario := m.Of.Scenario; scenario != nil {
		s.Expected, s.HasSecondForm = scenario.Expected, scenario.HasSecondForm
	}
	return s
}

// answerer makes the control runs of one trial.
type answerer struct {
	r *Runner
	made
	runs  []controlRun    // one for each answer
	drawn json.RawMessage // the plan of a trial that has only a seed, once it is known
}

type controlRun struct {
	plan   *scenarios.Plan // nil if the question has not changed it
	result trial.Result
}

func (a *answerer) answer(q judge.Question) (answer judge.Answer, err error) {
	var run controlRun
	switch change, changesPlan := planChanges[q.Change]; {
	case q.Change == judge.DescribePlan:
		answer.Plan, err = a.describePlan()
	case changesPlan:
		run, err = a.runChanged(q, change)
	case q.Change == judge.FirstStart || q.Change == judge.SecondStart:
		run.result, err = a.r.startOf(a.Of, q.Change)
	default:
		run.result, err = a.r.Run(a.samePlan(q))
	}
	a.runs = append(a.runs, run)
	x := run.result
	answer.Outcome, answer.Open = x.Outcome, x.Open
	answer.Open.EndedEarly = x.Open.EndedEarly || x.Lost
	answer.Habits, answer.FiniteCalls, answer.Finishes = x.Observed.Habits, x.Observed.FiniteCalls, x.Observed.Finishes
	answer.OnlyPrevious = run.plan != nil && run.plan.Previous && !run.plan.Has(fault.Upgrade)
	return answer, err
}

// plan returns a new copy of the trial's plan, or nil if its worker is lost before it has drawn one.
func (a *answerer) plan() (*scenarios.Plan, error) {
	t := a.Trial
	if a.drawn != nil {
		t.Plan = a.drawn
	}
	p, err := a.r.planOf(t)
	if p != nil && t.Plan == nil {
		a.drawn = p.Compact()
	}
	return p, err
}

func (a *answerer) describePlan() (*judge.PlanFacts, error) {
	p, err := a.plan()
	if p == nil {
		return nil, err
	}
	facts := &judge.PlanFacts{Habits: p.Habits, Clients: p.Clients - len(p.Idle), StartsOnPrevious: p.Previous}
	if s := a.Of.Scenario; s != nil {
		facts.HasTwoVersions, facts.HasUnaskedPauses = scenarios.HasTwoVersions(s, p), scenarios.RemoveUnaskedPauses(s, p)
	}
	return facts, nil
}

func (a *answerer) runChanged(q judge.Question, c planChange) (run controlRun, err error) {
	p, err := a.plan()
	if p == nil {
		return run, err
	}
	run.plan = c.apply(a.Of.Scenario, p, q)
	run.result, err = a.r.Run(a.Of.Trial(c.purpose, run.plan, c.keep))
	return run, err
}
