package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The row about what was declared, and has stopped or was late.

// addSuspect adds an entry that no check of the outcome has. Like any other, it is excused if an earlier row covers it.
func (j *judge) addSuspect(s silence.Suspect) {
	cited := j.citedBy(s.Finding)
	j.entries = append(j.entries, &entry{
		Finding: s.Finding, kind: s.Kind, process: s.Process, since: cited.earliest, at: cited.latest,
		check: noCheck, innocent: s.Innocent, sent: s.Sent, delayed: s.Delayed,
	})
}

// unproven makes a finding of each suspect that no earlier row has excused.
func (j *judge) unproven(e *entry) decision {
	if e.innocent == "" {
		return decision{}
	}
	return unlikely(e, e.innocent)
}

func reportsReturn(e recorded.Entry) bool { return isOpen(e) && silence.IsReturn(e.Signature) }

// HasQuitter reports whether a run says that a program has given up a view or a registration at an error.
func HasQuitter(out *outcome.Outcome) bool { return slices.ContainsFunc(out.Ledger, reportsReturn) }

// ExcuseFinishers takes that back for the programs that end like that without faults too: the error has met their last request.
func ExcuseFinishers(out *outcome.Outcome, withoutFaults []silence.Finish) {
	returnsAnyway := row{name: "returns-anyway", when: "by a program that returns without faults too"}
	returnsAnyway.takeBack(out, func(e recorded.Entry) bool {
		exit := silence.Finish{Process: e.Process, At: e.At, Sent: e.Sent}
		return reportsReturn(e) && slices.ContainsFunc(withoutFaults, func(f silence.Finish) bool { return f.Explains(exit, e.Delayed) })
	})
}
