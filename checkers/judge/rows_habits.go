package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// stalledAnyway covers a habit in a run with a finding about progress, which says more, and which the test may have accepted.
// The checker of habits is the last of those, so their entries have their rulings.
func (j *judge) stalledAnyway(e *entry) decision {
	return harmless.onlyIf(e.Rule == habits.Rule && slices.ContainsFunc(j.entries, (*entry).reportsStall))
}

// reportsStall includes the doubt about a library's defect, which becomes a finding only later.
func (e *entry) reportsStall() bool {
	return e.kind == recorded.Progress && (e.ruling == recorded.Stands || e.ruling == recorded.Doubted && e.Defect != "")
}

// stoppedHabit gives the finding a name of its own, by which a program that may give up a habit accepts it.
func (j *judge) stoppedHabit(e *entry) decision {
	return decision{ruling: recorded.Doubted, warning: history.Warning{
		Kind: warnings.HabitStopped, Rule: e.Rule, Subject: e.Signature, Message: e.Message,
		Remedy: "let the program take that up again after an error; if it may stop, accept the habit by its name",
	}}.onlyIf(e.Rule == habits.Rule)
}

// StoppedHabits returns the signatures of the habits that a run has reported, as findings or as warnings.
func StoppedHabits(out *outcome.Outcome) (signatures []string) {
	for _, e := range out.Ledger {
		if reportsHabit(e) {
			signatures = append(signatures, e.Signature)
		}
	}
	return signatures
}

func reportsHabit(e recorded.Entry) bool {
	return e.Rule == habits.Rule && isOpen(e)
}

// KeepHabits takes back the reports about habits, except those with one of the signatures. The others do not last until the same
// instant without faults either.
func KeepHabits(out *outcome.Outcome, signatures []string) {
	endsAnyway := row{name: "habit-ends-anyway", when: "by work that does not last without faults either"}
	endsAnyway.takeBack(out, func(e recorded.Entry) bool { return reportsHabit(e) && !slices.Contains(signatures, e.Signature) })
}
