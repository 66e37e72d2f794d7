package campaign

import (
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// Pauses makes the guests of a scenario stand still now and then, as a garbage collection, a
// busy machine or one that is moved makes a program; most often when it has just got a lock. Only
// tier B can run what is drawn then.
func Pauses(s *scenarios.Scenario) { s.AddStory(patterns.Pauses(s.Faults)) }
