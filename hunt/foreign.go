package hunt

import (
	"fmt"
	"runtime"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// A plan of real processes is foreign on another architecture than that which saved it. Its programs make other calls there, at
// other times. A failure is still a failure, but no pass shows that its bug is fixed.

// isForeign takes a run of the plan on this machine.
func isForeign(p *scenarios.Plan, run *outcome.Outcome) bool {
	return run.Calls > 0 && engine.ArchitectureOf(p.Architecture) != runtime.GOARCH
}

func foreignOrigin(p *scenarios.Plan) string {
	return fmt.Sprintf("the plan was saved on %s and this is %s", engine.ArchitectureOf(p.Architecture), runtime.GOARCH)
}

// concludeForeign sets the state of a foreign plan of which nothing has failed.
func (g *regression) concludeForeign(c *checked) {
	c.State, c.Note = engine.Foreign, ""
	c.Says = fmt.Sprintf("it shows nothing on %s, and only a run on %s, where it was saved, can tell whether it is fixed",
		runtime.GOARCH, engine.ArchitectureOf(g.plan.Architecture))
	switch o := c.Exact; {
	case c.Evidence != nil:
		c.Says += "; " + c.Evidence.String()
	case o.Verdict == outcome.Unknown:
		c.Says += "; the run is undecided: " + whyUndecided(o)
	}
	if c.Exact.Verdict != outcome.Unknown { // callers of Replay see only the run
		judge.Withhold(c.Exact, "the plan is foreign: "+c.Says)
	}
}
