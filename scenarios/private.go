package scenarios

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/engine"
	"github.com/zoobreak/zoobreak/internal/histories/properties"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/settings"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios/internal/patterns"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type scenarioPrivate = private.Field[moduleMethods]

// moduleMethods has the parts of Scenario that our other packages need, and users do not.
type moduleMethods struct {
	// Properties are the functions of the tree that a Go test has added.
	Properties []properties.Property
	// Sources have those that are written in other languages.
	Sources []properties.Source

	// FormerName, if set, is a name that earlier releases gave to the scenario's file, and to other files too.
	FormerName string

	// Settings are those that Apply was last given.
	Settings settings.Resolved
	// Until is the latest start of a fault, if a scenario file has stated one.
	Until clock.Span
	// Expected, if set, selects the findings that the test expects.
	Expected func(outcome.Finding) bool
	// FirstPlan, if set, answers for Draw. A hunt gives a strategy the plans that its own seeds begin with.
	FirstPlan func(seed uint64) *Plan

	// GoFailures is set if the clients are real processes of a Go test. It returns the failed assertions and data races of a run.
	GoFailures func(*history.Log) *outcome.Finding

	added  patterns.Story // the Story as AddStory alone would have made it
	limits *limits        // of the searches; see Within
	moves  bool           // MoveServers was called
}

// HasGoProcesses reports whether the clients are real processes of a Go test.
func (m moduleMethods) HasGoProcesses() bool { return m.GoFailures != nil }

// Owns reports whether a plan that names a scenario may be one of s.
func (m moduleMethods) Owns(s *Scenario, scenario string) bool {
	return scenario == s.Name || scenario != "" && scenario == m.FormerName
}

// Restrict is Scenario.restrict.
func (moduleMethods) Restrict(s *Scenario, p *Plan) { s.restrict(p) }

func (m moduleMethods) isThorough() bool { return m.Settings.Has(settings.Thorough) }

// LacksThorough reports whether that switch would add runs to the scenario.
func (m moduleMethods) LacksThorough(s *Scenario) bool {
	return !m.isThorough() && s.unknownGuests && s.Production && s.Faults.Max > 0
}

// expects reports whether the test expects some violation of a rule. Name is that of a property, or empty.
func (m moduleMethods) expects(rule, name string) bool {
	if name == "" && verdict.Pattern(m.Settings.Expect).Rule() == rule { // the rest of its signature is not known yet
		return true
	}
	return m.Expected != nil && m.Expected(outcome.Finding{Rule: rule, Class: outcome.Bug, Signature: rule + ": " + name})
}

// RemoveFaults makes the scenario draw no faults. Unlike WithoutFaults it keeps the name, so that saved plans still belong to it.
func (moduleMethods) RemoveFaults(s *Scenario) {
	calm := s.WithoutFaults()
	calm.Name = s.Name
	calm.alsoFix(func(p *Plan) { p.Faults, p.Lasting = p.Faults[:0], nil }) // a file's actions, and an earlier Fix, may still add some
	*s = *calm
}

// TrainingPlan is trainingPlan, for the test in package spec that pins those of released engines.
func (moduleMethods) TrainingPlan(s *Scenario, version int) *Plan { return s.trainingPlan(version) }

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type planPrivate = private.Field[planOverrides]

// planOverrides is never stored.
type planOverrides struct {
	// Rules replaces those of the plan's engine, for the test that each rule is guarded by a pin.
	Rules *engine.Rules

	realTime bool // its clients are plain processes
}

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type optionsPrivate = private.Field[observer]

// observer asks a run for its observation.
type observer struct {
	Report func(patterns.Observation)
	// Fully adds what takes hooks of its own, which can change the run.
	Fully bool
	// Monitor adds what has gone wrong in this process, where no checker looks. It is called before the run is judged.
	Monitor func(*outcome.Outcome, *history.Log)
	// KeepRunning makes this a control run, in which no client is stopped before the others.
	KeepRunning bool
}
