package campaign

import (
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// PlanOf gives the external tests the plan of a seed's first run.
func PlanOf(pool *worker.Pool, s *scenarios.Scenario, seed scenarios.Seed) (*scenarios.Plan, error) {
	return newSeeds(&Config{Pool: pool}).firstPlan(s, worker.Request{Scenario: s.Name, Seed: seed})
}
