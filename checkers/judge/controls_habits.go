package judge

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// A plan lists the habits of another run, which was shorter, had other timing and maybe more clients, and may be of an earlier
// version of the program. So a habit counts as stopped only if the same plan without its faults has it until the same instant,
// also when its clients are out of step.

var (
	endsAnyway    = row{name: "habit-ends-anyway", when: "by work that does not last without faults either"}
	returnsAnyway = row{name: "returns-anyway", when: "by a program that returns without faults too"}
)

// habitsGrain rounds that instant up, so that the plans of one shrinking share their control run.
const habitsGrain = 2 * time.Minute

func reportsHabit(e recorded.Entry) bool { return e.Rule == habits.Rule && isOpen(e) }

// reportsCeasedCalls reports whether an entry says that no call has followed a failed attempt.
func reportsCeasedCalls(e recorded.Entry) bool { return isOpen(e) && silence.IsCeased(e.Signature) }

func reportsStoppedWork(e recorded.Entry) bool { return reportsHabit(e) || reportsCeasedCalls(e) }

// stoppedHabits returns the signatures of those that a run has reported, as findings or as warnings.
func stoppedHabits(out *outcome.Outcome) (signatures []string) {
	for _, e := range out.Ledger {
		if reportsHabit(e) {
			signatures = append(signatures, e.Signature)
		}
	}
	return signatures
}

// keepHabits takes back the reports about habits, except those with one of the signatures.
func keepHabits(out *outcome.Outcome, signatures []string) {
	endsAnyway.takeBack(out, func(e recorded.Entry) bool { return reportsHabit(e) && !slices.Contains(signatures, e.Signature) })
}

// hasStoppedWork is false for a test that accepts every stopped habit. The control runs are long, and would change nothing for it.
func (r *review) hasStoppedWork() bool {
	return !r.IsRecheck && (r.hasEntry(reportsHabit) && !slices.Contains(r.Accepted, habits.Rule) || r.hasEntry(reportsCeasedCalls))
}

func (r *review) endsAnyway() {
	plan, known := r.plan(reportsStoppedWork)
	if !known {
		return
	}
	wait := habits.Wait{LearnUntil: clock.Span(time.Duration(r.out.VirtualNS).Truncate(habitsGrain) + habitsGrain)}
	together, isComplete := r.learn(0, wait, reportsStoppedWork)
	if !isComplete {
		return
	}
	endsAnyway.takeBack(r.out, func(e recorded.Entry) bool { return isOpen(e) && slices.Contains(together.FiniteCalls, e.Signature) })
	if plan.Habits == nil {
		return
	}
	awaited := plan.Habits.For
	keepHabits(r.out, habits.Confirmed(awaited, together.Habits))
	for i, staggered := range wait.Staggered(awaited, stoppedHabits(r.out), plan.Clients) {
		if !r.hasEntry(reportsHabit) {
			return
		}
		apart, isComplete := r.learn(i+1, staggered, reportsHabit)
		if !isComplete {
			return
		}
		keepHabits(r.out, habits.Confirmed(awaited, apart.Habits))
	}
}

// learn asks for the nth run that shows what lasts without faults.
func (r *review) learn(n int, wait habits.Wait, inQuestion func(recorded.Entry) bool) (_ Answer, isComplete bool) {
	a, answered := r.ask(Question{Change: Learning, Nth: n, Wait: wait})
	if answered && !a.reachedEnd() {
		r.leaveUndecided(inQuestion)
		r.out.Warn(history.Warning{
			Kind: warnings.RunUndecided, Subject: habits.CheckerName,
			Message: "some work seems to have stopped, but the run without faults that must confirm that did not reach its end",
			Remedy:  "run the test without faults and with a duration of ten minutes, to see what ends it",
		})
	}
	r.noteFailure(a)
	return a, a.reachedEnd()
}

// reportsReturn reports whether an entry says that a program has given up a view or a registration at an error.
func reportsReturn(e recorded.Entry) bool { return isOpen(e) && silence.IsReturn(e.Signature) }

func (r *review) hasQuitter() bool { return !r.IsRecheck && r.hasEntry(reportsReturn) }

// returnsAnyway takes that back for the programs that end like that without faults too: the error has met their last request.
func (r *review) returnsAnyway() {
	calm, answered := r.ask(Question{Change: Observed})
	if !answered {
		return
	}
	if !calm.reachedEnd() {
		r.leaveUndecided(reportsReturn)
	}
	returnsAnyway.takeBack(r.out, func(e recorded.Entry) bool {
		exit := silence.Finish{Process: e.Process, At: e.At, Sent: e.Sent}
		return reportsReturn(e) && slices.ContainsFunc(calm.Finishes, func(f silence.Finish) bool { return f.Explains(exit, e.Delayed) })
	})
	r.noteFailure(calm)
}
