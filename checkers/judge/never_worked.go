package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// A service that does no work at all looks like one whose workload has a wrong command. Another run in which the same commands
// work tells them apart.

func neverWorked(c outcome.Check) bool { return c.Verdict == outcome.Fail && c.NeverWorked != "" }

// NeverWorked returns the name of the check that fails at a call which has not succeeded in the whole run, or "".
func NeverWorked(out *outcome.Outcome) string {
	if i := slices.IndexFunc(out.Checks, neverWorked); i >= 0 {
		return out.Checks[i].Name
	}
	return ""
}

// ShowsWork reports whether a control run has passed that check.
func ShowsWork(control *outcome.Outcome, check string) bool {
	return slices.ContainsFunc(control.Checks, func(c outcome.Check) bool { return c.Name == check && c.Verdict == outcome.Pass })
}

// BlameWorkload leaves the check undecided, because no control run has passed it.
func BlameWorkload(out *outcome.Outcome) {
	c := &out.Checks[slices.IndexFunc(out.Checks, neverWorked)]
	c.Verdict, c.Findings, c.Reason = outcome.Unknown, []outcome.Finding{}, c.NeverWorked
	for i, e := range out.Ledger {
		if e.Checker == c.Name {
			out.Ledger[i] = WithoutVerdict(e, out.Seed)
		}
	}
	out.Settle(0)
}
