package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// One run often shows several findings, which are called siblings here. With guests, only the first is shrunk, and they share
// their replays.

const sharedPlanNote = "Its plan was shrunk for other findings of the run too; zoobreak shrink may make it smaller for this one."

// triaged is a finding before and after triage.
type triaged struct{ seen, result Found }

// siblings returns the results for the earlier findings of the same run, if this one may use them.
func (h *hunt) siblings(seen Found) (all []Found) {
	if !seen.of.Guests {
		return nil
	}
	for _, t := range h.triaged {
		if t.seen.Outcome == seen.Outcome && h.mayShare(seen, t.result) && h.secondary(seen) {
			all = append(all, t.result)
		}
	}
	return all
}

// mayShare reports whether a finding may take the plan of a sibling. A hunt that keeps going shrinks each finding by itself,
// except the anomalies of transactions, of which one cause gives many, and where more runs would gain nothing or cannot be had.
// A shard has other siblings than the whole hunt, and must come to the same plans.
func (h *hunt) mayShare(seen, sibling Found) bool {
	isMinimal := seen.profile().Costly && len(sibling.Plan.Faults) <= 1 && h.Shard.Of == 0
	return !h.KeepGoing || isAnomaly(seen) || isMinimal || h.finishing.Context().Err() != nil
}

func isAnomaly(f Found) bool { return f.Finding.Checker == opname.Isolation }

// fromSibling returns a finding with the plan and the replays of a sibling, if those are known to show it too.
func (h *hunt) fromSibling(seen Found) (_ Found, ok bool) {
	for _, f := range h.siblings(seen) {
		if f.Of == 0 || f.Reproduced < f.Of || f.Mismatches > 0 {
			continue
		}
		finding, _ := f.Outcome.Find(seen.Finding.Signature)
		same := keyOf(finding) == keyOf(seen.Finding) && finding.Follows == seen.Finding.Follows
		if same && !(&shrinking{found: &seen}).lacksPeer(f.Plan, finding) {
			f.Finding, f.Variants, f.Needs = finding, seen.Variants, nil // those were measured for the sibling
			f.confirmDefect()
			if !f.of.Exact { // only one of the replays is known to show it
				f.Reproduced, f.Of = 1, 1
			}
			f.noteSharedPlan()
			return f, true
		}
	}
	return Found{}, false
}

// otherAnomalies returns the signatures of the anomalies that are siblings of one. Shrinking keeps them, so that one replay
// serves all.
func (h *hunt) otherAnomalies(seen Found) (signatures []string) {
	if !isAnomaly(seen) || !seen.profile().Costly || !seen.of.Exact {
		return nil
	}
	for _, f := range h.seen {
		if f.Outcome == seen.Outcome && isAnomaly(f) && f.Finding.Signature != seen.Finding.Signature {
			signatures = append(signatures, f.Finding.Signature)
		}
	}
	return signatures
}

func (f *Found) noteSharedPlan() {
	if f.Runs > 0 && !slices.Contains(f.Notes, sharedPlanNote) {
		f.Notes = append(slices.Clip(f.Notes), sharedPlanNote)
	}
}

func showsAll(o *outcome.Outcome, signatures []string) bool {
	return !slices.ContainsFunc(signatures, func(signature string) bool {
		_, shown := o.Find(signature)
		return !shown
	})
}
