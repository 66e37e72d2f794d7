package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// The rows about what a run of real processes cannot decide about itself.

func (r *review) hasExcusedTasks() bool { return len(r.Open.Tasks) > 0 && r.Open.HasFaults }

// provokedTasks asks whether an excused exception needs the faults. A Java task that only throws an AssertionError may test how its
// pool survives that, and an existing test may let a thread die on purpose. Both do so without faults too. Otherwise the plan runs
// again with a history that does not excuse it, so that a later check of that history needs no control run.
func (r *review) provokedTasks() {
	calm, answered := r.ask(Question{Change: NoFaults})
	if !answered {
		return
	}
	provoked := slices.DeleteFunc(slices.Clone(r.Open.Tasks), func(name string) bool { return slices.Contains(calm.Open.Tasks, name) })
	if !calm.reachedEnd() {
		r.leaveUndecided(noEntry)
	} else if len(provoked) > 0 {
		if again, answered := r.ask(Question{Change: WithProvoked, Provoked: provoked}); answered {
			r.replaceBy(again)
		}
	}
}

// SuspectCache is a file that may have noted a real time. A build needs the user's files to be older than the simulated clock, and
// such a cache needs their real times. So a run that has read it passes only if it also does with those.
type SuspectCache struct {
	File string `json:"file"`
	// RealTimes shows the files with their real times. No file may be from the future, so its date is later too.
	// LaterDate has only that date.
	RealTimes *recorded.Checkout `json:"real_times"`
	LaterDate *recorded.Checkout `json:"later_date"`
}

// Warning names the cache. Detail continues the message.
func (c SuspectCache) Warning(detail string) history.Warning {
	return history.Warning{
		Kind: warnings.InputSuspect, Subject: c.File,
		Message: c.File + " may contain a time of this machine, and files look older in a run, so a program may take it for up to date" + detail,
		Remedy:  "if it is a cache, delete or rebuild it",
	}
}

func (r *review) hasSuspectCache() bool { return r.Open.Cache != nil }

// staleCache lets a failure with real times stand only if those cause it, and not the later date, which the user has not chosen.
func (r *review) staleCache() {
	cache, q := r.Open.Cache, Question{Change: RealTimes, Checkout: r.Open.Cache.RealTimes}
	if r.instead >= 0 {
		q.Provoked = r.answers[r.instead].Provoked
	}
	repeat, answered := r.ask(q)
	if !answered {
		return
	}
	findings := repeat.Outcome.Findings()
	if len(findings) == 0 {
		if r.out.Verdict == outcome.Pass && (repeat.Outcome.Verdict != outcome.Pass || !repeat.reachedEnd()) {
			r.out.Warn(cache.Warning("; a repeat with real times was inconclusive"))
		}
		if !repeat.isConclusive() {
			r.leaveUndecided(noEntry)
		}
		return
	}
	q.Change, q.Checkout = LaterDate, cache.LaterDate
	switch later, answered := r.ask(q); {
	case !answered:
	case len(later.Outcome.Findings()) > 0: // even with another signature, the date may cause both failures
		r.out.Warn(cache.Warning("; a repeat with real times violates " + findings[0].Rule + ", but its later date alone also causes a failure"))
	case later.reachedEnd():
		r.replaceBy(repeat)
	default:
		r.leaveUndecided(noEntry)
	}
}

func (r *review) hasLoggedErrors() bool { return len(r.Open.Logged) > 0 }

// loggedErrors asks whether processes log their programming errors without faults too, and warns of the others. A run that
// fails has no such question, because its report shows those lines already.
func (r *review) loggedErrors() {
	switch calm, answered := r.ask(Question{Change: NoFaults}); {
	case !answered:
	case !calm.reachedEnd() || calm.Outcome.History == nil:
		r.leaveUndecided(noEntry)
	default:
		r.out.Warn(runchecks.WithoutUsualErrors(slices.Clone(r.Open.Logged), calm.Outcome.History)...)
		Close(r.out, Run{})
	}
}
