package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// scenarioTally is what the verdict on one scenario of a hunt rests on.
type scenarioTally struct {
	name     string
	expected []string // rules
	violated map[string]bool
	counts   Summary  // of its runs alone; only what Summary.count adds
	hollow   []string // set by conclude, if the scenario is judged apart
}

// expect lists the scenarios of the hunt, and the rules that each must violate. Shared says that a strategy divides
// the runs among them.
func (s *Summary) expect(names []string, expected map[string][]string, shared bool) {
	for _, name := range names {
		s.tallyOf(name).expected = expected[name]
	}
	s.sharesRuns = shared
}

func (s *Summary) tallyOf(name string) *scenarioTally {
	i := slices.IndexFunc(s.scenarios, func(t *scenarioTally) bool { return t.name == name })
	if i < 0 {
		i = len(s.scenarios)
		s.scenarios = append(s.scenarios, &scenarioTally{name: name, violated: map[string]bool{}, counts: newCounts()})
	}
	return s.scenarios[i]
}

// judgesApart reports whether a scenario must have tested enough by itself, as it must when it is hunted alone. Built-in
// scenarios are hunted by the hundred, with a few runs each, and count together.
func (s *Summary) judgesApart(t *scenarioTally) bool {
	expects := slices.ContainsFunc(s.scenarios, func(t *scenarioTally) bool { return len(t.expected) > 0 })
	return len(s.scenarios) > 1 && t.counts.Runs > 0 && (expects || !s.sharesRuns && len(t.counts.Endings) > 0)
}

func (s *Summary) judgesEachApart() bool {
	return len(s.scenarios) > 1 && !slices.ContainsFunc(s.scenarios, func(t *scenarioTally) bool { return !s.judgesApart(t) })
}

// addGapsOfScenarios names what one scenario did not test, although another may have.
func (s *Summary) addGapsOfScenarios() {
	for _, t := range s.scenarios {
		if !s.judgesApart(t) || len(t.violated) > 0 {
			continue
		}
		t.counts.Accepted = map[string]int{}
		for _, pattern := range s.acceptedIn(t.name) {
			t.counts.Accepted[pattern] = s.Accepted[pattern]
		}
		t.hollow = t.counts.gaps()
		for _, gap := range t.hollow {
			if !slices.Contains(s.Hollow, gap) {
				s.Hollow = append(s.Hollow, t.name+": "+gap)
			}
		}
	}
}

// Results returns what the verdict rests on: a result for each scenario, and last one for the hunt as a whole.
func (s *Summary) Results() []verdict.Result {
	var all []verdict.Result
	for _, t := range s.scenarios {
		all = append(all, s.resultOf(t))
	}
	whole := s.whole()
	if len(s.Failing) == 0 { // a finding ends most hunts before they have covered much
		whole.Hollow = s.gapsOfAll
	}
	return append(all, whole)
}

// whole returns the counts of the hunt as a whole.
func (s *Summary) whole() verdict.Result {
	r := verdict.Result{Runs: s.Runs, Missing: s.Missing, Mismatches: s.Mismatches, Lost: s.lostEntries(), Faults: s.faultTotals()}
	r.Accepted = s.acceptedIn("")
	r.Tested = verdict.Tested{Conclusive: s.conclusive, Examined: s.Examined, Incomplete: declared.Incomplete(s.Recipes)}
	for _, f := range s.failures {
		r.Findings = append(r.Findings, f.finding())
	}
	return r
}

func (s *Summary) resultOf(t *scenarioTally) verdict.Result {
	r := verdict.Result{
		Name: t.name, Runs: t.counts.Runs, Undecided: t.counts.Unknown, Violated: sorting.Keys(t.violated), Expected: t.expected,
		Hollow: t.hollow, Missing: s.Missing, CutShort: s.Stopped == AtFinding, Warned: s.failingWarnings(t.name),
		Blind: s.blindSpots(t.name), Accepted: s.acceptedIn(t.name),
	}
	if s.Canary.Missed() && s.Canary.Scenario == t.name {
		r.MissedCanary = s.Canary.String()
	}
	return r
}

// Verdict returns the verdict of the hunt.
func (s *Summary) Verdict() verdict.Verdict { return verdict.Decide(s.Results()...) }

// showsAllExpected reports whether every scenario expects findings, and has shown them. The hunt then has nothing left to ask.
func (s *Summary) showsAllExpected() bool {
	unanswered := func(t *scenarioTally) bool { return len(t.expected) == 0 || !s.resultOf(t).ShowsExpected() }
	return len(s.scenarios) > 0 && !slices.ContainsFunc(s.scenarios, unanswered)
}

// eachHasUndecided reports whether every scenario has an undecided run.
func (s *Summary) eachHasUndecided() bool {
	return !slices.ContainsFunc(s.scenarios, func(t *scenarioTally) bool { return t.counts.Unknown == 0 })
}

// expectedBy returns the rules that each scenario must violate. Results of earlier releases have one list for all scenarios.
// Each of its rules then belongs to the scenarios that violated it, or else to the first.
func (r *Result) expectedBy() map[string][]string {
	if r.Program.ExpectedBy != nil || len(r.Program.Scenarios) == 0 {
		return r.Program.ExpectedBy
	}
	by := map[string][]string{}
	for _, rule := range r.Program.Expects {
		var owners []string
		for _, x := range r.Runs {
			if slices.ContainsFunc(x.Seen, func(f Sight) bool { return f.Rule == rule }) && !slices.Contains(owners, x.Scenario) {
				owners = append(owners, x.Scenario)
			}
		}
		if len(owners) == 0 {
			owners = r.Program.Scenarios[:1]
		}
		for _, name := range owners {
			by[name] = append(by[name], rule)
		}
	}
	return by
}

// Result returns what the verdict on a saved plan rests on. A plan that has drifted tests nothing, which is no pass.
func (k Kept) Result() verdict.Result {
	r := verdict.Result{Name: k.File, Runs: 1}
	says := string(k.State) + ": " + k.Says
	switch k.State {
	case Fixed, Expected:
	case Fails:
		r.Violated = []string{k.Says}
	case Unreadable:
		r.Unreadable = says
	default:
		r.Hollow = []string{says}
	}
	return r
}

// Result returns what the verdict on a soak rests on.
func (s Soaked) Result() verdict.Result {
	r := verdict.Result{Name: s.Scenario, Runs: int(s.Seeds()), Undecided: s.Unknown, Mismatches: s.Mismatches, Hollow: s.Hollow}
	if s.Violations > 0 {
		r.Violated = []string{"a rule"} // a ledger does not say which
	}
	return r
}
