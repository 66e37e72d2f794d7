package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// stalledAnyway covers a habit in a run with a finding about progress, which says more, and which the test may have accepted.
// Habits are ruled on last, so the other entries have their rulings.
func (j *judge) stalledAnyway(e *entry) decision {
	return harmless.onlyIf(e.Rule == habits.Rule && slices.ContainsFunc(j.entries, (*entry).reportsStall))
}

// reportsStall includes the doubts about a library's defect and about a suspect, which become findings only later.
func (e *entry) reportsStall() bool {
	isPending := e.ruling == recorded.Doubted && (e.Defect != "" || e.proven)
	return e.kind == recorded.Progress && (e.ruling == recorded.Stands || isPending)
}

// habitsLast returns the entries in the order in which they are ruled on.
func habitsLast(entries []*entry) []*entry {
	var others, ofHabits []*entry
	for _, e := range entries {
		if e.Rule == habits.Rule {
			ofHabits = append(ofHabits, e)
		} else {
			others = append(others, e)
		}
	}
	return append(others, ofHabits...)
}

// stoppedHabit gives the finding a name of its own, by which a program that may give up a habit accepts it.
func (j *judge) stoppedHabit(e *entry) decision {
	return decision{ruling: recorded.Doubted, warning: history.Warning{
		Kind: warnings.HabitStopped, Rule: e.Rule, Subject: e.Signature, Message: e.Message,
		Remedy: "let the program take that up again after an error; if it may stop, accept the habit by its name",
	}}.onlyIf(e.Rule == habits.Rule)
}
