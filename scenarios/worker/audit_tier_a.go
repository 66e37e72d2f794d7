package worker

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// Two tier A runs of a plan may differ, so one clean run in a new process does not refute a finding. It is put down to
// state from an earlier run only if, several times over, the first run of a process lacks it and the second has it.
// A finding that appears at random, with any probability, does that less than once in 1,000 hunts.
const carryOverTrials = 5

// auditTierA checks each new signature of a reused worker. If an earlier run is its cause, every later run gets its own
// process, and the answer is that of a new process.
func (p *Pool) auditTierA(q Request, reused Answer) (Answer, error) {
	suspects := p.unauditedSignatures(q, reused.Outcome)
	if len(suspects) == 0 || plantsBugs(q) { // a canary's true finding must not vouch for its signature
		return reused, nil
	}
	var first Answer
	for trial := 0; trial < carryOverTrials && len(suspects) > 0; trial++ {
		var err error
		if first, suspects, err = p.onlyInSecondRun(q, suspects); err != nil {
			return reused, err
		}
	}
	if len(suspects) == 0 {
		p.passed(q.Scenario, signatures(reused.Outcome))
		return reused, nil
	}
	const reason = "a captured or package-level variable keeps its value between runs: seed %s has %s only after another run"
	p.isolate(q.Scenario, fmt.Sprintf(reason, reused.Outcome.Seed, listed(suspects)), false)
	return first, nil
}

// unauditedSignatures counts a run of a reused worker, and returns those of its signatures that have passed no audit.
func (p *Pool) unauditedSignatures(q Request, o *outcome.Outcome) []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.NoAudits || p.aborted || q.Saved != nil {
		return nil
	}
	a := p.auditOf(q.Scenario)
	a.unaudited++
	return slices.DeleteFunc(signatures(o), func(s string) bool { return a.signatures[s] })
}

func plantsBugs(q Request) bool {
	plan, err := scenarios.ParsePlan(q.Plan)
	return len(q.Bugs) > 0 || err == nil && len(plan.Bugs) > 0
}

// onlyInSecondRun returns the first run of a new process, and the suspects that it lacks and that a second run has.
func (p *Pool) onlyInSecondRun(q Request, suspects []string) (first Answer, left []string, err error) {
	if first, _, err = p.run(q, true); err != nil {
		return first, nil, err
	}
	left = slices.DeleteFunc(suspects, func(s string) bool { return slices.Contains(signatures(first.Outcome), s) })
	if len(left) == 0 {
		return first, nil, nil
	}
	second, _, err := p.runControl(q, secondRun, true)
	if err != nil {
		return first, nil, err
	}
	return first, slices.DeleteFunc(left, func(s string) bool { return !slices.Contains(signatures(second.Outcome), s) }), nil
}
