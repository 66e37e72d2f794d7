package campaign

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/workload"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
)

// maxWarnings bounds the warnings of one kind about the runs of one scenario. A program may word each error differently.
const maxWarnings = 20

// addWarnings counts the warnings of a run, except those about a rule that is accepted.
func (s *Summary) addWarnings(x Run, accept []string) {
	for _, w := range slices.Concat(x.Warnings, hiddenBugs(x, accept), acceptedAborts(x, accept)) {
		if _, accepted := AcceptedAs(accept, w.Rule, w.Subject); accepted && w.Rule != "" {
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

// warn adds a warning about the hunt of a scenario as a whole. These come before the warnings of runs.
func (s *Summary) warn(scenario string, w history.Warning) {
	ofHunt := joinWarnings(s.warningsOfHunt(), []reports.Warning{{Warning: w, Scenario: scenario}})
	s.Warnings = append(ofHunt, slices.DeleteFunc(slices.Clone(s.Warnings), isOfHunt)...)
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
	slices.SortFunc(all, func(a, b reports.Warning) int {
		return cmp.Or(cmp.Compare(a.Scenario, b.Scenario), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Subject, b.Subject), bytes.Compare(encode(a), encode(b)))
	})
	return slices.CompactFunc(all, func(a, b reports.Warning) bool { return a.Scenario == b.Scenario && a.Same(b.Warning) })
}

// mistakeNotes are the warnings of a finding's run which say that the test itself, or a thread or worker that crashed, may be the cause.
func mistakeNotes(o *outcome.Outcome) (notes []string) {
	if o == nil {
		return nil
	}
	for _, w := range o.Warnings {
		switch w.Kind {
		case history.OptionalRuleBroken:
			if w.Rule == runchecks.BackgroundCrash {
				notes = append(notes, "In this run "+w.Message)
			}
		case history.NoDisk, history.ErrorMayBeHidden, history.FailureIgnored, workload.CallsSuspect, workload.CallsMisfit, runchecks.ServersUnreached, runchecks.LockUnshared:
			notes = append(notes, "Check the test: "+w.Message+". Remedy: "+w.Remedy+".")
		}
	}
	return notes
}
