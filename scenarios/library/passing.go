package library

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/register"
)

// Passing returns the scenarios to hunt after a change of the servers, the client or a recipe: those in which any finding is
// a bug. It leaves out folded scenarios, those without faults, and those with guests, whose library has known defects.
func Passing() []*scenarios.Scenario {
	example := register.Scenario().Name
	return slices.DeleteFunc(weighted(append(Main(), catalogue.Recipes()...)), func(s *scenarios.Scenario) bool {
		faultFree := s.Faults.Max == 0 && s.Story == nil
		return s.FoldedInto != "" || s.HasGuests() || faultFree || s.Name == example
	})
}

// weighted gives most of a hunt's time to the general scenarios, which draw more and audit their servers: each gets some for
// its workloads, and for the scenarios that were folded into it.
func weighted(all []*scenarios.Scenario) []*scenarios.Scenario {
	folded := map[string]float64{}
	for _, s := range all {
		folded[s.FoldedInto]++
	}
	for _, s := range all {
		if s.Weight == 0 && len(s.Workloads) == 0 {
			s.Weight = 0.25
		} else if s.Weight == 0 {
			s.Weight = min(1+folded[s.Name], 5) * max(1, float64(len(s.Workloads))/3)
		}
	}
	return all
}
