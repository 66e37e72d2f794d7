package regression

import (
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Front has the defaults and rules in which one front end differs from the others.
type Front struct {
	Seeds  uint64 // by default; 0 for a front end that runs only saved plans
	Shrink int    // the most runs that shrinking takes by default

	extra         int              // the most runs after a finding that is not about effects, to find one that is
	neighbors     neighbors.Effort // for each saved plan
	finishesSweep bool             // with the default seeds, the strategy crashes goes on until its sweep is complete

	// ofFramework is set for a test that is either green or red. It reports one finding unless it keeps going, may expect
	// one, and is decided by verdict.GoTest. A command reports all that it finds, and has an exit code for "undecided".
	ofFramework bool
	// inGo is set if the hunt runs inside a user's test binary, under the timeout of go test.
	inGo bool
}

// The front ends.
var (
	HuntCommand  = Front{Seeds: defaults.HuntSeeds, Shrink: 400, finishesSweep: true}
	PlansCommand = Front{neighbors: neighbors.OfCommand}
	// Framework is hunt --plans, which JUnit and pytest run.
	Framework = Front{Seeds: defaults.TestSeeds, Shrink: 400, neighbors: neighbors.OfTest, ofFramework: true}

	GoTest      = Front{Seeds: 200, Shrink: 150, extra: 30, neighbors: neighbors.OfTest, finishesSweep: true, ofFramework: true, inGo: true}
	ShortGoTest = Front{Seeds: 20, Shrink: 150, extra: 30, neighbors: neighbors.OfShortTest, ofFramework: true, inGo: true}
)

// onlyPlans reports whether the front end classifies every saved plan, and never runs a seed.
func (f Front) onlyPlans() bool { return f.Seeds == 0 }
