package regression

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/scenarios"
)

// An existing test that fails without any fault is broken, or lacks something in the simulator. It would fail every plan, so
// none is kept. One that fails only for some seeds has a race or depends on randomness, and needs its plan.

// faultFreeSeeds is how many seeds must fail without their faults.
const faultFreeSeeds = 3

// failsWithoutFaults takes a failure. For the first one it makes the control runs, and sets r.FaultFree if they all fail.
func (r *Result) failsWithoutFaults(f hunt.Found, pool *worker.Pool) bool {
	if r.controlled || !r.Existing || r.Expects(f.Finding) {
		return r.FaultFree != nil
	}
	r.controlled = true
	var first *hunt.Found
	for seed := range uint64(faultFreeSeeds) {
		control := r.failureWithoutFaults(f.Scenario, seed+1, pool)
		if control == nil {
			return false
		}
		first = cmp.Or(first, control)
	}
	r.FaultFree = first
	return true
}

// failureWithoutFaults returns nil if the run passes, or cannot be made.
func (t *Test) failureWithoutFaults(s *scenarios.Scenario, seed uint64, pool *worker.Pool) *hunt.Found {
	plan, o, err := hunt.Baseline(pool, s, seed)
	if err != nil || o.Verdict != outcome.Fail {
		return nil
	}
	findings := o.Findings()
	i := slices.IndexFunc(findings, func(f outcome.Finding) bool { return verdict.Reported(t.Patterns(), f, true) && !t.Expects(f) })
	if i < 0 {
		return nil
	}
	found := hunt.Seen(s, plan, o, findings[i])
	found.Reproduced, found.Of, found.Variants = 1, 1, 1
	return &found
}
