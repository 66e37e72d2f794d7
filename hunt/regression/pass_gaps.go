package regression

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

// unchecked names what a reader may expect to be checked, and is not.
func (s *Seeds) unchecked() (lines []string) {
	if s.Scope == nil {
		return nil
	}
	for _, gap := range s.Scope.Gaps() {
		lines = append(lines, "Not checked: "+gap+".")
	}
	return lines
}

// gaps names the largest gap in the faults, with what closes it, and says how rare a bug the seeds can have missed.
// A verbose test gets all gaps.
func (r *Result) gaps() (lines []string) {
	s := r.Seeds
	if len(s.Faults) == 0 && !r.Verbose {
		lines = append(lines, "Not tested: any fault.")
	}
	if slices.ContainsFunc(s.Config.Scenarios, func(x *scenarios.Scenario) bool { return scenarios.SparesClients(x) }) {
		lines = append(lines, "Not tested: restarts of your program; "+r.Advice.Restarts+".")
	}
	if slices.ContainsFunc(s.Config.Scenarios, func(x *scenarios.Scenario) bool { return scenarios.LacksThorough(x) }) {
		lines = append(lines, "Not tested: what production can do over minutes; "+r.Advice.Thorough+".")
	}
	if fired, all, _ := caveats.Count(s.Aimed); 0 < fired && fired < all {
		lines = append(lines, fmt.Sprintf("Not tested: %d of %d aimed faults; more seeds may reach them.", all-fired, all))
	}
	if !r.Verbose {
		lines = lines[:min(len(lines), 1)]
	}
	return append(lines, s.bound())
}

// bound holds with 95 % confidence.
func (s *Seeds) bound() string {
	const rarest = 3 // the rule of three
	if oneIn := (s.Runs - s.Vacuous - s.Unknown) / rarest; oneIn > 1 {
		return fmt.Sprintf("Bugs rarer than 1 in %d seeds may remain.", oneIn)
	}
	return "So few seeds can miss even a frequent bug."
}

// maxNeverHeld is how many assertions a result lists. The JSON output has all.
const maxNeverHeld = 30

// NeverHeld lists the assertions that should have held at least once in a hunt.
func NeverHeld(d outcome.Declared) []string {
	never := d.NeverHeld()
	if len(never) == 0 {
		return nil
	}
	lines := []string{fmt.Sprintf("%d of %s never held, so what they describe was not tested:", len(never), count(len(d.Assertions()), "assertion"))}
	for _, a := range never[:min(len(never), maxNeverHeld)] {
		why := "never reached"
		if a.False > 0 {
			why = "false in " + count(a.False, "report")
		}
		if a.Place != "" {
			why += ", at " + a.Place
		}
		lines = append(lines, fmt.Sprintf("  %s %q: %s", a.Kind, a.Name, why))
	}
	if more := len(never) - maxNeverHeld; more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more, which --json shows", more))
	}
	return lines
}
