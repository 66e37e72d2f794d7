package campaign

import (
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/effort"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// realProcesses reports whether the scenario has guests, and all of them are real processes.
func realProcesses(s *scenarios.Scenario) bool { return s.HasGuests() && !s.HasInProcessGuests() }

// processReplays confirm a finding of real processes that has no earlier run to compare with, provided that both show it.
// Their runs are deterministic, so more would only repeat the same digest.
const processReplays = 2

const (
	// fewestShrinkRuns are made however costly they are, until only one fault is left. They are enough to remove most.
	fewestShrinkRuns = 10
	// livenessTries are enough for the guesses, and to remove fifty faults by halves.
	livenessTries = 120
	// fewFaults are seldom worth a longer search.
	fewFaults = 2
	// mostReplays limits those of a finding that does not show every time.
	mostReplays = 20
)

// countWork counts a run of the search. After a finding, the budget pays for it, unless the hunt would go on anyway.
func (h *hunt) countWork(o *outcome.Outcome) {
	h.work += effort.Of(o)
	if h.Extra > 0 {
		h.budget.Spend(effort.Of(o))
	}
}

// budgetFor returns the budget of a new finding, or nil if only numbers of runs limit its triage.
func (h *hunt) budgetFor(f Found) *effort.Budget {
	switch {
	case !h.ShrinkByCost || !f.Scenario.HasGuests(): // without guests, a run takes milliseconds
		return nil
	case h.KeepGoing || !h.unexpected(f) || h.looksPast(f.Finding): // each is wanted, and shrinks alike in any shard
		return effort.After(1, effort.Of(f.Outcome))
	case h.budget == nil:
		h.budget = effort.After(h.summary.Runs, h.work)
	}
	return h.budget
}

// looksForWorse reports whether the hunt goes on after a finding, to find a more informative one. A budget is not spent on
// that after a bug, which must be fixed in any case.
func (h *hunt) looksForWorse(f Found) bool {
	extra := h.Extra
	if expensive(f.Scenario, f.Plan) {
		extra /= 3
	}
	if weight(f.Finding) == 0 || h.summary.Runs-h.firstRun[f.Finding.Signature] >= extra {
		return false
	}
	return h.budget == nil || f.Finding.Class != outcome.Bug && h.budget.Allows(effort.Searching)
}

// interrupted reports whether the runs of the scenario that end now cannot be trusted: the signal that has canceled ctx
// may have reached their processes too.
func interrupted(ctx context.Context, s *scenarios.Scenario) bool {
	return errors.Is(ctx.Err(), context.Canceled) && realProcesses(s)
}

// stopped reports whether the pool ended a run for a reason that has nothing to do with the run.
func stopped(err error) bool {
	return errors.Is(err, worker.ErrDeadline) || errors.Is(err, worker.ErrInterrupted)
}
