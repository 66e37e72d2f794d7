package scenarios

import (
	"github.com/zoobreak/zoobreak/internal/engine"
	"github.com/zoobreak/zoobreak/internal/histories/properties"
	"github.com/zoobreak/zoobreak/internal/lib/private"
)

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type scenarioPrivate = private.Field[moduleMethods]

// moduleMethods has the parts of Scenario that our other packages need, and users do not.
type moduleMethods struct {
	// Properties are the functions of the tree that a Go test has added.
	Properties []properties.Property
}

// Restrict is Scenario.restrict.
func (moduleMethods) Restrict(s *Scenario, p *Plan) { s.restrict(p) }

// TrainingPlan is trainingPlan, for the test in package spec that pins those of released engines.
func (moduleMethods) TrainingPlan(s *Scenario, version int) *Plan { return s.trainingPlan(version) }

//lint:ignore U1000 staticcheck does not see the uses through private.Of.
type planPrivate = private.Field[planOverrides]

// planOverrides is never stored.
type planOverrides struct {
	// Rules replaces those of the plan's engine, for the test that each rule is guarded by a pin.
	Rules *engine.Rules
}
