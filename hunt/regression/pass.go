package regression

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// Pass is what every front end prints for a hunt that has passed. Its text is printable.
type Pass struct {
	reports.Pass
	Lines    []string          // all of it but the headline, for a terminal
	Warnings []reports.Warning // that only a pass has; they have been through Shown
}

// Pass says how much ran, what was checked, which faults fired, what was accepted or excused, and what was not tested.
// Call it after Shown has seen the other warnings, so that it knows which acceptances were needed.
func (r *Result) Pass() Pass {
	s := r.Seeds
	p := Pass{Warnings: r.Shown(r.untested()...)}
	accepted, unused := r.acceptances()
	if !r.FaultsOff {
		p.Warnings = append(p.Warnings, r.Shown(unused...)...)
	}
	p.Pass = reports.Pass{
		Headline: r.headline(), Seen: s.seen(declared.Counts(s.Recipes)), Checked: r.checked(), Fired: s.fired(),
		Allowed: slices.Concat(accepted, s.excused()), NotChecked: s.unchecked(), NotTested: r.gaps(),
		Notes: slices.Concat(s.threads(r.Verbose), lostreply.Lines(s.Writes, r.Verbose), NeverHeld(s.Declared), s.searched(), []string{s.bound()}),
	}
	seen, checked, details := p.Seen, slices.Concat(listLine("Checked", p.Checked), eachLine("Not checked", p.NotChecked)), []string(nil)
	if r.Verbose {
		seen, details = s.seen(Seen(s.Summary)), slices.Concat(caveats.Lines(s.Aimed, true), races.Lines(s.Orders, true))
	}
	if r.Verbose && s.Scope != nil {
		checked = s.Scope.Lines()
	}
	for _, line := range slices.Concat(seen, checked, listLine("Faults that fired", p.Fired), p.Allowed, details, eachLine("Not tested", p.NotTested), p.Notes) {
		p.Lines = append(p.Lines, printable.Line(line))
	}
	return p
}

func (r *Result) headline() string {
	s := r.Seeds
	text := count(s.Runs-s.Unknown, "seed")
	passed := func(p Plan) bool { return p.State == hunt.Fixed || p.State == hunt.Expected }
	if plans := len(r.Plans) - len(slices.DeleteFunc(slices.Clone(r.Plans), passed)); plans > 0 {
		text = count(plans, "saved plan") + " and " + text
	}
	if s.Vacuous > 0 {
		text += fmt.Sprintf(" (%d of which tested nothing)", s.Vacuous)
	}
	text += " passed"
	if s.FurtherRuns > 0 {
		text += ", in " + Runs(s.Runs+s.FurtherRuns)
	}
	return text
}

// seen counts what the programs declared. An existing test, which has no simulated servers, is not expected to declare anything.
func (s *Seeds) seen(text string) []string {
	hasServers := func(x *scenarios.Scenario) bool { return x.Servers > 0 || x.Test != nil }
	if s.Recipes == nil || !slices.ContainsFunc(s.Config.Scenarios, hasServers) {
		return nil
	}
	lines := strings.Split(text, "\n")
	if s.FurtherRuns > 0 && !declared.Nothing(s.Recipes) {
		lines[0] += " Beyond a seed's first run, only properties and calls are counted."
	}
	return lines
}

// Seen says in full what the programs of a hunt declared. Like a Pass, it takes the excuses from the ledger, which has all
// runs of each seed.
func Seen(s hunt.Summary) string {
	if s.Recipes == nil {
		return ""
	}
	shown := *s.Recipes
	shown.Excused = recorded.ListOf(s.Ledger.Excuses)
	return declared.Seen(&shown)
}

// Overview returns the page of a test that has passed.
func (r *Result) Overview(p Pass) *reports.Campaign {
	c := r.Seeds.Summary.Overview(hunt.Begin(r.Seeds.Config, "", "").Program, nil)
	p.AddTo(c)
	return c
}

// AddTo makes the pass the top of a hunt's page. It replaces the scope, which would say the same again.
func (p Pass) AddTo(c *reports.Campaign) {
	c.Pass, c.Scope, c.Warnings = &p.Pass, nil, slices.Concat(c.Warnings, p.Warnings)
}

// Excused returns the line of a pass that names what was excused, for a plan that no seeds follow.
func (p Plan) Excused() []string {
	var s Seeds
	s.Summary.AddPlan(p.Exact)
	return s.excused()
}

func (s *Seeds) excused() []string {
	var parts []string
	for _, e := range s.Ledger.Excuses {
		what := e.Many
		if e.Count == 1 {
			what = e.One
		}
		why := e.Name
		if e.Seed != "" {
			why += ", as in seed " + e.Seed
		}
		if e.Error != "" {
			what += " such as " + quoteError(e.Error)
		}
		parts = append(parts, fmt.Sprintf("%d %s (%s)", e.Count, what, why))
	}
	return listLine("Excused", parts)
}

// quoteError returns an error on one line. A long one keeps both ends, because a wrapped error has its cause last.
func quoteError(text string) string {
	const half = 80
	line := []rune(strings.Join(strings.Fields(text), " "))
	if len(line) > 2*half {
		line = slices.Concat(line[:half], []rune("..."), line[len(line)-half:])
	}
	return `"` + string(line) + `"`
}

// searched has what it takes to repeat a hunt that did not simply count its seeds from 1.
func (s *Seeds) searched() (lines []string) {
	if c := s.Config; c.For > 0 && c.Shard.Of == 0 && len(c.Scenarios) == 1 {
		lines = append(lines, fmt.Sprintf("The seeds were new: %d..%d.", c.From, c.From+uint64(s.Runs)-1))
	}
	if s.Config.Strategy != "" {
		lines = append(lines, fmt.Sprintf("Seeds are run numbers of the strategy %s.", s.Config.Strategy))
	}
	for _, sweep := range s.Sweeps {
		lines = append(lines, fmt.Sprintf("Crash sweep of %s: %s.", sweep.Scenario, sweep))
	}
	return lines
}

// Extent counts the runs of a hunt, and its seeds if some had several runs.
func Extent(s hunt.Summary) string {
	switch {
	case s.FurtherRuns == 0:
		return Runs(s.Runs)
	case s.Runs == 1:
		return fmt.Sprintf("1 seed (%s)", Runs(1+s.FurtherRuns))
	}
	return fmt.Sprintf("%d seeds (%s)", s.Runs, Runs(s.Runs+s.FurtherRuns))
}

// LeftOut returns the line that names the seeds which a hunt has left out, or "".
func LeftOut(s hunt.Summary) string {
	var ranges []string
	for _, r := range s.LeftOut {
		ranges = append(ranges, fmt.Sprintf("%d..%d", r.From, r.To))
	}
	return strings.Join(append(listLine("Seeds left out", ranges), ""), "\n")
}

// listLine returns no line for an empty list.
func listLine(label string, items []string) []string {
	if len(items) == 0 {
		return nil
	}
	return []string{label + ": " + strings.Join(items, ", ") + "."}
}

// eachLine returns a line for each item.
func eachLine(label string, items []string) (lines []string) {
	for _, item := range items {
		lines = append(lines, label+": "+item+".")
	}
	return lines
}

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
