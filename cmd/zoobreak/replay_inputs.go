package main

import (
	"fmt"
	"runtime"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
)

// changedInputs returns a note that explains why the run of a saved plan has another digest than it had.
// It is empty if the digest is the same or does not apply, or if the plan has no sums.
func changedInputs(r *hunt.Repro, run *outcome.Outcome) string {
	if r.Inputs == nil || !run.Exact || run.History == nil || r.Digest == run.Digest || hunt.Edited(r.Plan, r.PlanSum) {
		return ""
	}
	if engine.ArchitectureOf(r.Plan.Architecture) != runtime.GOARCH { // all files differ, and the plan's state says why
		return ""
	}
	note := fmt.Sprintf("this replay has digest %s and the saved run had %s: %v", run.Digest, r.Digest, r.Inputs.Compare(run.History.Inputs))
	if engine.For(r.Plan.Engine).RealUserAndPaths {
		note += "; a plan from before engine 8 also depends on its folder and its user"
	}
	return note
}

// possibleChanges says why a replay may differ from a saved run that has no sums.
func possibleChanges(run *outcome.Outcome) string {
	if run.Calls == 0 {
		return "the test or the code under test has changed"
	}
	return "the programs, their folder, the installed files or the processor differ; the finding has no sums that could tell which"
}
