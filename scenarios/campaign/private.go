package campaign

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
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
	// Ran, if set, gets the request of each run that a seed makes. It may be called concurrently.
	Ran func(worker.Request)
	// AfterSeeds, if set, is told when a hunt begins to examine an acceptance, or to check that its test can show a loss.
	AfterSeeds func(step string)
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
	Pattern string          // whose own run it is; empty for the first
}

// RunSeed makes the runs that a hunt makes for the seed of a request.
func (configMethods) RunSeed(c *Config, s *scenarios.Scenario, q worker.Request) (seedRun, error) {
	r, err := newSeeds(c).run(job{scenario: s, request: q})
	return seedRun{r.Outcome, r.Plan, 1 + r.Further, r.Pattern}, err
}
