package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Many programs reach a limit of the simulator in every run and do not need what it denies them, as one that fails to open a socket
// for metrics. Such a limit must not hide their bugs. So a failure that a limit can explain is compared with runs without faults.

// limitControls is how many are tried. They differ in timing, because a race can also show without any fault.
const limitControls = 2

func (r *review) mayClear() bool { return !r.IsRecheck && slices.ContainsFunc(r.out.Doubts, canClear) }

// canClear is false for memory that guests share, because that is how a fault of one guest reaches another.
func canClear(d outcome.Doubt) bool {
	return !slices.ContainsFunc(d.Limits, func(l history.Limit) bool {
		return l.Kind != history.RefusedCall && l.Kind != history.OutsideSimulation
	})
}

// harmlessLimit clears a doubt if a run without faults has reached all its limits, and has got to its end without such a failure.
func (r *review) harmlessLimit() {
	for n := 1; n <= limitControls && r.mayClear(); n++ {
		calm, answered := r.ask(Question{Change: OtherTiming, Nth: n})
		if !answered {
			return
		}
		reinstate(r.out, func(d outcome.Doubt) bool {
			isMissing := func(l history.Limit) bool { return !slices.ContainsFunc(calm.Outcome.Limits, l.Same) }
			return canClear(d) && calm.reachedEnd() && !calm.breaks(d.Finding.Rule) && !slices.ContainsFunc(d.Limits, isMissing)
		})
	}
}

// breaks reports whether the run has a finding or a doubt of a rule.
func (a Answer) breaks(rule string) bool {
	return a.Outcome != nil && (slices.ContainsFunc(a.Outcome.Findings(), func(f outcome.Finding) bool { return f.Rule == rule }) ||
		slices.ContainsFunc(a.Outcome.Doubts, func(d outcome.Doubt) bool { return d.Finding.Rule == rule }))
}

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
