package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// SparesClients reports whether the clients are a user's programs on ZooKeeper, and no seed kills one. Kills come from the
// scenario's story, which leaves them out of some seeds.
func SparesClients(s *Scenario) bool {
	const samples = 20
	if !s.unknownGuests || s.Faults.Max == 0 || s.Servers == 0 || s.service().traits().Serves {
		return false
	}
	if s.addsByDefault(settings.Kills) {
		return false
	}
	kills := func(c fault.Clause) bool { return c.Pattern == "kills" }
	for seed := range uint64(samples) {
		if slices.ContainsFunc(s.storySystem(seed).Story, kills) {
			return false
		}
	}
	return true
}

// PatternDescriptions describes all patterns of faults, for the commands explain and list.
func PatternDescriptions() []patterns.Description { return patterns.Descriptions() }
