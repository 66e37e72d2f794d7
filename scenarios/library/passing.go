package library

import (
	"slices"

	"github.com/zoobreak/zoobreak/examples/register"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

// Passing returns the scenarios to hunt after a change of the servers, the client or a recipe: those in which any finding is
// a bug. It leaves out folded scenarios, those without faults, and those with guests, whose library has known defects.
func Passing() []*scenarios.Scenario {
	example := register.Scenario().Name
	return slices.DeleteFunc(slices.Concat(Main(), catalogue.Recipes()), func(s *scenarios.Scenario) bool {
		faultFree := s.Faults.Max == 0 && s.Story == nil
		return s.FoldedInto != "" || s.Guest != nil || faultFree || s.Name == example
	})
}
