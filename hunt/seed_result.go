package hunt

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// judgedRun is a run of a seed.
type judgedRun struct {
	trial.Answer
	Plan     *scenarios.Plan `json:"plan,omitempty"`    // nil if the worker has drawn it from the seed
	Pattern  string          `json:"pattern,omitempty"` // whose own run it is
	repeats  string          // names the observing run that it repeats, if any
	controls []trial.FailedControl
	of       *trial.Profile // of the form in which it ran; nil stands for that of its job
}

// seedResult is what a hunt counts of a seed. One run stands for it: the one with a finding to report, or else the first.
// So a further run that tests little makes no hunt vacuous.
type seedResult struct {
	judgedRun
	Further int     `json:"further,omitempty"` // how many other runs were judged
	Others  []Sight `json:"others,omitempty"`  // their findings, which the hunt only counts
	// Ledger and Doubts are those of the other runs too.
	Ledger []recorded.Entry  `json:"ledger,omitempty"`
	Doubts []history.Warning `json:"doubts,omitempty"`
	Shared []sharedRun       `json:"shared,omitempty"`
	// PatternFaults counts the faults of all those runs.
	PatternFaults map[string]outcome.Totals `json:"pattern_faults,omitempty"`
	// Later are the runs that have failed after the one that stands for the seed: see goesOn.
	Later []judgedRun `json:"later,omitempty"`
	// First is set if a further run stands for the seed. A strategy learns from the run that it has asked for.
	First  *trial.Answer       `json:"first,omitempty"`
	Repeat *repeat[seedResult] `json:"repeat,omitempty"`
}

// outcomeAs returns the outcome under the name of the seed that it stands for. A run that all seeds of a root share is named after
// the first of them, so a list of outcomes would repeat that seed and lack the others.
func (r seedResult) outcomeAs(seed scenarios.Seed) *outcome.Outcome {
	if r.Repeat == nil {
		return r.Outcome
	}
	named := *r.Outcome
	named.Seed = seed.String()
	return &named
}

// decides reports whether a seed needs no run after this one.
func (c *Config) decides(run judgedRun, isFirst bool) bool {
	if o := run.Outcome; isFirst && (o.Setup != nil || o.Verdict == outcome.Unknown) {
		return true
	}
	reported := func(f outcome.Finding) bool { return c.reports(run.Outcome.Scenario, f) && !c.looksPast(f) }
	return slices.ContainsFunc(run.Outcome.Findings(), reported) && (isFirst || run.untested() == nil)
}

// goesOn reports whether a seed gets its other runs although this one has decided it. A mistake that fails most first runs would
// otherwise hide those that only a pattern's own run finds.
func (c *Config) goesOn(of trial.Profile, run judgedRun) bool {
	findings := run.Outcome.Findings()
	switch {
	case run.Pattern == patterns.Simple && c.Wanted == "" && (c.KeepGoing || !slices.ContainsFunc(findings, isOwnBug)):
		return !slices.ContainsFunc(findings, needsWatchdog) // it must not hide what the first run shows
	case !c.KeepGoing || c.Wanted != "" || len(c.Expected[of.Name]) > 0: // the user wants one finding, or a particular one
		return false
	case run.untested() != nil:
		return false
	case of.With(run.Plan).Costly || slices.ContainsFunc(findings, needsWatchdog): // each further run would take seconds
		return false
	}
	return slices.ContainsFunc(findings, isOwnBug)
}

// reports says whether the hunt reports a finding of a scenario, and does not only count it.
func (c *Config) reports(scenario string, f outcome.Finding) bool {
	expected := c.Wanted != "" || slices.Contains(c.Expected[scenario], f.Rule)
	accepted := verdict.BesideExpected(c.acceptedIn(scenario), c.Expected[scenario]...)
	return verdict.Reported(accepted, f, expected) && (c.Wanted == "" || verdict.Pattern(c.Wanted).Decides(f))
}

// standing returns the run that stands for a seed: the one that decided it, or else one with a library's defect to report. Of
// those, a simple run has the smallest plan.
func (c *Config) standing(runs []judgedRun) int {
	reportable := func(run judgedRun) bool { return run.untested() == nil && c.reportsAny(run.Outcome) }
	switch last := len(runs) - 1; {
	case c.decides(runs[last], false):
		return last
	case last > 0 && runs[1].Pattern == patterns.Simple && reportable(runs[1]) && !c.decides(runs[0], true):
		return 1
	}
	return max(0, slices.IndexFunc(runs, reportable))
}

// merge returns the result of a seed's runs.
func (c *Config) merge(runs []judgedRun) seedResult {
	r, others := seedResult{judgedRun: runs[0], Further: len(runs) - 1}, runs[1:]
	if i := c.standing(runs); i > 0 {
		r.judgedRun, r.First, others = runs[i], &runs[0].Answer, slices.Concat(runs[:i], runs[i+1:])
	}
	for _, run := range runs {
		r.PatternFaults = addByPattern(r.PatternFaults, run.Outcome.Faults)
	}
	out := *r.Outcome // the runner may keep the original for an audit
	out.Warnings, r.Outcome = slices.Clip(out.Warnings), &out
	for _, other := range others {
		out.WallNS, r.CPU = out.WallNS+other.Outcome.WallNS, r.CPU+other.CPU
		r.addLedger(other)
		if w := other.untested(); w != nil {
			out.Warn(*w)
			continue
		}
		r.addFindings(other.Outcome)
		if r.First == nil { // the outcome of a finding must describe its own run
			addTotals(&out, other.Outcome)
		}
	}
	return r
}

// addLater counts a run that was made after the seed was decided.
func (c *Config) addLater(r *seedResult, run judgedRun) {
	r.Further, r.Outcome.WallNS, r.CPU = r.Further+1, r.Outcome.WallNS+run.Outcome.WallNS, r.CPU+run.CPU
	r.addLedger(run)
	if w := run.untested(); w != nil {
		r.Outcome.Warn(*w)
		return
	}
	r.addFindings(run.Outcome)
	if c.reportsAny(run.Outcome) {
		r.Later = append(r.Later, run)
	}
}

func (r *seedResult) addLedger(other judgedRun) {
	for _, e := range judge.Entries(other.Outcome) {
		if other.untested() != nil {
			e = judge.WithoutVerdict(e, other.Outcome.Seed)
		}
		r.Ledger = append(r.Ledger, e)
	}
	r.Doubts = append(r.Doubts, doubtsOf(other.Outcome)...)
}

func (r *seedResult) addFindings(other *outcome.Outcome) {
	for _, f := range other.Findings() {
		if !slices.Contains(r.Others, sightOf(f)) {
			r.Others = append(r.Others, sightOf(f))
		}
	}
}

// addTotals adds what a further run has tested, and its warnings.
func addTotals(out, further *outcome.Outcome) {
	fired := slices.DeleteFunc(slices.Clone(further.Faults), func(f outcome.FaultCount) bool { return f.Fired == 0 || f.Pattern == "" })
	out.Faults = slices.Concat(out.Faults, fired)
	out.Aimed = caveats.Sum(caveats.Sum(nil, out.Aimed), further.Aimed)
	out.Orders = races.Sum(races.Sum(nil, out.Orders), further.Orders)
	out.ThreadPoints = maps.Clone(out.ThreadPoints).Add(further.ThreadPoints)
	out.Writes = lostreply.Sum(out.Writes, further.Writes)
	if n := further.Recipes; len(fired) > 0 && completesRecipe(out.Recipes, n) { // a run without faults cannot make up for one with them
		out.Recipes = declared.Sum(out.Recipes, n)
	} else if n != nil {
		out.Recipes = declared.Sum(out.Recipes, &recorded.Recipes{Properties: n.Properties, Excused: n.Excused})
	}
	for _, r := range further.Declared { // an assertion may hold only after a long outage
		out.Declared = out.Declared.Add(outcome.Declared{{Role: r.Role, Server: r.Server, Assertions: r.Assertions}})
	}
	for _, c := range further.Checks {
		if c.Name == habits.CheckerName && c.Verdict == outcome.Pass { // no first run has it
			out.Checks = append(out.Checks, c)
		}
	}
	addPremises(out, further.Checks)
	out.Warn(further.Warnings...)
}

// addPremises adds to a seed's checks the competition and the reconnects that only a further run has had, such as a deploy.
// Without them a pass would say that those never happened. It copies what it changes, because the first run shares it.
func addPremises(out *outcome.Outcome, further []outcome.Check) {
	out.Checks = slices.Clone(out.Checks)
	for _, c := range further {
		i := slices.IndexFunc(out.Checks, func(own outcome.Check) bool { return own.Name == c.Name })
		for _, premise := range []string{declared.Contended, declared.Reconnected} {
			if i >= 0 && c.Threats[premise] > 0 && out.Checks[i].Threats[premise] == 0 {
				threats := map[string]int{}
				maps.Copy(threats, out.Checks[i].Threats)
				threats[premise] = c.Threats[premise]
				out.Checks[i].Threats = threats
			}
		}
	}
}

// completesRecipe reports whether a further run has completed a recipe that the seed has only begun so far. It must have
// completed all of its own, or counting it could make a hunt vacuous.
func completesRecipe(seed, further *recorded.Recipes) bool {
	return len(declared.Incomplete(further)) == 0 && len(declared.Incomplete(declared.Sum(seed, further))) < len(declared.Incomplete(seed))
}

// untested returns a warning if a further run has no verdict. That does not take away the verdict of the seed's other runs.
func (run judgedRun) untested() *history.Warning {
	o := run.Outcome
	hung := slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool { return f.Rule == "worker-hung" })
	what := "a further run, which zoobreak explain " + cmp.Or(run.Pattern, "calm") + " describes,"
	w := &history.Warning{Kind: warnings.PartlyTested, Subject: run.Pattern, Remedy: "the seed's other runs count, but what that run looks for was not tested"}
	switch {
	case hung && run.Plan != nil && time.Duration(run.Plan.Duration) > time.Minute: // a worker's patience is sized for runs of seconds
		w.Subject, w.Remedy = "long outage", "let the program wait between its retries"
		w.Message = "a run with an outage of minutes took too much real time, so the recovery from such an outage was not tested"
	case o.Setup != nil:
		w.Message = what + " has no verdict: " + o.Setup.What()
	case o.Verdict == outcome.Unknown:
		w.Message = what + " has no verdict: " + o.Reason
	default:
		return nil
	}
	return w
}
