package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// properties returns those of a Go test, and those in other languages.
func (s *Scenario) properties() properties.Set {
	set := properties.Set{OfTree: slices.Concat(s.Properties, s.externalProperties())}
	if len(set.OfTree) > 0 {
		set.Processes = s.processesByNumber()
	}
	if s.Initial != nil {
		set.Initial = s.Initial.Znodes
	}
	return set
}

// PromisesProgress reports whether the user's properties must come true in the plan. Nobody knows which processes one needs, so
// it needs all: otherwise shrinking would remove the workers, and keep a plan that fails with any program.
func (p *Plan) PromisesProgress() bool { return !p.Beyond && len(p.Lasting) == 0 && len(p.Idle) == 0 }

// awaitedProperties returns nil if the plan promises no progress.
func (b *binding) awaitedProperties() *properties.Set {
	if !b.plan.PromisesProgress() {
		return nil
	}
	set := b.properties()
	return &set
}

// properties are those of the scenario, which also know the instances that the plan's deploys add.
func (b *binding) properties() properties.Set {
	set := b.scenario.properties()
	if set.Processes == nil {
		return set
	}
	for _, next := range b.successors() {
		set.Processes[next.Number] = properties.Process{Role: next.Role, Instance: next.Instance}
	}
	return set
}

func (b *binding) propertyCheckers() []checkers.Checker {
	if set := b.properties(); b.scenario.HasGuests() || len(set.OfTree) > 0 {
		return set.Checkers()
	}
	return nil
}

// countProperties keeps the figures of a check, which is itself left out if its properties have tested nothing.
// What a property has judged counts as checked operations, since a test may have no others.
func countProperties(out *outcome.Outcome, c outcome.Check) {
	if len(c.Properties) > 0 {
		out.Recipes = declared.Sum(out.Recipes, &recorded.Recipes{Properties: &c.Properties})
		out.Ops += c.Examined
	}
}

// HasConditions reports whether a Go test has a function of the tree that must hold eventually.
func (s *Scenario) HasConditions() bool {
	return slices.ContainsFunc(s.Properties, func(p properties.Property) bool { return p.Kind == recorded.Eventually })
}
