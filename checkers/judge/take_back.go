package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// isOpen reports whether a finding or a warning shows an entry.
func isOpen(e recorded.Entry) bool {
	return e.Ruling == recorded.Stands || e.Ruling == recorded.Doubted
}

var withoutVerdict = row{name: "undecided", when: "in a run that has no verdict"}

// takeBack excuses the entries that a control run has explained.
func (r row) takeBack(out *outcome.Outcome, isExplained func(recorded.Entry) bool) {
	r.rule(out, recorded.Harmless, isExplained)
}

// rule gives some entries another ruling, and removes the findings and warnings that no other entry has.
func (r row) rule(out *outcome.Outcome, ruling recorded.Ruling, isExplained func(recorded.Entry) bool) {
	var excused []recorded.Entry
	for i, e := range out.Ledger {
		if !isExplained(e) {
			continue
		}
		excused = append(excused, e)
		e.Ruling, e.Warning, e.Excuse = ruling, "", r.excuseOf(&entry{Finding: outcome.Finding{Rule: e.Rule}})
		e.Excuse.Seed, e.Excuse.Error = out.Seed, e.Error
		out.Ledger[i] = e
	}
	if len(excused) == 0 {
		return
	}
	isGone := func(shows func(recorded.Entry) bool) bool {
		return slices.ContainsFunc(excused, shows) && !slices.ContainsFunc(out.Ledger, shows)
	}
	out.Warnings = slices.DeleteFunc(out.Warnings, func(w history.Warning) bool {
		return isGone(func(e recorded.Entry) bool { return Quotes(w, e) })
	})
	for i := range out.Checks {
		withdraw(&out.Checks[i], func(f outcome.Finding) bool {
			return isGone(func(e recorded.Entry) bool { return e.Ruling == recorded.Stands && e.Signature == f.Signature })
		})
	}
	if out.Recipes != nil {
		out.Recipes.Excused = recorded.ListOf(Excuses(out.Ledger...))
	}
	if out.Verdict == outcome.Fail {
		out.Settle(0)
	}
}

func withdraw(c *outcome.Check, isExcused func(outcome.Finding) bool) {
	if slices.ContainsFunc(c.Findings, isExcused) {
		c.Findings, c.Examined = slices.DeleteFunc(c.Findings, isExcused), max(c.Examined, 1)
		c.Settle()
	}
}
