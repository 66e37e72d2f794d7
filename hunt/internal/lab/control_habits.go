package lab

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// A plan lists the habits of another run, which was shorter, had other timing and maybe more clients, and may be of an earlier
// version of the program. So a habit counts as stopped only if the same plan without its faults has it until the same instant.

// habitsGrain rounds that instant up, so that the plans of one shrinking share their control run.
const habitsGrain = 2 * time.Minute

func controlHabits(r *Runner, m made) (trial.Result, error) {
	out := m.Result.Outcome
	if out == nil || m.Saved != nil || len(judge.StoppedHabits(out)) == 0 {
		return m.Result, nil
	}
	plan, err := r.withoutFaults(m.Trial)
	if err != nil || plan == nil {
		return m.Result, err
	}
	plan.Habits = &habits.Wait{LearnUntil: clock.Span(time.Duration(out.VirtualNS).Truncate(habitsGrain) + habitsGrain)}
	control, err := r.Run(m.Of.Trial(trial.Habits, plan, trial.Observation|trial.Sample))
	if err != nil {
		return m.Result, err
	}
	var lasting []string
	for _, h := range control.Observed.Habits {
		lasting = append(lasting, h.Signature())
	}
	judge.KeepHabits(out, lasting)
	m.noteFailure(plan, control.Outcome)
	if !control.Observed.Complete {
		out.Warn(history.Warning{
			Kind: warnings.RunUndecided, Subject: habits.CheckerName,
			Message: "a habit seems to have stopped, but the run without faults that must confirm that did not reach its end",
			Remedy:  "run the test without faults and with a duration of ten minutes, to see what ends it",
		})
	}
	return m.Result, nil
}
