package crosscheck

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// OfService names the checkers of what ZooKeeper does, whichever program uses it.
var OfService = []string{witness.Name, "replies", "calls", "agreement", "durability"}

// VisibilityIn returns a function that says who can notice a finding, by searching for an order of the calls.
func VisibilityIn(log *history.Log, firstVersion int32) func(*outcome.Finding) outcome.Visibility {
	calls, placed := Search(linear.OldSubtree(firstVersion), log), linear.InSubtree
	if calls.Verdict == outcome.Unknown {
		calls, placed = Search(linear.OldNode(firstVersion), log), linear.OnNode
	}
	return func(f *outcome.Finding) outcome.Visibility {
		model, service := Confirms[f.Checker], slices.Contains(OfService, f.Checker)
		unplaced := func(op history.Op) bool { return slices.Contains(f.Evidence, op.Call) && !placed(&op) }
		switch {
		case f.Checker == calls.Name, service && calls.Verdict == outcome.Fail:
			return outcome.UserVisible
		case service && calls.Verdict == outcome.Pass && (ofMetadata(f.Rule) || !slices.ContainsFunc(log.Ops, unplaced)):
			return outcome.MetadataOnly
		case model != nil && Search(model, log).Verdict == outcome.Fail:
			return outcome.UserVisible
		}
		return ""
	}
}

// ofMetadata reports whether a rule is about zxids, versions or times that accompany answers.
func ofMetadata(rule string) bool {
	return slices.ContainsFunc(witness.Rules(), func(r checkers.Rule) bool { return r.ID == rule && r.Severity == checkers.Metadata })
}

// Confirms has the model that can confirm a checker's findings, also for a program that has no Model: a lease that ends by
// a clock is a lock to a client that sees two holders.
var Confirms = map[string]checkers.Checker{
	"lock": linear.Lock(), "effects": linear.Lock(), "fenced-effects": linear.Lock(), "belief": linear.Lock(), "recipe-exclusion": linear.Lock(),
	"recipe-sharing": linear.ReadWrite(), "recipe-permits": linear.Semaphore(2), "recipe-reigns": linear.Election(), "recipe-observers": linear.Election(),
	"recipe-gate": linear.Barrier(), "recipe-phase": linear.DoubleBarrier(), "recipe-counter": linear.Counter(), "recipe-numbers": linear.Sequencer(),
	"recipe-value": linear.Value(), "recipe-meetings": linear.Rendezvous(), "recipe-config": linear.Config(), "commit": linear.Commit(),
	"queue-order": linear.Queue(), "queue-once": linear.Queue(), "queue-priority": linear.PriorityQueue(),
}

// searchSteps bounds one search for a linearization. With more steps a run takes longer to check than to simulate, and
// most searches that succeed take a few thousand.
const searchSteps = 100_000

// Search runs a model within searchSteps, if it has a budget at all.
func Search(c checkers.Checker, log *history.Log) outcome.Check {
	if m, ok := c.(interface {
		Within(steps int) checkers.Checker
	}); ok {
		c = m.Within(searchSteps)
	}
	return c.Check(log)
}
