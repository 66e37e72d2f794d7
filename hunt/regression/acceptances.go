package regression

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// acceptances returns a line for each that was needed, and a warning for each that can only hide a future failure.
func (r *Result) acceptances() (lines []string, unused []reports.Warning) {
	for _, a := range r.Accepted {
		p, why := verdict.Pattern(a.Rule), "."
		if a.Reason != "" && r.Verbose {
			why = ": " + a.Reason
		}
		inPlan := func(x Plan) bool {
			return x.Found.Outcome != nil && slices.ContainsFunc(x.Found.Outcome.Findings(), p.Selects)
		}
		_, isWarning := warnings.Find(history.WarningKind(p.Rule()))
		_, isDefect := defects.Find(a.Rule)
		switch runs := r.Seeds.Accepted[a.Rule]; {
		case isWarning && (runs > 0 || slices.Contains(r.silencing, a.Rule)):
			lines = append(lines, fmt.Sprintf("Accepted: the warning %s%s", p, why))
		case runs > 0:
			lines = append(lines, fmt.Sprintf("Accepted: %s, violated in %s%s", p, Runs(runs), why))
		case slices.ContainsFunc(r.Plans, inPlan) || slices.Contains(r.silencing, a.Rule):
			lines = append(lines, fmt.Sprintf("Accepted: %s, violated only in saved plans%s", p, why))
		case isWarning || isDefect || p == verdict.OfClass(p.Rule(), outcome.Limitation): // it may be rare, and is spelled correctly
			lines = append(lines, fmt.Sprintf("Accepted: %s, not seen%s", p, why))
		case a.Standing && r.ofFramework:
			lines = append(lines, fmt.Sprintf("Not needed by this test: %s, which %s accepts. If no test needs it, remove it.", p, hunt.AcceptedFile))
		default:
			const text = "%q is accepted, and no finding matches it; correct or remove it, or it will hide a future failure"
			unused = append(unused, Warning(warnings.AcceptanceUnused, a.Rule, text, a.Rule))
		}
	}
	return lines, unused
}

// HowToGoOn says how to accept a defect of a library, a warning, a limitation, a lost reply, or a finding in a dependency.
// For any other it is empty: that takes a decision.
func (a Advice) HowToGoOn(f outcome.Finding) string {
	switch {
	case f.Defect != "":
		return printable.Sprintf("To tolerate only this defect, "+a.Accept+".", f.Defect)
	case f.Warning != "":
		return printable.Sprintf("If the program may do this, "+a.Accept+".", narrowest(f))
	case f.Class == outcome.Limitation:
		return printable.Sprintf("To look past this one, "+a.Accept+".", verdict.OfClass(f.Rule, f.Class))
	case f.Rule == lostreply.Rule:
		return printable.Sprintf("If that function may behave so, "+a.Accept+".", f.Signature)
	case f.Dependency != nil:
		return printable.Sprintf("If %s is not your code, "+a.Accept+".", f.Dependency.Role, f.Signature)
	}
	return ""
}

// narrowest returns the pattern that accepts a warning, and not the certain violations with the same signature.
func narrowest(f outcome.Finding) string {
	if f.Rule == string(f.Warning) {
		return f.Signature
	}
	return warnings.Signature(history.Warning{Kind: f.Warning, Subject: f.Signature})
}
