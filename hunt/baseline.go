package hunt

import (
	"context"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

func (c *Config) beginStep(step string) {
	if show := c.AfterSeeds; show != nil {
		show(step)
	}
}

// seedRun is the run that stands for a seed.
type seedRun struct {
	Outcome  *outcome.Outcome
	Plan     *scenarios.Plan     // nil if the worker has drawn it from the seed
	Runs     int                 // that the seed had
	Nth      int                 // of those is the one that stands, if it has a pattern
	Scenario *scenarios.Scenario // the form in which it ran
	Pattern  string              // whose own run it is; empty for the first
}

// Baseline runs the plan of a seed without its faults, and keeps its history.
func Baseline(pool *worker.Pool, s *scenarios.Scenario, seed uint64) (*scenarios.Plan, *outcome.Outcome, error) {
	plan := trial.WithoutFaults(s.Draw(seed))
	out, err := runnerOf(context.Background(), pool).Outcome(trial.ProfileOf(s).Trial(trial.Baseline, plan, trial.History))
	return plan, out, err
}

// RunSeed makes the runs that a hunt makes for the seed of a trial.
func (c *Config) RunSeed(s *scenarios.Scenario, first trial.Trial) (seedRun, error) {
	first.Of = trial.ProfileOf(s)
	r, err := newSeeds(c, runnerOf(context.Background(), c.Pool)).run(job{first: first})
	run := seedRun{Outcome: r.Outcome, Plan: r.Plan, Runs: 1 + r.Further, Nth: 1 + r.Further, Pattern: r.Pattern}
	run.Scenario = job{first: first}.inFormOf(r.judgedRun).first.Of.Scenario
	if r.Pattern == patterns.Simple {
		run.Nth = 1
	}
	return run, err
}
