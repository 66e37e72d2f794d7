package hunt

import (
	"context"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

// RecordOf returns what a hunt keeps of the run of a seed.
func RecordOf(s *scenarios.Scenario, seed uint64, out *outcome.Outcome) Run {
	return recordOf(job{first: trial.Trial{Of: trial.ProfileOf(s)}, seed: scenarios.Seed{Root: seed}}, trial.Answer{Outcome: out})
}

// FirstPlan returns the plan of the first run that a hunt makes for a seed of the scenario.
func FirstPlan(ctx context.Context, pool *worker.Pool, s *scenarios.Scenario, seed scenarios.Seed) (*scenarios.Plan, error) {
	return newSeeds(&Config{}, runnerOf(ctx, pool)).firstPlan(trial.ProfileOf(s), seed)
}

// Locating returns the triager as a hunt sets it up, after a run with so many events.
func (t Triager) Locating(events uint64, seen outcome.Outcome, located func(Found)) Triager {
	seen.Events = events
	t.first, t.located = &seen, located
	return t
}
