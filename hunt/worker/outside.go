package worker

import (
	"strings"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traceback"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// crashedFromOutside returns the outcome of a worker that the Go runtime ended because a goroutine outside the simulation
// used a guest's channel, timer or WaitGroup. That is no bug of the program. It returns nil for any other crash.
func crashedFromOutside(q trial.Trial, stderr string) *outcome.Outcome {
	_, stack, _ := strings.Cut(stderr, "\ngoroutine ")
	header, _, _ := strings.Cut(stack, "\n")
	why := firstPanic(stderr)
	// A goroutine of a later run gets the same error, but is in a bubble itself. The audits handle that.
	if !strings.Contains(why, "synctest") || !strings.Contains(why, "outside") || strings.Contains(header, "synctest bubble") {
		return nil
	}
	l := history.Limit{
		Kind:   history.OutsideSimulation,
		Cause:  "a goroutine outside the simulation used a channel, timer or WaitGroup of a guest",
		Remedy: "it runs in real time, because it was started before the run, as by an init function: start it in the program's function, turn it off, or run the program as a real process",
	}
	_, l.Stack = traceback.Parse(stderr)
	return undecided(q, l)
}

// undecided is the outcome of a run that a limit has ended, with its worker.
func undecided(q trial.Trial, l history.Limit) *outcome.Outcome {
	check := outcome.Check{Name: "worker", Findings: []outcome.Finding{}, Reason: l.Error()}
	o := &outcome.Outcome{Scenario: q.Of.Name, Seed: label(q), Checks: []outcome.Check{check}, Faults: []outcome.FaultCount{}, Plan: q.Plan, EndedBy: &l}
	judge.Settle(o, judge.Needs{})
	return o
}
