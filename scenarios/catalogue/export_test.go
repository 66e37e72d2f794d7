package catalogue

import (
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// RunFile runs a saved plan in the scenario that it names.
func RunFile(t *testing.T, find func(name string) *scenarios.Scenario, file string) *outcome.Outcome {
	plan := load(t, file)
	return run(t, find(plan.Scenario), plan)
}
