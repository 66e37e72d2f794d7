package regression

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/internal/zookeeper/races"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// Untested returns a warning for each thing that a test which passes has asked for, and has not got.
func (r *Result) Untested() (warnings []string) {
	s := r.Seeds
	if s.inconclusive.stalled > 0 {
		warnings = append(warnings, s.describeStalls())
	}
	if s.Unknown > 0 || len(s.Undecided) > 0 {
		warnings = append(warnings, s.describeUndecided())
	}
	for _, u := range verdict.FaultsOf(s.Results()).Unfired(r.Kinds...) {
		if u.Asked || u.Vacuous {
			warnings = append(warnings, printable.Line(u.String()))
		}
	}
	for _, sweep := range s.Sweeps {
		if sweep.Finished == 0 {
			warnings = append(warnings, printable.Line("the crash sweep is "+sweep.String()))
		}
	}
	return warnings
}

// Extent counts the runs of a hunt, and its seeds if some had several runs.
func Extent(s campaign.Summary) string {
	switch {
	case s.FurtherRuns == 0:
		return Runs(s.Runs)
	case s.Runs == 1:
		return fmt.Sprintf("1 seed (%s)", Runs(1+s.FurtherRuns))
	}
	return fmt.Sprintf("%d seeds (%s)", s.Runs, Runs(s.Runs+s.FurtherRuns))
}

// NameThorough returns the line that names that switch, if it would add runs to the test.
func (t *Test) NameThorough() []string {
	if !private.Of(t.Scenario).LacksThorough(t.Scenario) {
		return nil
	}
	return []string{"For what production can do over minutes, " + t.Advice.Thorough + ", or set ZOOBREAK_THOROUGH=1."}
}

// Tried returns the lines that say which faults had an effect, which aimed ones have fired, and which races were run.
// With details they name what was not tried: all of it, or the first few.
func (s *Seeds) Tried(details, all bool) []string {
	var kinds []string
	for _, kind := range slices.Sorted(maps.Keys(s.Faults)) {
		if n := s.Faults[kind].Mattered; n > 0 {
			kinds = append(kinds, fmt.Sprint(n, " ", kind))
		}
	}
	abridge := func(lines []string, more string) []string {
		const most = 4
		if len(lines) <= most || all {
			return lines
		}
		return append(lines[:most-1], fmt.Sprintf(more, len(lines)-most+1))
	}
	effects := fmt.Sprintf("Faults that had an effect: %s.", cmp.Or(strings.Join(kinds, ", "), "none"))
	return slices.Concat([]string{effects}, abridge(caveats.Lines(s.Aimed, details), "  and those of %d more steps"), abridge(races.Lines(s.Orders, details), "  and %d more"))
}

// Acceptances returns a line for each that says whether it was needed. Those that may hide a future failure are unused instead.
func (r *Result) Acceptances() (lines []string, unused []Acceptance) {
	for _, a := range r.Accepted {
		p, why := verdict.Pattern(a.Rule), "."
		if a.Reason != "" {
			why = ": " + a.Reason
		}
		inPlan := func(x Plan) bool {
			return x.Found.Outcome != nil && slices.ContainsFunc(x.Found.Outcome.Findings(), p.Selects)
		}
		switch runs := r.Seeds.Accepted[a.Rule]; {
		case runs > 0:
			lines = append(lines, fmt.Sprintf("Accepted: %s, violated in %s%s", p, Runs(runs), why))
		case slices.ContainsFunc(r.Plans, inPlan):
			lines = append(lines, fmt.Sprintf("Accepted: %s, violated only in saved plans%s", p, why))
		case p == verdict.OfClass(p.Rule(), outcome.Limitation): // it may be rare, and hides no bug
			lines = append(lines, fmt.Sprintf("Accepted: %s, not seen in these runs%s", p, why))
		case a.Standing:
			lines = append(lines, fmt.Sprintf("Not needed by this test: %s, which %s accepts. If no test needs it, remove it.", p, campaign.AcceptedFile))
		default:
			unused = append(unused, a)
		}
	}
	return lines, unused
}

// HowToGoOn says how to accept a limitation, or a finding in a dependency. For any other it is empty: that takes a decision.
func (a Advice) HowToGoOn(f outcome.Finding) string {
	switch {
	case f.Class == outcome.Limitation:
		return printable.Sprintf("To look past this one, "+a.Accept+".", verdict.OfClass(f.Rule, f.Class))
	case f.Dependency != nil:
		return printable.Sprintf("If %s is not your code, "+a.Accept+".", f.Dependency.Role, f.Signature)
	}
	return ""
}
