package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// A service that does no work at all looks like one whose workload has a wrong command. Another run in which the same commands
// work tells them apart.

// workloadTries is how many runs may show that the commands are right. The bug may strike in some of them too.
const workloadTries = 3

// failsAtUselessCall reports whether a check fails at a call which has not succeeded in the whole run.
func failsAtUselessCall(c outcome.Check) bool {
	return c.Verdict == outcome.Fail && c.NeverWorked != ""
}

func (r *review) hasNeverWorked() bool {
	return !r.IsRecheck && slices.ContainsFunc(r.out.Checks, failsAtUselessCall)
}

// neverWorked leaves that check undecided, unless a run without faults and with other timing passes it.
func (r *review) neverWorked() {
	out := r.out
	c := &out.Checks[slices.IndexFunc(out.Checks, failsAtUselessCall)]
	passes := func(other outcome.Check) bool { return other.Name == c.Name && other.Verdict == outcome.Pass }
	for n := 1; n <= workloadTries; n++ {
		calm, answered := r.ask(Question{Change: OwnStart, Nth: n})
		if !answered || calm.Outcome != nil && slices.ContainsFunc(calm.Outcome.Checks, passes) {
			return
		}
	}
	c.Verdict, c.Findings, c.Reason = outcome.Unknown, []outcome.Finding{}, c.NeverWorked
	for i, e := range out.Ledger {
		if e.Checker == c.Name {
			out.Ledger[i] = WithoutVerdict(e, out.Seed)
		}
	}
	out.Settle(0)
}
