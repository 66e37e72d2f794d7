package silence

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Suspect is a violation for which a correct program might have a reason.
type Suspect struct {
	outcome.Finding
	Kind     recorded.RuleKind
	Process  int           // as in history.Op.Client; 0 if it is not known
	Innocent string        // that reason; it follows "may only follow from"
	Sent     int           // of a program that has returned: as in Finish
	Delayed  time.Duration // how long it was paused or slow just before
}

// Suspects returns those of a run that has reached its end, one for each signature. Checks are those of that run.
func Suspects(log *history.Log, set properties.Set, checks []outcome.Check) (all []Suspect) {
	x := held.Of(log)
	found := slices.Concat(returnsAfterErrors(x), nestedOverlaps(x))
	for i := range x.Facts {
		switch f := &x.Facts[i]; {
		case f.Guest == nil:
		case f.Kind == factkind.PropertiesAwaited && f.Guest.Wait != nil && hasAttempts(log):
			found = append(found, silentCalls(held.Of(x.Before(i)), f)...)
		case f.Kind == factkind.TurnAwaited:
			found = append(found, starvedWaiters(held.Of(x.Before(i)), f)...)
		case f.Kind == factkind.HabitsAwaited:
			found = append(found, behindHabits(x, i, checks)...)
			for _, relapse := range set.Relapses(log, f) {
				found = append(found, Suspect{Finding: relapse, Kind: recorded.Progress, Innocent: "work that began after the condition had held"})
			}
		}
	}
	for _, f := range properties.LateWhileHealthy(x) {
		found = append(found, Suspect{Finding: f, Kind: recorded.Progress, Innocent: "a slow recovery from a fault that was over"})
	}
	for _, s := range found {
		if !slices.ContainsFunc(all, func(o Suspect) bool { return o.Signature == s.Signature }) {
			all = append(all, s)
		}
	}
	return all
}

// newSuspect returns a lack of progress under an existing rule, so that tests accept it as they do that rule.
func newSuspect(rule, shape string, process int, evidence ...uint64) Suspect {
	rules := slices.Concat(programs.Rules(), properties.Rules())
	r := rules[slices.IndexFunc(rules, func(r checkers.Rule) bool { return r.ID == rule })]
	f := outcome.Finding{
		Checker: r.Checker, Rule: rule, Class: outcome.Bug, Signature: signatureOf(rule, shape), Quote: r.Quote,
		Evidence: slices.Compact(sorting.Sorted(slices.Values(evidence))),
	}
	return Suspect{Finding: f, Kind: recorded.Progress, Process: process}
}

func signatureOf(rule, shape string) string { return rule + ": " + shape }
