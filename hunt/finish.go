package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// A hunt can be ended at any moment, and a finding that was never replayed names no line. So a hunt that goes on after a finding
// first shrinks and replays it. It still tells all findings at its end, when it knows their order and how often each has shown.

// searchesOn reports whether the hunt uses up its seeds after a finding. A short search for a worse one does not count.
func (h *hunt) searchesOn(f Found) bool {
	isPassedLimitation := h.PastLimitations && f.profile().Processes && f.Finding.Class == outcome.Limitation
	isKnown := knownInRelease(f.Finding) || h.looksPast(f.Finding)
	return h.KeepGoing || !h.unexpected(f) || isKnown || isPassedLimitation
}

// finishNew triages the findings that the hunt would otherwise leave behind.
func (h *hunt) finishNew() error {
	for i, seen := range h.seen {
		if _, done := h.finished(seen); done || !h.searchesOn(seen) {
			continue
		}
		if err := h.finishEarly(seen, i); err != nil {
			return err
		}
	}
	return nil
}

// finishEarly triages the i-th finding during the search. That does not count towards its time limit.
func (h *hunt) finishEarly(seen Found, i int) error {
	resume := h.clock.pause()
	f, err := h.finish(seen, i)
	resume()
	if show := h.Config.Finished; err == nil && show != nil && h.finishing.Context().Err() == nil {
		show(f)
	}
	return err
}

// finished returns the result of a finding's triage, if it has had one.
func (h *hunt) finished(seen Found) (Found, bool) {
	i := slices.IndexFunc(h.done, func(t triaged) bool {
		return t.seen.Outcome == seen.Outcome && keyOf(t.seen.Finding) == keyOf(seen.Finding)
	})
	if i < 0 {
		return Found{}, false
	}
	return h.done[i].result, true
}

// finish triages the i-th finding of the hunt.
func (h *hunt) finish(seen Found, i int) (Found, error) {
	if h.Listen.Closer != nil {
		h.Listen.Closer(seen.Finding, i+1, len(h.seen))
	}
	f, err := h.triage(seen, func(t *Triager) { t.located = h.announcerOfLines(seen) })
	if err == nil {
		h.done = append(h.done, triaged{seen, f})
	}
	return f, err
}

// announcerOfLines returns Triager.located. It is nil for a finding that another one is reported ahead of, unless all are wanted.
func (h *hunt) announcerOfLines(seen Found) func(Found) {
	if !h.KeepGoing && h.secondary(seen) {
		return nil
	}
	return func(f Found) {
		f.Seed = seen.Seed
		if h.Config.Located != nil {
			h.Config.Located(f)
		}
	}
}

// complete returns the i-th finding after its triage. After an abort there are no workers, so only the first finding is still completed.
func (h *hunt) complete(seen Found, i int, isLater bool) (f Found, isComplete bool, err error) {
	f, done := h.finished(seen)
	if !done && isLater && h.stuck() {
		return f, false, nil
	}
	if !done {
		f, err = h.finish(seen, i)
	}
	f.Variants = h.summary.Failing[seen.Finding.Signature]
	return f, err == nil, err
}

// tellAll tells the findings, the most informative first. Variants come after all of those, because they take the most runs.
func (h *hunt) tellAll() error {
	if h.lists {
		return h.tellList()
	}
	sorting.Stable(h.seen, func(a, b Found) int { return a.rank() - b.rank() })
	var firsts []Found
	for i, seen := range h.seen {
		f, isComplete, err := h.complete(seen, i, len(h.told) > 0)
		if err != nil {
			return err
		}
		isTold := func(earlier Found) bool { return keyOf(earlier.Finding) == keyOf(f.Finding) }
		if !isComplete || f.Finding.Defect != seen.Finding.Defect && slices.ContainsFunc(h.told, isTold) { // its name was not confirmed
			continue
		}
		if err := h.tell(f); err != nil {
			return err
		}
		firsts = append(firsts, f)
	}
	return h.tellVariants(firsts)
}
