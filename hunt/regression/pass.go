package regression

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// Pass is what every front end prints for a hunt that has passed. Its text is printable.
type Pass struct {
	Headline string
	Lines    []string
	Warnings []reports.Warning // that only a pass has; they have been through Shown
}

// Pass says in a few lines how much ran and what was checked, what was accepted or excused, and what the largest gap is.
// Call it after Shown has seen the other warnings, so that it knows which acceptances were needed.
func (r *Result) Pass() Pass {
	s := r.Seeds
	p := Pass{Headline: r.headline(), Warnings: r.Shown(r.untested()...)}
	accepted, unused := r.acceptances()
	if !r.FaultsOff {
		p.Warnings = append(p.Warnings, r.Shown(unused...)...)
	}
	lines := slices.Concat(s.seen(declared.Counts(s.Recipes)), r.checked(), accepted, s.excused(), s.unchecked())
	if r.Verbose {
		lines = slices.Concat(s.seen(Seen(s.Summary)), r.checkedInFull(), accepted, s.excused(), s.tried())
	}
	for _, line := range slices.Concat(lines, s.threads(r.Verbose), lostreply.Lines(s.Writes, r.Verbose), NeverHeld(s.Declared), s.searched(), r.gaps()) {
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
		text += fmt.Sprintf(" (%d vacuous)", s.Vacuous)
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
	return strings.Split(text, "\n")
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

// Overview returns the report of a hunt that has passed. Summary is what its front end has printed.
func (r *Result) Overview(summary string) *reports.Campaign {
	c := r.Seeds.Summary.Overview(hunt.Begin(r.Seeds.Config, "", "").Program, nil)
	c.Summary = strings.TrimSpace(summary)
	return c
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

// tried says which faults had an effect, which aimed ones have fired, and which races were run.
func (s *Seeds) tried() []string {
	var kinds []string
	for _, kind := range sorting.Keys(s.Faults) {
		if n := s.Faults[kind].Mattered; n > 0 {
			kinds = append(kinds, fmt.Sprint(n, " ", kind))
		}
	}
	effects := fmt.Sprintf("Faults that had an effect: %s.", cmp.Or(strings.Join(kinds, ", "), "none"))
	return slices.Concat([]string{effects}, s.patternFaults(), caveats.Lines(s.Aimed, true), races.Lines(s.Orders, true))
}

// patternFaults says how many faults each pattern has wasted.
func (s *Seeds) patternFaults() []string {
	var parts []string
	for _, name := range sorting.Keys(s.PatternFaults) {
		t := s.PatternFaults[name]
		parts = append(parts, fmt.Sprintf("%s %d/%d/%d", name, t.Armed, t.Fired, t.Mattered))
	}
	return listLine("Faults of each pattern that were planned/fired/had an effect", parts)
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

func count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}
