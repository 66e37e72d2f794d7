package effort

import "github.com/zoobreak/zoobreak/history/outcome"

// perRun is the work of building a world and checking its history. It is all that is known of a run whose worker crashed.
const perRun = 500

// Of returns the work of a run: its events, and the system calls of its real processes.
func Of(o *outcome.Outcome) uint64 { return perRun + o.Events + o.Calls }

const (
	seeds = 20      // whose work a budget allows
	least = 160_000 // about two seconds; a smaller budget would leave larger plans, and save little waiting
)

// Budget limits all that follows a finding: the search for a worse one, shrinking, replays and neighbors. A nil Budget
// allows everything.
type Budget struct{ total, spent uint64 }

// After returns the budget of a finding that so many runs, with so much work together, have led to. After a long search it is
// half of that work, because a rare failure is worth more.
func After(runs int, work uint64) *Budget {
	return &Budget{total: max(least, seeds*work/uint64(runs), work/2)}
}

// IsEarnedBy reports whether a search with so much work is worth the whole budget.
func (b *Budget) IsEarnedBy(work uint64) bool { return work/2 >= b.total }

// Step is a use of a budget. Its value is the percentage of the budget at which it must end, so that later steps get the rest.
type Step uint64

// The steps, in their order. Replays are counted but never refused, because a report needs them.
const (
	Searching Step = 40
	Shrinking Step = 85
	Sampling  Step = 100
)

// Allows reports whether a step may begin another run.
func (b *Budget) Allows(s Step) bool { return b == nil || 100*b.spent < uint64(s)*b.total }

// Spend counts the work of a run.
func (b *Budget) Spend(work uint64) {
	if b != nil {
		b.spent += work
	}
}
