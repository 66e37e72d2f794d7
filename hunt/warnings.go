package hunt

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
)

// maxWarnings bounds the warnings of one kind about the runs of one scenario. A program may word each error differently.
const maxWarnings = 20

func warningsOf(x Run, accept []string) []history.Warning {
	return slices.Concat(x.Warnings, hiddenBugs(x, accept), acceptedAborts(x, accept))
}

// addWarnings counts the warnings of a run, except those that are accepted.
func (s *Summary) addWarnings(x Run, accept []string) {
	for _, w := range warningsOf(x, accept) {
		if slices.ContainsFunc(accept, func(p string) bool { return warnings.Accepts(p, w) }) {
			continue
		}
		ofKind := 0
		i := slices.IndexFunc(s.Warnings, func(old reports.Warning) bool {
			if old.Scenario != x.Scenario || old.Runs == 0 || old.Kind != w.Kind {
				return false
			}
			ofKind++
			return old.Same(w)
		})
		switch {
		case i >= 0:
			s.Warnings[i].Runs++
		case ofKind < maxWarnings:
			s.Warnings = append(s.Warnings, reports.Warning{Warning: w, Scenario: x.Scenario, Runs: 1, Seed: x.Seed.String()})
		}
	}
}

// warn adds a warning about the hunt of a scenario as a whole, unless it is accepted. These come before the warnings of runs.
func (s *Summary) warn(scenario string, w history.Warning) {
	if w.Kind == history.CannotShowLoss && !slices.Contains(s.blind, scenario) { // accepting it does not make the test any stronger
		s.blind = append(s.blind, scenario)
	}
	accepted := false
	for _, pattern := range s.acceptedIn(scenario) {
		if warnings.Accepts(pattern, w) {
			s.Accepted[pattern], accepted = max(s.Accepted[pattern], 1), true
		}
	}
	if accepted {
		s.silenced = append(s.silenced, reports.Warning{Warning: w, Scenario: scenario})
		return
	}
	ofHunt := joinWarnings(s.warningsOfHunt(), []reports.Warning{{Warning: w, Scenario: scenario}})
	s.Warnings = append(ofHunt, slices.DeleteFunc(slices.Clone(s.Warnings), isOfHunt)...)
}

// strictOnes names the scenarios that also fail on the notes about the program.
func (c *Config) strictOnes() (names []string) {
	for _, s := range c.Scenarios {
		if s.Settings.Strict {
			names = append(names, s.Name)
		}
	}
	return names
}

// failingWarnings returns the kinds of those that fail a scenario. The warnings of single runs have become findings, so these arose later.
func (s *Summary) failingWarnings(scenario string) (kinds []history.WarningKind) {
	for _, w := range s.Warnings {
		if w.Scenario == scenario && warnings.Fails(w.Warning, slices.Contains(s.strict, scenario)) {
			kinds = append(kinds, w.Kind)
		}
	}
	return kinds
}

// markRare makes notes of the warnings that would leave a scenario without a verdict, if only a few of its runs have them.
func (s *Summary) markRare() {
	for i, w := range s.Warnings {
		if warnings.ResultOf(w.Kind) == warnings.NoVerdict && !isOfHunt(w) && !judge.CannotStartTwice(w.Warning) { // one run has that for all
			s.Warnings[i].Rare = !verdict.TooMany(w.Runs, s.tallyOf(w.Scenario).counts.Runs)
		}
	}
}

// blindSpots returns the warnings that leave a scenario without a verdict.
func (s *Summary) blindSpots(scenario string) (all []history.Warning) {
	for _, w := range s.Warnings {
		if w.Scenario == scenario && w.Result() == warnings.NoVerdict {
			all = append(all, w.Warning)
		}
	}
	return all
}

// warnOfLonelyLocks is for a test that does not state its number of clients, and so may not know that they never compete.
func (h *hunt) warnOfLonelyLocks() {
	for _, t := range h.summary.scenarios {
		if n := t.counts.Recipes; h.ClientsUnstated && n != nil && n.Acquisitions > 0 && n.Unrivaled == n.Acquisitions {
			h.summary.warn(t.name, history.Warning{
				Kind: warnings.LockUnshared, Message: "no two clients asked for the same lock in any run, so mutual exclusion was not tested",
				Remedy: "set clients to 2 or more, and give the lock the same name in each; if they need not compete, state their number all the same",
			})
		}
	}
}

func isOfHunt(w reports.Warning) bool { return w.Runs == 0 }

// warningsOfHunt returns the warnings that no run's record has.
func (s *Summary) warningsOfHunt() (all []reports.Warning) {
	for _, w := range s.Warnings {
		if isOfHunt(w) {
			all = append(all, w)
		}
	}
	return all
}

// joinWarnings returns the union of warnings about whole hunts. It does not depend on their order.
func joinWarnings(a, b []reports.Warning) []reports.Warning {
	all := slices.Concat(a, b)
	sorting.Func(all, func(a, b reports.Warning) int {
		return cmp.Or(cmp.Compare(a.Scenario, b.Scenario), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Subject, b.Subject), bytes.Compare(encode(a), encode(b)))
	})
	return slices.CompactFunc(all, func(a, b reports.Warning) bool { return a.Scenario == b.Scenario && a.Same(b.Warning) })
}

// mistakeNotes are the warnings of a finding's run which say that the test itself may be the cause.
func mistakeNotes(o *outcome.Outcome) (notes []string) {
	if o == nil {
		return nil
	}
	for _, w := range o.Warnings {
		switch w.Kind {
		case history.ErrorMayBeHidden, warnings.InputSuspect, warnings.CallsMisfit, warnings.ServersUnreached:
			notes = append(notes, "Check the test: "+w.Message+". Remedy: "+w.Remedy+".")
		}
	}
	return notes
}
