package main

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/host/inputs"
)

// whatChanged says why a replay has another digest than the saved run, whose inputs may be unknown.
func whatChanged(saved *inputs.Sums, replay *outcome.Outcome) string {
	switch {
	case replay.Calls == 0:
		return "the test or the code under test has changed"
	case saved == nil || replay.History == nil:
		return "the programs, the installed files or the processor differ; the plan does not record which it had"
	}
	return saved.Compare(replay.History.Inputs).String()
}
