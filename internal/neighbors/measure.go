package neighbors

import "github.com/zoobreak/zoobreak/internal/lib/rng"

var (
	toScreen = budget{fewest: 2, most: 8, cost: 400_000} // for each family
	toCount  = budget{fewest: 6, most: 20, cost: 1_500_000}
)

// Measure finds the family that fails most often, and its rate. The program must still have the bug.
func (n *Set) Measure(runner Runner) (*Stored, error) {
	families := n.families()
	t := &trials{set: n, runner: runner, progress: Progress{Most: len(families)*toScreen.most + toCount.most}}
	family, err := t.best(families)
	if err != nil {
		return nil, err
	}
	rate, err := t.rate(family, counting, toCount)
	if err != nil {
		return nil, err
	}
	return &Stored{Family: family, Rate: rate, Limits: n.limits, Original: n.stored.Unshrunk()}, nil
}

// best returns the family with the highest rate in a small sample. Of equal ones, the first is the likeliest to survive an edit.
func (t *trials) best(families []Family) (Family, error) {
	best, highest := families[0], Rate{Runs: 1}
	for _, f := range families {
		if len(families) == 1 || highest.Failed == highest.Runs {
			break
		}
		rate, err := t.rate(f, screening, toScreen)
		if err != nil {
			return "", err
		}
		if rate.Failed*highest.Runs > highest.Failed*rate.Runs {
			best, highest = f, rate
		}
	}
	return best, nil
}

func (t *trials) rate(f Family, series rng.Key, b budget) (r Rate, _ error) {
	for before := t.cost; b.allows(r.Runs, t.cost-before); r.Runs++ {
		result, err := t.run(f, series, r.Runs)
		if err != nil {
			return r, err
		}
		if result == Failed {
			r.Failed++
		}
	}
	return r, nil
}
