package hunt

import (
	"context"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

func (c *Config) beginStep(step string) {
	if show := c.AfterSeeds; show != nil {
		show(step)
	}
}

// seedRun is the run that stands for a seed.
type seedRun struct {
	Outcome *outcome.Outcome
	Plan    *scenarios.Plan // nil if the worker has drawn it from the seed
	Runs    int             // that the seed had
	Nth     int             // of those is the one that stands, if it has a pattern
	Pattern string          // whose own run it is; empty for the first
}

// Baseline runs the plan of a seed without its faults, and keeps its history.
func Baseline(pool *worker.Pool, s *scenarios.Scenario, seed uint64) (*scenarios.Plan, *outcome.Outcome, error) {
	plan := trial.WithoutFaults(s.Draw(seed))
	out, err := runnerOf(context.Background(), pool).Outcome(trial.ProfileOf(s).Trial(trial.Baseline, plan, trial.History))
	return plan, out, err
}
