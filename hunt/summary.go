package hunt

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// Summary counts a campaign.
type Summary struct {
	Runs       int                       `json:"runs"` // one for each seed of each scenario
	Events     uint64                    `json:"events"`
	Ops        int                       `json:"ops"`
	VirtualNS  int64                     `json:"virtual_ns"`
	WallNS     int64                     `json:"wall_ns"`
	Findings   int                       `json:"findings"` // distinct signatures
	Unknown    int                       `json:"unknown"`
	Vacuous    int                       `json:"vacuous"`
	Mismatches int                       `json:"mismatches"`
	Missing    uint64                    `json:"missing,omitempty"` // runs that were to be, and of which an interrupted hunt or merged results have none
	Verdicts   map[string]int            `json:"verdicts"`
	Threats    map[string]int            `json:"threats"`
	Measured   map[string]outcome.Spread `json:"measured,omitempty"`
	Faults     map[string]outcome.Totals `json:"faults"` // by kind
	Examined   map[string]int            `json:"examined"`
	Failing    map[string]int            `json:"failing"`  // runs with each signature
	Accepted   map[string]int            `json:"accepted"` // runs with what is accepted, each
	Marks      map[string]int            `json:"marks"`    // runs that reached each mark, zeros included
	Card       card.Tally                `json:"card"`
	Canary     *Canary                   `json:"canary,omitempty"`
	Recovery   recovery.Tally            `json:"recovery"`
	Code       *reports.CodeCoverage     `json:"code,omitempty"`   // nil unless the workers were instrumented
	Sweeps     []search.SweepProgress    `json:"sweeps,omitempty"` // of the strategy crashes
	Survey     *Survey                   `json:"-"`
	// FurtherRuns is how many more runs those seeds had.
	FurtherRuns int `json:"further_runs,omitempty"`
	// Declared is what the real processes of each role declared in all runs, with the tallies of their assertions.
	Declared outcome.Declared `json:"declared,omitempty"`
	// Recipes counts what a user's programs declared in all runs.
	Recipes *recorded.Recipes `json:"recipes,omitempty"`
	// Undecided names the first few limits of the simulator that have left runs without a verdict.
	Undecided []Undecided `json:"undecided,omitempty"`
	// Hollow says what makes the campaign vacuous as a whole: a kind of fault that was
	// armed and never fired, a check that never had anything to examine.
	Hollow []string `json:"hollow,omitempty"`
	// Scope says what was checked of real processes, and what was not. It is nil without any, with findings, or if no run has a verdict.
	Scope   *reports.Scope  `json:"scope,omitempty"`
	Endings outcome.Endings `json:"endings,omitempty"`
	// Stopped says why the hunt left seeds or time unused. It is empty if it did not, or was interrupted.
	Stopped StopReason `json:"stopped,omitempty"`
	// LeftOut are the seeds of its shard that the hunt was to run, and has no result of. A hunt for a time lists none after its last.
	LeftOut []Range `json:"left_out,omitempty"`
	// Seeds has the first seeds that showed each signature.
	Seeds map[string][]scenarios.Seed `json:"seeds,omitempty"`
	// Patterns counts the runs and findings of each pattern of faults.
	Patterns map[string]recorded.PatternCount `json:"patterns,omitempty"`
	// PatternFaults counts the faults of each pattern, in all runs of all seeds.
	PatternFaults map[string]outcome.Totals `json:"pattern_faults,omitempty"`
	// Aimed is the sum of Outcome.Aimed.
	Aimed map[string]map[string]int `json:"aimed,omitempty"`
	// Orders is the sum of Outcome.Orders.
	Orders recorded.Orders `json:"orders,omitempty"`
	// ThreadPoints is the union of Outcome.ThreadPoints.
	ThreadPoints recorded.Points `json:"thread_points,omitempty"`
	// Writes is the sum of Outcome.Writes.
	Writes recorded.WriteSites `json:"writes,omitzero"`
	// Ledger says what has become of all that went wrong in the runs.
	Ledger recorded.Balance `json:"ledger,omitzero"`
	// Warnings are about the test: first those of the hunt as a whole, then those of its runs.
	Warnings []reports.Warning `json:"warnings,omitempty"`

	asked      map[string]outcome.Totals // the part of Faults that the user has asked for
	deploys    int                       // seeds that had an upgrade
	conclusive int                       // runs that say something about the program
	failures   []Sight                   // the distinct findings that are not accepted
	scenarios  []*scenarioTally          // in the order of the hunt
	sharesRuns bool                      // a strategy divides the runs among the scenarios
	shared     map[string]bool           // the observing runs that are counted
	gapsOfAll  []string                  // the entries of Hollow that are about all runs together
	strict     []string                  // the scenarios with that setting
	scopes     Scopes                    // of the keys of Accepted
	blind      []string                  // the scenarios that cannot show a lost write
	silenced   []reports.Warning         // accepted warnings of the whole hunt, which a merge must count again

	Unproven Unproven `json:"-"`
}

// StopReason says why a hunt ended early.
type StopReason string

// The reasons.
const (
	AtFinding   StopReason = "finding"
	AtUndecided StopReason = "undecided" // its runs were undecided, for one reason
)

// newSummary has all accepted rules, also those that nothing will break.
func newSummary(accept []string) Summary {
	s := Summary{
		Verdicts: map[string]int{}, Threats: map[string]int{}, Measured: map[string]outcome.Spread{}, Faults: map[string]outcome.Totals{}, Examined: map[string]int{},
		Failing: map[string]int{}, Accepted: map[string]int{}, Marks: map[string]int{}, Card: card.Tally{}, Recovery: recovery.Tally{},
		Seeds: map[string][]scenarios.Seed{}, Patterns: map[string]recorded.PatternCount{}, Survey: newSurvey(),
		asked: map[string]outcome.Totals{}, shared: map[string]bool{}, PatternFaults: map[string]outcome.Totals{},
	}
	for _, rule := range accept {
		s.Accepted[rule] = 0
	}
	return s
}

// newCounts returns a summary that is good only for count and gaps.
func newCounts() Summary {
	return Summary{Faults: map[string]outcome.Totals{}, Examined: map[string]int{}, asked: map[string]outcome.Totals{}}
}

// count adds what says how much a run has tested.
func (s *Summary) count(x Run) {
	s.Runs++
	s.FurtherRuns += x.FurtherRuns
	switch x.Verdict {
	case outcome.Unknown:
		s.Unknown++
	case outcome.Vacuous:
		s.Vacuous++
	}
	if x.Verdict == outcome.Pass || x.Verdict == outcome.Fail && !x.Unexercised {
		s.conclusive++
	}
	s.Endings = s.Endings.Add(x.Endings)
	s.Declared = s.Declared.Add(x.Declared)
	s.Recipes = declared.Sum(s.Recipes, x.Recipes)
	addUp(s.Examined, x.Examined)
	s.countFaults(x)
	if x.PatternFaults[patterns.Upgrade].Armed > 0 {
		s.deploys++
	}
}

// add counts a run. A finding of an accepted rule is counted as such, and does not fail it.
func (s *Summary) add(x Run, accept []string) {
	if r := x.Repeat; r != nil {
		if s.shared[r.Name] {
			wall, cost := x.WallNS, x.Cost
			x = r.Without
			x.WallNS, x.Cost = wall, cost
		}
		s.shared[r.Name] = true
	}
	own := s.tallyOf(x.Scenario)
	accept = verdict.BesideExpected(s.scopes.Filter(accept, x.Scenario), own.expected...)
	own.counts.count(x)
	s.count(x)
	s.Events += x.Events
	s.Ops += x.Ops
	s.VirtualNS += x.VirtualNS
	s.Verdicts[x.verdict(accept)]++
	s.addUndecided(x.Undecided)
	s.addWarnings(x, accept)
	s.noteUnproven(x)
	s.balance(x, accept)
	s.addShared(x, accept)
	addUp(s.Threats, x.Threats)
	joinUp(s.Measured, x.Measured)
	for name, n := range x.Marks {
		s.Marks[name] += min(n, 1)
	}
	s.Recovery.Add(x.Outages...)
	s.countAccepted(x, accept)
	var reported []string // each signature once
	for _, f := range x.Seen {
		if verdict.Reported(accept, f.finding(), slices.Contains(own.expected, f.Rule)) {
			s.Failing[f.Signature]++
			s.addSeed(f.Signature, x.Seed)
			own.violated[f.Rule] = true
			if !slices.Contains(reported, f.Signature) {
				reported = append(reported, f.Signature)
			}
		}
		if verdict.Reported(accept, f.finding(), true) && !slices.Contains(s.failures, f) { // a Go test may expect it
			s.failures = append(s.failures, f)
		}
	}
	s.Aimed = caveats.Sum(s.Aimed, x.Aimed)
	s.Orders = races.Sum(s.Orders, x.Orders)
	s.ThreadPoints = s.ThreadPoints.Add(x.ThreadPoints)
	s.Writes = lostreply.Sum(s.Writes, x.Writes)
	s.judged(x)
	s.countPatterns(x, reported)
	s.Survey.add(x, accept, reported)
}

// maxSeeds bounds the seeds that a summary lists for one signature.
const maxSeeds = 20

func (s *Summary) addSeed(signature string, seed scenarios.Seed) {
	known := s.Seeds[signature]
	if len(known) < maxSeeds && (len(known) == 0 || known[len(known)-1].Compare(seed) != 0) { // two scenarios may fail at one seed
		s.Seeds[signature] = append(known, seed)
	}
}

// judged enters a run into the card, if it says anything.
func (s *Summary) judged(x Run) {
	if x.Verdict == outcome.Vacuous || x.Verdict == outcome.Unknown {
		return
	}
	r := card.Run{Hardest: x.Hardest, Examined: x.Examined, Threats: x.Threats, Endangered: x.Endangered, Namesakes: x.Namesakes}
	for _, f := range x.Seen {
		r.Broken = append(r.Broken, card.Breach{Rule: f.Rule, Checker: f.Checker})
	}
	s.Card.Add(r)
}

// VerdictCard says under what each guarantee has held, and where it breaks.
func (s *Summary) VerdictCard(found []Told) *card.Card {
	c := &card.Card{Tally: s.Card.ByRule(), Accepted: map[string]int{}, Runs: s.Runs - s.Vacuous - s.Unknown, Findings: s.Findings}
	c.Seeds = s.FurtherRuns > 0
	if s.Scope != nil {
		c.Covers = s.Scope.Covers
	}
	for which, n := range s.Accepted {
		c.Accepted[verdict.Pattern(which).Rule()] += n
	}
	for _, f := range found {
		c.Links = append(c.Links, card.Link{Rule: f.Finding.Rule, Hardest: f.Hardest, ID: variantID(f.Finding.Signature, f.Variant)})
	}
	return c
}

func addUp(sum, more map[string]int) {
	for name, n := range more {
		sum[name] += n
	}
}

// joinUp adds distributions to those of the same name.
func joinUp(all, more map[string]outcome.Spread) {
	for name, spread := range more {
		if all[name] == nil {
			all[name] = outcome.Spread{}
		}
		all[name].Join(spread)
	}
}

// Endangered splits the threats into those that occurred and those that never did: of the rules that only these are about,
// a clean result says nothing.
func (s *Summary) Endangered() (occurred, never []string) {
	for name, n := range s.Threats {
		if n > 0 {
			occurred = append(occurred, name)
		} else {
			never = append(never, name)
		}
	}
	sorting.Values(occurred)
	sorting.Values(never)
	return occurred, never
}

// NeverReached names the marks that no run has reached: what they are about was not tested.
func (s *Summary) NeverReached() (names []string) {
	for name, n := range s.Marks {
		if n == 0 {
			names = append(names, name)
		}
	}
	sorting.Values(names)
	return names
}

// conclude adds what can be said only of all runs together.
func (s *Summary) conclude() {
	s.warnOfUnjudged()
	s.warnOfUntestedUpgrades()
	s.markRare()
	if s.Findings == 0 && s.Unknown < s.Runs {
		s.Scope = reports.ScopeOf(s.Endings, s.Declared, s.Examined).WithTransactions(s.Threats)
		s.disclaimLosses()
		s.disclaimUnproven()
	}
	s.gapsOfAll = slices.Clone(s.Hollow)
	if !s.judgesEachApart() { // else the gap of one scenario would be blamed on all
		s.gapsOfAll = append(s.gapsOfAll, s.gaps()...)
	}
	s.Hollow = slices.Clone(s.gapsOfAll)
	s.addGapsOfScenarios()
	sorting.Values(s.Hollow)
}

// explained returns the name of a checker, with what it checks for users of real processes, who have not chosen it.
func (s *Summary) explained(checker string) string {
	if purpose := correct.Checker(checker); purpose != "" && len(s.Endings) > 0 {
		return fmt.Sprintf("%s (%s)", checker, purpose)
	}
	return checker
}

// gaps words what the runs were to test, and did not.
func (s *Summary) gaps() (all []string) {
	var idle []string
	gaps := s.whole().Gaps()
	for _, gap := range gaps {
		switch {
		case gap.Kind == verdict.IdleChecker:
			gap.Subject = s.explained(gap.Subject)
			idle = append(idle, gap.String())
		case gap.Kind == verdict.NoConclusiveRun && (len(gaps) > 1 || s.Vacuous < s.Runs): // another reason says more
		default:
			all = append(all, gap.String())
		}
	}
	declares := func(r outcome.RoleDeclared) bool { return len(r.Kinds) > 0 }
	if len(idle) > 1 && len(s.Endings) > 0 && !slices.ContainsFunc(s.Declared, declares) {
		idle = []string{"no program declared anything, so the checks of declarations never had anything to examine"}
	}
	all = append(all, idle...)
	sorting.Values(all)
	return all
}
