package hunt

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// observation is the result of a run that only observes the programs, for all seeds of a root.
type observation struct {
	patterns.Observation
	run     planner.Run
	outcome *outcome.Outcome
	form    string // trial.SecondForm, or empty
}

// sharedRun is what has gone wrong in such a run. Each seed that needs it has a copy, since a hunt may have only that seed.
type sharedRun struct {
	Name     string            `json:"name"` // a summary counts each name once
	Ledger   []recorded.Entry  `json:"ledger"`
	Seen     []Sight           `json:"seen,omitempty"`
	Warnings []history.Warning `json:"warnings,omitempty"`
	// Attempts are counted with the ledger, or a pass would excuse more failed calls than it saw.
	Attempts []recorded.Property `json:"attempts,omitempty"`
}

// repeat is set in a seed that has judged the failure of an observing run. All seeds of a root have that same run, so a
// summary counts it with the first of them, and takes each later one without it.
type repeat[T any] struct {
	Name    string `json:"name"`
	Without T      `json:"without"`
}

// repeatIn returns nil unless the failure of a repeated observing run stands for a seed. Those runs come after all of its own.
// The name includes their findings, because in tier A the repetition of a later seed may show others.
func (c *Config) repeatIn(runs []judgedRun, whole seedResult, observed []observation) *repeat[seedResult] {
	i := slices.IndexFunc(runs, func(run judgedRun) bool { return run.repeats != "" })
	if i < 1 || whole.repeats == "" {
		return nil
	}
	r := &repeat[seedResult]{Name: "repeat of " + whole.Outcome.Scenario, Without: c.merge(runs[:i])}
	for _, run := range runs[i:] {
		r.Name += run.repeats
		for _, f := range run.Outcome.Findings() {
			r.Name += fmt.Sprint(keyOf(f))
		}
	}
	r.Without.Shared = whole.Shared
	for _, o := range observed {
		r.Without.addWrites(o)
	}
	return r
}

// addObserved adds an observing run to the result of a seed. The seed has repeated one with a finding to report, unless it had
// failed by then. If it has not failed even so, a warning quotes that finding.
func (c *Config) addObserved(r *seedResult, o observation) {
	out := o.outcome
	shared := sharedRun{Name: fmt.Sprint(out.Scenario, o.run) + o.form, Ledger: judge.Entries(out), Warnings: doubtsOf(out)}
	if len(shared.Ledger) == 0 && !o.CannotStartTwice {
		return
	}
	shared.Ledger = slices.Clone(shared.Ledger)
	for i := range shared.Ledger {
		if excuse := &shared.Ledger[i].Excuse; excuse.Seed != "" { // the first seed of its block may be outside the hunt
			excuse.Seed = r.Outcome.Seed
		}
	}
	if out.Recipes != nil {
		isOther := func(p recorded.Property) bool { return p.Kind != recorded.Attempt }
		shared.Attempts = slices.DeleteFunc(slices.Clone(recorded.Items(out.Recipes.Properties)), isOther)
	}
	for _, f := range out.Findings() {
		shared.Seen = append(shared.Seen, sightOf(f))
		if c.reports(out.Scenario, f) && !c.reportsAny(r.Outcome) {
			r.Outcome.Warn(history.Warning{
				Kind: warnings.FindingUnrepeated, Rule: f.Rule, Subject: f.Signature,
				Message: "a run that only observed the programs broke " + f.Rule + ", and the same plan did not when it was judged: " + f.Message,
				Remedy:  "the failure depends on timing, or on state that outlives a run; look for such state, and run more seeds",
			})
		}
	}
	r.Shared = append(r.Shared, shared)
}

func (c *Config) reportsAny(out *outcome.Outcome) bool {
	return slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return c.reports(out.Scenario, f) })
}

func doubtsOf(out *outcome.Outcome) []history.Warning {
	isOther := func(w history.Warning) bool { return !warnings.IsOfProgram(w) && !judge.CannotStartTwice(w) }
	return slices.DeleteFunc(slices.Clone(out.Warnings), isOther)
}

// addShared counts the observing runs of a seed that no earlier seed has had.
func (s *Summary) addShared(x Run, accept []string) {
	for _, shared := range x.Shared {
		if s.shared[shared.Name] {
			continue
		}
		s.shared[shared.Name] = true
		if len(shared.Attempts) > 0 {
			s.Recipes = declared.Sum(s.Recipes, &recorded.Recipes{Properties: &shared.Attempts})
		}
		run := Run{Scenario: x.Scenario, Seed: x.Seed, Ledger: shared.Ledger, Seen: shared.Seen, Warnings: shared.Warnings}
		s.balance(run, accept)
		s.noteUnproven(run)
		// Warnings and acceptances count seeds, and this one has been counted for its own.
		run.Seen = slices.DeleteFunc(slices.Clone(run.Seen), func(f Sight) bool { return slices.Contains(x.Seen, f) })
		run.Warnings = slices.DeleteFunc(slices.Clone(run.Warnings), func(w history.Warning) bool { return slices.ContainsFunc(x.Warnings, w.Same) })
		s.addWarnings(run, accept)
		s.countAccepted(run, accept)
	}
}
