package opinion

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

// Judge runs the cross-checks.
//
// Deprecated: set scenarios.Options.CrossCheck.
type Judge struct {
	// OneIn searches one in so many of the runs that pass. Those that fail are always searched.
	OneIn uint64
}

// Second is for scenarios.Options.
func (j Judge) Second(s *scenarios.Scenario, p *scenarios.Plan, log *history.Log, out *outcome.Outcome) {
	s.CheckersFor(p).CrossCheck(log, out, j.OneIn)
}

// ModelOf returns the model of a built-in recipe's scenario, or nil.
//
// Deprecated: use scenarios.Scenario.Model.
func ModelOf(scenario string) checkers.Checker {
	for _, s := range catalogue.Recipes() {
		if s.Name == scenario {
			return s.Model
		}
	}
	return nil
}

// Models returns the checkers that may have a linearization to draw for a finding.
//
// Deprecated: use scenarios.CheckerSet.ModelsOf.
func Models(s *scenarios.Scenario, p *scenarios.Plan, f outcome.Finding) []checkers.Checker {
	return s.CheckersFor(p).ModelsOf(f)
}
