package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// flowCheckers are those of declared barriers and queues.
var flowCheckers = []checkers.Checker{
	runchecks.Named(programs.All(), declared.BarrierChecker),
	runchecks.Named(programs.All(), declared.ItemChecker),
}

// countRecipes returns what a user's programs declared in a run, with the properties that its outcome has counted.
// It is nil for built-in programs, and for a cluster that declares no recipe, since its test is about something else.
func (b *binding) countRecipes(log *history.Log, out *outcome.Outcome) *recorded.Recipes {
	s := b.scenario
	if !s.unknownGuests {
		return out.Recipes
	}
	n := declared.Count(log)
	n = *declared.Sum(&n, out.Recipes)
	n.OwnChecks += runchecks.ClientAssertions(log)
	if !declared.HasRecipe(&n) && (s.service().traits().Serves || s.System.ReadyWorkload() != nil) {
		return nil
	}
	// Several checkers count the same losses, and a leader may also be declared as a holder.
	for _, c := range out.Checks {
		n.Deposed = max(n.Deposed, c.Threats[declared.HolderDeposed]+c.Threats[checkers.LeaseExpired], c.Threats[declared.LeaderDeposed])
	}
	return &n
}

// undoneRecipe describes a recipe that a fault-free run began and never completed, or returns "". Under faults that can be right,
// so there only a hunt as a whole must complete it. The same holds if a waiter has given up, and its node was checked.
func (set *CheckerSet) undoneRecipe(out *outcome.Outcome) string {
	gaps := declared.Incomplete(out.Recipes)
	checksNodes := func(c outcome.Check) bool { return c.Name == checkers.Orphan().Name() && c.Examined > 0 }
	hasWithdrawn := len(gaps) == 1 && out.Recipes.Acquisitions+out.Recipes.Terms == 0 && slices.ContainsFunc(out.Checks, checksNodes)
	if len(gaps) == 0 || hasWithdrawn || len(set.plan.Faults) > 0 {
		return ""
	}
	return gaps[0]
}
