package runchecks

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// StoppedEarly is the reason in the outcome of a run that was told to stop.
const StoppedEarly = "stopped on request, before the end"

// OfProcess returns the saved results that are about the process in which the plan ran: a failed assertion of a Go
// test, or a worker that crashed. No history shows them.
func OfProcess(saved *outcome.Outcome) []outcome.Check {
	return slices.DeleteFunc(append([]outcome.Check{}, saved.Checks...), func(c outcome.Check) bool {
		return c.Name != TestChecker && c.Name != "worker"
	})
}

// EarlyEnd returns the End of a run that an earlier release saved, if the run ended early. Those releases recorded
// that in the outcome only.
func EarlyEnd(saved *outcome.Outcome) *history.End {
	for _, f := range saved.Findings() {
		if f.Checker == RunChecker {
			return &history.End{Abort: &history.Abort{Kind: history.AbortKind(f.Rule), Message: f.Message}}
		}
	}
	if saved.Reason == StoppedEarly {
		return &history.End{Stopped: true}
	}
	return nil
}
