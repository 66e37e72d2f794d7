package lab

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A plan lists the habits of another run, which was shorter, had other timing and maybe more clients, and may be of an earlier
// version of the program. So a habit counts as stopped only if the same plan without its faults has it until the same instant,
// also when its clients are out of step.

// habitsGrain rounds that instant up, so that the plans of one shrinking share their control run.
const habitsGrain = 2 * time.Minute

func controlHabits(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Saved != nil {
		return m.Result, nil
	}
	// The control runs are long, and change nothing for a test that accepts every stopped habit.
	if hasStopped := len(judge.StoppedHabits(out)) > 0 && !slices.Contains(m.Accepted, habits.Rule); !hasStopped && !judge.HasCeasedCalls(out) {
		return m.Result, nil
	}
	plan, err := r.withoutFaults(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	awaited := plan.Habits
	plan.Habits = &habits.Wait{LearnUntil: clock.Span(time.Duration(out.VirtualNS).Truncate(habitsGrain) + habitsGrain)}
	control, err := r.Run(m.Of.Trial(trial.Habits, plan, trial.Observation|trial.Sample))
	if err != nil {
		return m.Result, err
	}
	judge.ExcuseFiniteCalls(out, control.Observed.FiniteCalls)
	if awaited != nil {
		judge.KeepHabits(out, habits.Confirmed(awaited.For, control.Observed.Habits))
	}
	m.noteFailure(plan, control.Outcome)
	if awaited != nil {
		if err := controlRivals(r, &m, *plan, awaited.For); err != nil {
			return m.Result, err
		}
	}
	if !control.Observed.Complete {
		out.Warn(history.Warning{
			Kind: warnings.RunUndecided, Subject: habits.CheckerName,
			Message: "some work seems to have stopped, but the run without faults that must confirm that did not reach its end",
			Remedy:  "run the test without faults and with a duration of ten minutes, to see what ends it",
		})
	}
	return m.Result, nil
}

// controlRivals repeats a control run with staggered starts. The judge knows that a test may rely on its clients starting together.
func controlRivals(r *Runner, m *made, together scenarios.Plan, awaited []habits.Habit) error {
	out := m.Result.Outcome
	together.Root = nil // a shared start-up has started the clients
	for _, wait := range together.Habits.Staggered(awaited, judge.StoppedHabits(out), together.Clients-len(together.Idle)) {
		if len(judge.StoppedHabits(out)) == 0 {
			break
		}
		plan := together
		plan.Habits = &wait
		control, err := r.Run(m.Of.Trial(trial.Habits, &plan, trial.Observation|trial.Sample))
		if err != nil {
			return err
		}
		m.noteFailure(&plan, control.Outcome)
		if control.Observed.Complete {
			judge.KeepHabits(out, habits.Confirmed(awaited, control.Observed.Habits))
		}
	}
	return nil
}
