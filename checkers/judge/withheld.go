package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// These rows apply to a whole check, before its findings become entries. What they withhold is no violation, or leaves the
// check undecided, so none of them makes a run with a violation pass.

// Unpromised counts as threats what ZooKeeper never promised, such as a fresh read after a sync. Whether that does harm is for
// the scenario's checkers to say.
func Unpromised(c outcome.Check) outcome.Check {
	c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
		if f.Class == outcome.Limitation {
			c.Threats[f.Signature]++
		}
		return f.Class == outcome.Limitation
	})
	c.Settle()
	return c
}

// Unread lists a check as not checked if it had nothing to read. It stays a check only if it has found something elsewhere.
// A vacuous check would change the verdict of the run.
func Unread(out *outcome.Outcome, u outcome.Unchecked) {
	if i := slices.IndexFunc(out.Checks, func(c outcome.Check) bool { return c.Name == u.Name }); i >= 0 {
		if out.Checks[i].Examined > 0 {
			return
		}
		if len(out.Checks[i].Findings) == 0 {
			out.Checks = slices.Delete(out.Checks, i, i+1)
		}
	}
	out.Unchecked = append(out.Unchecked, u)
}

// Reopen returns a saved outcome without all that its history can show again.
func Reopen(saved *outcome.Outcome) outcome.Outcome {
	out := *saved
	out.Checks, out.Reason, out.Doubts, out.Warnings, out.Ledger = runchecks.OfProcess(saved), "", nil, nil, nil
	return out
}
