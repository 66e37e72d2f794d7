package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Unproven is what a pass must not list as checked, because a violation of it was accepted or only warned of.
type Unproven struct {
	Checkers   []string
	Properties []string // the signatures of their violations
}

func (s *Summary) noteUnproven(x Run) {
	for _, f := range x.Seen {
		s.withdraw(f.Checker)
		s.withdrawProperty(f.Rule, f.Signature)
	}
	for _, e := range x.Ledger {
		if e.Ruling != recorded.Harmless {
			s.withdraw(e.Checker)
		}
	}
	for _, w := range x.Warnings {
		s.withdrawProperty(w.Rule, w.Subject)
	}
}

// AddPlan takes in the run of a saved plan, which is no part of the hunt.
func (s *Summary) AddPlan(o *outcome.Outcome) {
	x := Run{Warnings: o.Warnings, Ledger: o.Ledger}
	for _, f := range o.Findings() {
		x.Seen = append(x.Seen, Sight{Checker: f.Checker, Rule: f.Rule, Signature: f.Signature})
	}
	s.noteUnproven(x)
	s.disclaimUnproven()
	for _, e := range o.Ledger {
		if e.Ruling == recorded.Harmless || e.Ruling == recorded.Undecided {
			s.Ledger.Excuses = recorded.AddExcused(s.Ledger.Excuses, judge.Excuses(e)...)
		}
	}
}

func (s *Summary) withdrawProperty(rule, signature string) {
	if u := &s.Unproven; recorded.IsPropertyRule(rule) && !slices.Contains(u.Properties, signature) {
		u.Properties = append(u.Properties, signature)
	}
}

func (s *Summary) withdraw(names ...string) {
	u := &s.Unproven
	for _, name := range names {
		if i, found := slices.BinarySearch(u.Checkers, name); !found {
			u.Checkers = slices.Insert(u.Checkers, i, name)
		}
	}
}

func (s *Summary) disclaimUnproven() {
	if s.Scope != nil {
		s.Scope.Withdraw(s.Unproven.Checkers)
	}
}
