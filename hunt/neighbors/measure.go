package neighbors

import (
	"slices"

	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/sim/fault"
)

var toMeasure = limit{fewest: 6, most: 40, cost: 1_500_000}

// enoughNeeded ends a measurement: once so few passes would show a fix, a better rate saves fewer runs than it costs.
const enoughNeeded = 11

// Measure finds a family that fails often, and its rate. The program must still have the bug.
//
// Each run goes to the family that is likeliest to fail. The best of several samples overstates its rate, which is one reason
// why Search assumes the low end of the rate's interval. Even without a budget left, families are tried until one has failed.
func (n *Set) Measure(runner Runner, budget *effort.Budget) (*Stored, error) {
	families := n.families()
	if families[0] == Longer && len(families) > 2 { // it costs several seeds, so another under load comes first
		families[0], families[1] = families[1], families[0]
	}
	if families[0] == Repeated && n.restartsProcesses() { // each restart costs about as much as a seed
		families = append(families[1:], Repeated)
	}
	rates := make([]Rate, len(families))
	t := &trials{set: n, runner: runner, progress: Progress{Most: toMeasure.most}}
	best := 0
	for runs := 0; toMeasure.allows(runs, t.cost) && rates[best].needed() > enoughNeeded; runs++ {
		surveyed := rates[best].Failed > 0 || runs >= len(families)
		if surveyed && !budget.Allows(effort.Sampling) {
			break
		}
		next := highest(rates, Rate.expected)
		trial, err := t.run(families[next], rates[next].Runs)
		if err != nil {
			return nil, err
		}
		budget.Spend(trial.Cost)
		rates[next].add(trial.Result)
		best = highest(rates, Rate.atLeast)
	}
	return &Stored{Family: families[best], Rate: rates[best], Limits: n.limits, Original: n.stored.Unshrunk()}, nil
}

func (n *Set) restartsProcesses() bool {
	restarts := func(c fault.Clause) bool {
		return c.NeedsOwnClient() && slices.Contains([]fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss}, c.Kind)
	}
	return n.plan.Root != nil && slices.ContainsFunc(n.plan.Faults, restarts)
}

// highest returns the index of the rate with the highest score. Of equal families, the first is the likeliest to survive an edit.
func highest(rates []Rate, score func(Rate) float64) (best int) {
	for i, r := range rates {
		if score(r) > score(rates[best]) {
			best = i
		}
	}
	return best
}
