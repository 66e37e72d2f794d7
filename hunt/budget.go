package hunt

import (
	"math"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
)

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
	// readableFaults are as many as a reader can follow in a timeline.
	readableFaults = 3
	// mostReplays limits those of a finding that does not show every time.
	mostReplays = 20
)

// allowance is how many runs a finding is worth, which depends on what they cost.
type allowance struct {
	extraShare     int // divides Config.Extra
	secondaryShare int // divides the shrinking of a finding that is not reported first; the rest is enough to remove most faults

	samples  int // first runs of seeds that are replayed, to tell its variants apart
	shrinks  int // of the most novel samples
	accepted int // unnamed failures of an acceptance that are replayed; every pass pays for them
	// workWithSites is that of the longest sample that is replayed with call sites, which make a Go run ten times as slow.
	workWithSites uint64
}

func (f *Found) allowance() allowance {
	if f.profile().Costly {
		return allowance{extraShare: 3, secondaryShare: 10, samples: 5, shrinks: 2, accepted: 3, workWithSites: math.MaxUint64}
	}
	return allowance{extraShare: 1, secondaryShare: 1, samples: 20, shrinks: 4, accepted: 8, workWithSites: 3000}
}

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
	case !h.ShrinkByCost || !f.profile().Guests: // without guests, a run takes milliseconds
		return nil
	case h.searchesOn(f): // they must not use up that of a later finding which ends the hunt
		return h.onTheWay.forFinding(effort.Of(f.Outcome), h.work)
	case h.budget == nil:
		h.budget = effort.After(h.summary.Runs, h.work)
	}
	return h.budget
}

// sharedBudget is that of the findings after which a hunt goes on. A long search earns a new one, so that its late findings are
// shrunk too.
type sharedBudget struct {
	budget *effort.Budget
	since  uint64 // the work of the search when it was made
}

// forFinding takes the work of the finding's run, and that of the search so far.
func (b *sharedBudget) forFinding(run, search uint64) *effort.Budget {
	if b.budget == nil || b.budget.IsEarnedBy(search-b.since) {
		b.budget, b.since = effort.After(1, run), search
	}
	return b.budget
}

// triesFrom returns the runs of shrinking that findings have had from a budget.
func (h *hunt) triesFrom(b *effort.Budget) (runs int) {
	for _, t := range h.triaged {
		if b != nil && t.seen.Budget == b {
			runs += t.result.Runs
		}
	}
	return runs
}

// looksForWorse reports whether the hunt goes on after a finding, to find a more informative one. A budget is not spent on
// that after a bug, which must be fixed in any case.
func (h *hunt) looksForWorse(f Found) bool {
	if weight(f.Finding) == 0 || h.summary.Runs-h.firstRun[f.Finding.Signature] >= h.Extra/f.allowance().extraShare {
		return false
	}
	return h.budget == nil || f.Finding.Class != outcome.Bug && h.budget.Allows(effort.Searching)
}
