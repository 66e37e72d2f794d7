package habits

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Rule is the id of the rule, and the kind of its warning. CheckerName is that of its checker.
const (
	Rule        = string(warnings.HabitStopped)
	CheckerName = "habits"
)

// Fact returns the HabitsAwaited fact of a wait.
func (times Times) Fact(since, now clock.Instant) history.Fact {
	limits := &history.Guest{Since: since, Patience: times.Patience, Notice: times.Recovery}
	return history.Fact{Kind: factkind.HabitsAwaited, At: now, Guest: limits}
}

// EndOfWait returns the HabitsAwaited fact, or nil.
func EndOfWait(log *history.Log) *history.Fact {
	for i := range slices.Backward(log.Facts) {
		if f := &log.Facts[i]; f.Kind == factkind.HabitsAwaited && f.Guest != nil {
			return f
		}
	}
	return nil
}

func timesOf(end *history.Fact) Times {
	return Times{Recovery: end.Guest.Notice, Patience: end.Guest.Patience}
}

// Rules returns the one rule of the checker.
func Rules() []checkers.Rule {
	return []checkers.Rule{{
		ID: Rule, Checker: CheckerName, Class: outcome.Bug, Severity: checkers.Progress, Threat: "fault before healing",
		Quote: "What the programs keep doing or holding without faults comes back after the faults.",
	}}
}

// Checker finds the habits that no process has any more.
func Checker(habits []Habit, roles Roles) checkers.Checker {
	return checkers.New(CheckerName, Rules(), func(e *checkers.Evidence, r *checkers.Result) {
		end := EndOfWait(e.Log)
		if end == nil {
			return
		}
		t := Observe(e.Log, roles, end.At)
		r.Examined(len(habits))
		r.Threat(Rules()[0].Threat, len(t.index.Faults()))
		for _, s := range t.stopped(habits, timesOf(end)) {
			message, evidence := t.describe(s)
			shape := s.String()
			if s.inOne {
				shape += inOneProcess
			}
			r.Find(Rule, shape, outcome.Bug, append(evidence, end.Seq), "%s", message)
		}
	})
}

// stopped leaves out a habit whose last process has ended with all others of its role, because that says it all. Likewise it
// leaves out the writes of a multi that has stopped.
func (t *Traffic) stopped(habits []Habit, times Times) []state {
	all := slices.DeleteFunc(t.statesOf(habits, times), func(s state) bool { return !s.hasStopped(times) })
	ended := map[int]bool{}
	for _, s := range all {
		for _, life := range t.seen[s.Class] {
			ended[life.process] = ended[life.process] || s.Kind == Alive
		}
	}
	multiStopped := slices.ContainsFunc(all, func(s state) bool { return s.Kind == Multi })
	return slices.DeleteFunc(all, func(s state) bool {
		return s.Kind != Alive && s.last != nil && ended[s.last.process] || multiStopped && s.isSingleWrite() && (s.last == nil || s.last.inMulti)
	})
}

// Weakened returns a warning about each lost watch, and each habit that fewer processes have than without faults.
// Processes that have ended get one warning, and not one for each of their habits.
func Weakened(log *history.Log, habits []Habit, roles Roles) (all []history.Warning) {
	end := EndOfWait(log)
	if end == nil {
		return nil
	}
	t := Observe(log, roles, end.At)
	states, ended := t.statesOf(habits, timesOf(end)), 0
	for _, s := range states {
		if s.Kind == Alive && !s.isGone() {
			ended += max(0, s.Processes-s.processes)
		}
	}
	for _, s := range states {
		lacking := s.Processes - s.processes
		if s.isGone() || lacking <= 0 || s.Kind != Alive && lacking <= ended {
			continue
		}
		all = append(all, history.Warning{
			Kind: warnings.HabitWeakened, Subject: s.String(),
			Message: fmt.Sprintf("%s after the faults, %d of %d processes had the habit %q again",
				t.now.Sub(t.healed).Round(time.Second), s.processes, s.Processes, s.Class),
			Remedy: "check whether a process has lost a loop, a node or a watch; if it only backs off, or its role has moved, accept the warning",
		})
	}
	return all
}
