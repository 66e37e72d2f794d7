package lab

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Two tier A runs of a plan may differ, so one clean run in a new process does not refute a finding. It is put down to
// state from an earlier run only if, several times over, the first run of a process lacks it and the second has it.
// A finding that appears at random, with any probability, does that less than once in 1,000 hunts.
const carryOverTrials = 5

// auditTierA checks each new signature of a reused worker. If an earlier run is its cause, every later run gets its own
// process, and the result is that of a new process.
func (r *Runner) auditTierA(t trial.Trial, reused trial.Result) (trial.Result, error) {
	suspects := r.unauditedSignatures(t, reused.Outcome)
	if len(suspects) == 0 || plantsBugs(t) { // a canary's true finding must not vouch for its signature
		return reused, nil
	}
	var first trial.Result
	for n := 0; n < carryOverTrials && len(suspects) > 0; n++ {
		var err error
		if first, suspects, err = r.onlyInSecondRun(t, suspects); err != nil {
			return reused, err
		}
	}
	if len(suspects) == 0 {
		r.passed(t.Of.Key(), signatures(reused.Outcome))
		return reused, nil
	}
	const reason = "a captured or package-level variable keeps its value between runs: seed %s has %s only after another run"
	r.isolate(t.Of.Key(), fmt.Sprintf(reason, reused.Outcome.Seed, listed(suspects)), false)
	return first, nil
}

// unauditedSignatures counts a run of a reused worker, and returns those of its signatures that have passed no audit.
func (r *Runner) unauditedSignatures(t trial.Trial, o *outcome.Outcome) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.Audits() || t.Saved != nil {
		return nil
	}
	a := r.auditOf(t.Of.Key())
	a.unaudited++
	return slices.DeleteFunc(signatures(o), func(s string) bool { return a.signatures[s] })
}

func plantsBugs(t trial.Trial) bool {
	plan, err := scenarios.ParsePlan(t.Plan)
	return len(t.Bugs) > 0 || err == nil && len(plan.Bugs) > 0
}

// onlyInSecondRun returns the first run of a new process, and the suspects that it lacks and that a second run has.
func (r *Runner) onlyInSecondRun(t trial.Trial, suspects []string) (first trial.Result, left []string, err error) {
	if first, err = r.Run(t.For(trial.Audit)); err != nil {
		return first, nil, err
	}
	left = slices.DeleteFunc(suspects, func(s string) bool { return slices.Contains(signatures(first.Outcome), s) })
	if len(left) == 0 {
		return first, nil, nil
	}
	t.Purpose, t.Mode = trial.Control, trial.SecondRun
	second, err := r.Run(t)
	if err != nil {
		return first, nil, err
	}
	return first, slices.DeleteFunc(left, func(s string) bool { return !slices.Contains(signatures(second.Outcome), s) }), nil
}
