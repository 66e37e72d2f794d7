package regression

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// unchecked names what a reader may expect to be checked, and is not.
func (s *Seeds) unchecked() []string {
	if s.Scope == nil {
		return nil
	}
	return s.Scope.Gaps()
}

// meanings explain the kinds whose names do not say what they do.
var meanings = map[fault.Kind]string{
	fault.Stop: "several faults at one request", fault.Hold: "a delayed request", fault.QuietEnd: "the other clients end early",
}

// fired names each kind of fault that has fired, with how often.
func (s *Seeds) fired() (all []string) {
	for _, kind := range sorting.Keys(s.Faults) {
		item := fmt.Sprint(s.Faults[kind].Fired, " ", kind)
		if meaning := meanings[fault.Kind(kind)]; meaning != "" {
			item += " (" + meaning + ")"
		}
		if s.Faults[kind].Fired > 0 {
			all = append(all, item)
		}
	}
	return all
}

// optIn are the faults that a test gets only if it asks for them.
var optIn = []struct {
	name  string
	kinds []fault.Kind
}{
	{"wrong clocks", defaults.ClockKinds},
	{"slow hosts", []fault.Kind{fault.SlowCPU}},
	{"disk errors", defaults.DiskErrorKinds},
	{"lost data", slices.Concat(defaults.DamageKinds, []fault.Kind{fault.Redeploy, fault.Restore})},
}

// unasked names those of which none has fired.
func (s *Seeds) unasked() (names []string) {
	for _, family := range optIn {
		if !slices.ContainsFunc(family.kinds, func(k fault.Kind) bool { return s.Faults[string(k)].Fired > 0 }) {
			names = append(names, family.name)
		}
	}
	return names
}

// gaps names the faults that were not tested, each with what adds it.
func (r *Result) gaps() (gaps []string) {
	s := r.Seeds
	if len(s.Faults) == 0 {
		return []string{"any fault"}
	}
	if slices.ContainsFunc(s.Config.Scenarios, scenarios.SparesClients) {
		gaps = append(gaps, "restarts of your program; "+r.Advice.Restarts)
	}
	if slices.ContainsFunc(s.Config.Scenarios, scenarios.LacksThorough) {
		gaps = append(gaps, "what production can do over minutes; "+r.Advice.Thorough)
	}
	if slices.ContainsFunc(s.Config.Scenarios, scenarios.LacksSurge) {
		gaps = append(gaps, "for a role that is dialed, numbered or has a volume, an upgrade that starts the new instance beside the old one; set with=surge")
	}
	if fired, all, _ := caveats.Count(s.Aimed); 0 < fired && fired < all {
		gaps = append(gaps, fmt.Sprintf("%d of %d ways to disturb a request, a holder or a waiter; more seeds may reach them", all-fired, all))
	}
	if names := s.unasked(); len(names) > 0 {
		gaps = append(gaps, strings.Join(names, ", ")+"; see docs/faults.md")
	}
	return gaps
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
