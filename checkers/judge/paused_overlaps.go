package judge

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// No lock without fencing survives a pause of its holder. So a test that has not asked for pauses only gets a note of an overlap
// that has done no harm, and that needs a pause.

var pausedHolder = row{name: "paused-holder", when: "only because the run had paused a holder"}

// isBareOverlap reports whether a finding is the limitation that two hold at once. A lost update is a finding of another rule.
func isBareOverlap(f outcome.Finding) bool {
	return f.Class == outcome.Limitation && strings.HasPrefix(f.Signature, f.Rule+": overlap ")
}

// openFindings returns the bare overlaps that are not accepted, and the sorted signatures of the other findings that are not.
func (r *review) openFindings(out *outcome.Outcome) (overlaps []outcome.Finding, others []string) {
	for _, f := range out.Findings() {
		switch {
		case verdict.Accepts(r.Accepted, f):
		case isBareOverlap(f):
			overlaps = append(overlaps, f)
		default:
			others = append(others, f.Signature)
		}
	}
	sorting.Values(others)
	return overlaps, others
}

// hasBareOverlap holds only for the run of a seed, so a saved plan keeps its finding.
func (r *review) hasBareOverlap() bool {
	if !r.OfSeed {
		return false
	}
	overlaps, _ := r.openFindings(r.out)
	return len(overlaps) > 0 && !slices.ContainsFunc(overlaps, r.Expected.has)
}

// pausedHolder asks whether an overlap needs the pauses. Another finding that needs them may be the harm of the overlap, which then stands.
func (r *review) pausedHolder() {
	overlaps, others := r.openFindings(r.out)
	if plan, known := r.plan(among(overlaps...)); !known || !plan.HasUnaskedPauses {
		return
	}
	control, answered := r.ask(Question{Change: NoPauses})
	if !answered {
		return
	}
	switch left, unrelated := r.openFindings(control.Outcome); {
	case len(left) > 0:
	case !control.isConclusive():
		r.leaveUndecided(among(overlaps...))
	case slices.Equal(unrelated, others):
		for _, f := range r.findings(isBareOverlap) {
			notePausedOverlap(r.out, f)
		}
	}
}

func notePausedOverlap(out *outcome.Outcome, f outcome.Finding) {
	w := history.Warning{
		Kind: warnings.Excused, Rule: f.Rule, Subject: f.Signature,
		Message: "a holder that was paused for longer than its session went on beside the next: " + f.Message,
		Remedy:  "pass a fencing token to what the lock protects; with=pauses makes this a finding, with a plan",
	}
	pausedHolder.takeBack(out, among(f))
	for i := range out.Ledger {
		if e := &out.Ledger[i]; e.Excuse.Name == pausedHolder.name && e.Signature == f.Signature {
			e.Ruling, e.Warning = recorded.Doubted, string(w.Kind)
		}
	}
	out.Warn(w)
}
