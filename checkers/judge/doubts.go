package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
)

// reinstate makes findings again of the doubts for which cleared returns true. The run then fails.
func reinstate(o *outcome.Outcome, cleared func(outcome.Doubt) bool) {
	o.Doubts = slices.DeleteFunc(o.Doubts, func(d outcome.Doubt) bool {
		if !cleared(d) {
			return false
		}
		i := slices.IndexFunc(o.Checks, func(c outcome.Check) bool { return c.Name == d.Finding.Checker })
		if i < 0 {
			i, o.Checks = len(o.Checks), append(o.Checks, outcome.Check{Name: d.Finding.Checker, Examined: 1})
		}
		c := &o.Checks[i]
		c.Findings, c.Verdict, c.Reason = append(c.Findings, d.Finding), outcome.Fail, ""
		o.Verdict, o.Reason = outcome.Fail, ""
		return true
	})
}
