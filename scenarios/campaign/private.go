package campaign

import (
	"context"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/trial"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type reproPrivate = private.Field[reproMethods]

// reproMethods has the methods of Repro that the commands and zootest need, and users do not: see regression.go and keep.go.
type reproMethods struct{}

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type configPrivate = private.Field[configMethods]

// configMethods does the same for Config.
type configMethods struct {
	// CanaryForPass is for a caller that shows the canary only with a pass. A hunt of seeds then plants it last, if nothing has failed.
	CanaryForPass bool
	// ReportsOne is for a caller that reports the first bug of the programs, and only names the findings after it.
	ReportsOne bool
	// AfterSeeds, if set, is told when a hunt begins to examine an acceptance, or to check that its test can show a loss.
	AfterSeeds func(step string)
	// Finished, if set, gets a finding that is shrunk and confirmed while the search goes on. The listener gets it at the end.
	Finished func(Found)
}

func (c *Config) beginStep(step string) {
	if show := private.Of(c).AfterSeeds; show != nil {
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
func (configMethods) Baseline(pool *worker.Pool, s *scenarios.Scenario, seed uint64) (*scenarios.Plan, *outcome.Outcome, error) {
	plan := trial.WithoutFaults(s.Draw(seed))
	out, err := runnerOf(context.Background(), pool).Outcome(trial.ProfileOf(s).Trial(trial.Baseline, plan, trial.History))
	return plan, out, err
}
