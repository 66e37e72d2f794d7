package hunt

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt/trial"
)

// discover is the part of a hunt before it tells its findings. It completes the summary, and leaves the findings in h.seen.
func (h *hunt) discover() error {
	defer h.limitTime()()
	h.seeds = newSeeds(&h.Config, h.runner)
	ended := h.look()
	halt := trial.HaltOf(cmp.Or(ended, h.runner.Context().Err()))
	h.concludeSearch(halt)
	if halt == trial.Overdue && len(h.seen) == 0 { // the run may hang, which must not pass
		return ended
	}
	for _, part := range []struct {
		name   string // for a user whose time was too short; empty if the summary says so already
		finish func() error
	}{
		{h.unfinishedSearch(), func() error { return ended }},
		{"", h.plantLast},
		{"comparing a run with one that has no snapshot", h.finishAudits},
		{"checking that the test can show a loss", h.checkAbleToFail},
	} {
		if err := h.forgiveHalt(part.finish(), part.name); err != nil {
			return err
		}
	}
	return nil
}

// look plants the canary, unless that comes last, and runs the seeds or the strategy.
func (h *hunt) look() (err error) {
	if !h.plantsLast() {
		h.summary.Canary, err = h.plant()
	}
	switch {
	case err != nil:
		return err
	case h.Strategy != "":
		return h.explore()
	}
	return h.search()
}

// concludeSearch completes what the summary says of the seeds, also of those that were left out.
func (h *hunt) concludeSearch(halt trial.Halt) {
	s := &h.summary
	s.Findings, s.Stopped, s.LeftOut = len(h.seen), h.stopReason(), h.gaps.all(h.For > 0)
	switch {
	case h.enough():
	case h.For == 0:
		s.Missing = h.Runs() - min(h.Runs(), uint64(s.Runs))
	case halt == trial.Interrupted:
		s.Missing = 1 // at least the next seed; nobody knows how many the time would have allowed
	}
	h.Journal.flush()
	s.warnOfFailedActions(h.Scenarios)
	s.conclude()
	if h.Code != nil {
		s.Code = h.Code.Report()
	}
}

func (h *hunt) unfinishedSearch() string {
	if h.summary.Runs > 0 {
		return ""
	}
	return "the first run"
}

// finishAudits is for a hunt that would pass. Otherwise findings are replayed, or nothing is claimed.
func (h *hunt) finishAudits() (err error) {
	if !slices.ContainsFunc(h.seen, h.unexpected) && !h.enough() {
		h.summary.Mismatches, err = h.runner.FinishAudits()
	}
	return err
}

// enough reports whether the hunt has a reason to end before its seeds or its time are used up.
func (h *hunt) enough() bool {
	return h.stuck() || h.hopeless() || !h.KeepGoing && h.summary.showsAllExpected() || slices.ContainsFunc(h.seen, h.ends)
}

// ends reports whether there is no reason to look for another finding than this one.
func (h *hunt) ends(f Found) bool {
	switch {
	case !h.unexpected(f):
		return false
	case f.Finding.Rule == programs.BusyLoop: // each new one costs seconds
		return !h.KeepGoing
	}
	return !h.searchesOn(f) && !h.looksForWorse(f)
}

// stopReason says why the hunt left seeds or time unused, unless it was interrupted.
func (h *hunt) stopReason() StopReason {
	switch {
	case !h.enough() || h.For == 0 && uint64(h.summary.Runs) >= h.Runs():
		return ""
	case h.hopeless():
		return AtUndecided
	}
	return AtFinding
}

// hopeless reports whether the first runs are all undecided for one reason, or most runs cannot be finished. Each of those
// may have cost the patience of a watchdog. A scenario without such runs may still fail, so it keeps the hunt going.
func (h *hunt) hopeless() bool {
	if h.summary.Unknown == 0 || !h.summary.eachHasUndecided() {
		return false
	}
	return h.likeFirst >= hopelessRuns && h.likeFirst == h.summary.Runs || slices.ContainsFunc(h.summary.Undecided, func(u Undecided) bool {
		return u.Limit.Kind == history.Unsupported && u.Runs >= 2 && 2*u.Runs > h.summary.Runs
	})
}

// stuck reports whether virtual time was stuck in a run.
func (h *hunt) stuck() bool {
	return slices.ContainsFunc(h.seen, func(f Found) bool { return costly(f.Finding) })
}
