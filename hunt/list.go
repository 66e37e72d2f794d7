package hunt

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// One bug often breaks several rules. The list of a hunt has one entry for all of them, which names the others in a note. A wrong
// match hides nothing for long: what is a bug of its own gets an entry when the first one is fixed or accepted.

// entryOfList is a bug, under the finding that says most about it.
type entryOfList struct {
	Found
	worst    harm     // of all its findings
	symptoms []string // the signatures of the others
}

// tellList tells each distinct bug once, the most harmful first. An error leaves the list shorter.
func (h *hunt) tellList() error {
	list, unfinished := h.makeList()
	sorting.Stable(list, func(a, b *entryOfList) int { return cmp.Compare(a.worst, b.worst) })
	var firsts []Found
	for _, e := range list {
		if len(e.symptoms) > 0 {
			e.Notes = append([]string{"The same bug also shows as: rule " + strings.Join(e.symptoms, "; rule ")}, e.Notes...)
		}
		if err := h.tell(e.Found); err != nil {
			return err
		}
		firsts = append(firsts, e.Found)
	}
	h.summary.Findings = len(list)
	if unfinished != nil {
		return unfinished
	}
	return h.tellVariants(firsts)
}

// makeList triages causes before their symptoms, so that most symptoms cost no run.
func (h *hunt) makeList() (list []*entryOfList, _ error) {
	sorting.Stable(h.seen, causesFirst)
	join := func(f Found, belongs func(*entryOfList) bool) bool {
		i := slices.IndexFunc(list, belongs)
		if i >= 0 {
			list[i].add(f)
		}
		return i >= 0
	}
	for i, seen := range h.seen {
		if join(seen, func(e *entryOfList) bool { return h.isSymptomOf(e.Found, seen) }) {
			continue
		}
		f, isComplete, err := h.complete(seen, i, len(list) > 0)
		if err != nil {
			return list, err
		}
		if isComplete && !join(f, func(e *entryOfList) bool { return isSameBug(e.Found, f, h.isSeenAlone(seen, e.Found)) }) {
			list = append(list, &entryOfList{Found: f, worst: f.harm()})
		}
	}
	return list, nil
}

func causesFirst(a, b Found) int {
	return cmp.Or(cmp.Compare(a.harmAsCause(), b.harmAsCause()), a.rank()-b.rank())
}

func (e *entryOfList) add(f Found) {
	e.worst = min(e.worst, f.harm())
	e.Symptoms = append(e.Symptoms, f.Name())
	if s := f.Finding.Signature; s != e.Finding.Signature && !slices.Contains(e.symptoms, s) {
		e.symptoms = append(e.symptoms, s)
	}
}

// isSymptomOf reports whether the shrunk plan of a bug is enough for a finding that has had no triage. Two bugs that need no fault
// show in every run, so being seen together says nothing about those.
func (h *hunt) isSymptomOf(bug, f Found) bool {
	if bug.Reproduced == 0 || !shows(bug.Outcome, f.Finding) || bug.Finding.Defect != f.Finding.Defect || areOtherAssertions(bug.Finding, f.Finding) {
		return false
	}
	if h.isSeenAlone(f, bug) {
		return f.Finding.Defect != "" || mayExplain(bug, f) && f.harm() != stall
	}
	return f.Finding.Defect != "" || mayExplain(bug, f) || hasFaults(bug.Plan)
}

// isSeenAlone reports whether some run has shown a finding without another. A stall then has a cause of its own.
func (h *hunt) isSeenAlone(f, other Found) bool {
	return !slices.Contains(h.companions[keyOf(f.Finding)], keyOf(other.Finding))
}

// isSameBug compares two findings after their triage.
func isSameBug(bug, f Found, isSeenAlone bool) bool {
	a, b := bug.Finding, f.Finding
	switch {
	case areOtherAssertions(a, b):
		return false
	case keyOf(a) == keyOf(b): // triage has not confirmed the name of a defect
		return true
	case bug.Reproduced == 0 || a.Defect != b.Defect:
		return false
	case a.Defect != "":
		return true
	case shows(f.Outcome, a) && mayExplain(bug, f) && hasFaults(bug.Plan) && (f.harm() != stall || bug.harm() == crash && !isSeenAlone):
		return true // two stalls in one run can have two causes, so their lines decide
	}
	calls, hasSameRule := offendingCall(bug), a.Rule == b.Rule && a.Class == b.Class
	if len(calls) == 0 { // as for a stock server
		isNamedByUser := recorded.IsPropertyRule(a.Rule) || a.Rule == string(history.DeclaredFailure)
		return hasSameRule && !isNamedByUser && bug.harm() != crash && needsFaultsOf(f, bug)
	}
	return (hasSameRule || bug.harm() == stall && f.harm() == stall) && slices.Equal(calls, offendingCall(f))
}

// areOtherAssertions reports whether two failures of a Go test, which all have one signature, are at different lines.
func areOtherAssertions(a, b outcome.Finding) bool {
	return a.Assertion != nil && b.Assertion != nil && *a.Assertion != *b.Assertion
}

// failsNewAssertion reports whether a finding gets an entry beside those with its signature. A hunt that keeps going finds it as a variant.
func (h *hunt) failsNewAssertion(f outcome.Finding) bool {
	alike := slices.DeleteFunc(slices.Clone(h.seen), func(g Found) bool { return keyOf(g.Finding) != keyOf(f) })
	isSame := func(g Found) bool { return !areOtherAssertions(g.Finding, f) }
	return h.lists && !h.KeepGoing && len(alike) < maxVariants && !slices.ContainsFunc(alike, isSame)
}

// needsFaultsOf reports whether the shrunk plan of a finding has each kind of fault that the plan of a bug has.
func needsFaultsOf(f, bug Found) bool {
	isLacking := func(c fault.Clause) bool { return !f.Plan.Has(c.Kind) }
	return len(bug.Plan.Faults) > 0 && f.Plan.Previous == bug.Plan.Previous && !slices.ContainsFunc(bug.Plan.Faults, isLacking)
}

// mayExplain reports whether the first of two findings in one run usually leads to the second.
func mayExplain(cause, f Found) bool {
	isStall := f.harm() == stall || f.harm() == hangAtShutdown
	return isAboutHolders(cause.Finding) && isAboutHolders(f.Finding) || isStall && cause.harmAsCause() > wrongResult && cause.harmAsCause() <= f.harm()
}

func shows(o *outcome.Outcome, f outcome.Finding) bool {
	return slices.ContainsFunc(o.Findings(), func(x outcome.Finding) bool { return keyOf(x) == keyOf(f) })
}

func offendingCall(f Found) []recorded.Line { return f.Report("").NearestCall() }

// noteCompanions keeps, for each finding of a run, the others that all its runs so far have shown.
func (h *hunt) noteCompanions(run []outcome.Finding) {
	var keys []findingKey
	for _, f := range run {
		keys = append(keys, keyOf(f))
	}
	for _, key := range keys {
		companions, isKnown := h.companions[key]
		if !isKnown {
			companions = slices.Clone(keys)
		}
		h.companions[key] = slices.DeleteFunc(companions, func(other findingKey) bool { return !slices.Contains(keys, other) })
	}
}
