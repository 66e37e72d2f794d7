package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The checkers.
const (
	liveChecker   = "recipe-live"
	orphanChecker = "recipe-orphan"
	meChecker     = "recipe-exclusion"
)

// The rules.
const (
	LiveRule   = "LIVE"
	OrphanRule = "NO-ORPHAN"
	MELiveRule = "ME-live"
)

var rules = []checkers.Rule{
	{ID: LiveRule, Checker: liveChecker, Quote: "After the last fault, every recipe call succeeds or fails within a bounded time.", Class: outcome.Bug, Severity: checkers.Progress, Threat: OutcomeUnknown},
	{ID: OrphanRule, Checker: orphanChecker, Quote: "An idle client leaves no node that blocks other clients.", Class: outcome.Bug, Severity: checkers.Progress, Threat: OutcomeUnknown},
	{ID: MELiveRule, Checker: meChecker, Quote: "Without pauses or clock faults, no two clients hold the same lock or leadership at once.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
}

// Rules returns every rule.
func Rules() []checkers.Rule {
	return slices.Concat(rules, electionRules, taskRules, lockRules, orderRules, queueRules, commitRules, groupRules, barrierRules, valueRules, availableRules, callRules, fencingRules, sampleRules)
}

// of returns the rules of a checker.
func of(checker string) (all []checkers.Rule) {
	for _, r := range Rules() {
		if r.Checker == checker {
			all = append(all, r)
		}
	}
	return all
}

// All returns every checker.
func All() []checkers.Checker {
	return slices.Concat([]checkers.Checker{Live(), Orphan(), Exclusion(), Reigns(), Observers(), Tenure(), Tasks()}, ofLocks(), ofOrder(), ofQueues(), ofGroups(), ofBarriers(), ofValues(), ofAPI())
}

// ofAPI returns the checkers of the workloads that use every method of a recipe.
func ofAPI() []checkers.Checker {
	anything := func(*Waits, *history.Op) held.Times { return until(clock.Never) } // the recipe is not known
	return []checkers.Checker{Calls(progress.Usual()), Available(progress.Usual(), Availability{Blocked: anything}), Fencing(), CacheSamples(progress.Usual())}
}
