package worker

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// slowFactor multiplies a pool's patience for a run with real processes. Their computation takes no virtual time, so a
// correct run of several large programs can take minutes. One that spins is ended by its own watchdog.
const slowFactor = 10

func hasCommands(s *scenarios.Scenario) bool {
	isCommand := func(r scenarios.Role) bool { return r.Command != nil }
	return slices.ContainsFunc(s.Roles, isCommand) || s.Service != nil && slices.ContainsFunc(s.Service.Roles, isCommand)
}

// tooSlow is the outcome of a run with real processes that was given up.
func tooSlow(q trial.Trial, after time.Duration) *outcome.Outcome {
	return undecided(q, history.Limit{
		Kind:   history.Unsupported,
		Cause:  fmt.Sprintf("the run had not ended after %v of real time", after),
		Remedy: "shorten the scenario's duration, or run fewer processes",
	})
}
