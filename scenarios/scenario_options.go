package scenarios

import (
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// HasGoProcesses reports whether the clients are real processes of a Go test.
func (s *Scenario) HasGoProcesses() bool { return s.GoFailures != nil }

// Owns reports whether a plan that names a scenario may be one of s.
func Owns(s *Scenario, scenario string) bool {
	return scenario == s.Name || scenario != "" && scenario == s.FormerName
}

func (s *Scenario) isThorough() bool { return s.Settings.Has(settings.Thorough) }

// LacksThorough reports whether that switch would add runs to the scenario.
func LacksThorough(s *Scenario) bool {
	return !s.isThorough() && !s.addsByDefault(settings.Thorough) && s.unknownGuests && s.Production && s.Faults.Max > 0
}

// expects reports whether the test expects some violation of a rule. Name is that of a property, or empty.
func (s *Scenario) expects(rule, name string) bool {
	if name == "" && verdict.Pattern(s.Settings.Expect).Rule() == rule { // the rest of its signature is not known yet
		return true
	}
	return s.Expected != nil && s.Expected(outcome.Finding{Rule: rule, Class: outcome.Bug, Signature: rule + ": " + name})
}

// RemoveFaults makes the scenario draw no faults. Unlike WithoutFaults it keeps the name, so that saved plans still belong to it.
func RemoveFaults(s *Scenario) {
	calm := s.WithoutFaults()
	calm.Name = s.Name
	calm.alsoFix(func(p *Plan) { p.Faults, p.Lasting = p.Faults[:0], nil }) // a file's actions, and an earlier Fix, may still add some
	*s = *calm
}

// Observer asks a run for its observation.
type Observer struct {
	Report func(patterns.Observation)
	// Fully adds what takes hooks of its own, which can change the run.
	Fully bool
	// Monitor adds what has gone wrong in this process, where no checker looks. It is called before the run is judged.
	Monitor func(*outcome.Outcome, *history.Log)
}
