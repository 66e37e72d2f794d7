package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// A client that exits with 0 before Hunt has skipped its test, or has no subtest of that name. Package testing says which only
// under -v. That flag changes what tests do, so a client gets it only then, for one more start that ends the run.

// exited rules on an exit of the process.
func (g *goClient) exited(x supervisor.Exit) supervisor.Ruling {
	switch {
	case g.missedHunt:
		g.failWithoutHunt(x.Output)
	case g.ready || x.Code != 0 || x.Signal != 0 || g.d.plan.Rules.GoSetupUnchecked:
		return supervisor.Ruling{Class: supervisor.Crash}
	default:
		g.missedHunt = true
		k := g.d.sim.Kernel
		k.At(k.Now(), k.Register("verbose start of "+g.greeting.Name, g), 0, 0)
	}
	return supervisor.Ruling{Class: supervisor.Return}
}

// Fire implements kernel.Handler. It makes that start.
func (g *goClient) Fire(int32, uint64) {
	verbose := *g.program
	verbose.Args = slices.Insert(slices.Clone(verbose.Args), 1, "-test.v")
	g.guest.Run(&verbose)
}

func (g *goClient) failWithoutHunt(output []string) {
	cause := fmt.Sprintf("ends before the test %s calls Hunt", g.d.scenario.Name)
	if g.greeting.Life > 1 {
		cause += ", after a restart"
	}
	g.d.fail(&history.SetupError{
		Kind: goclient.MissedHunt, Process: g.greeting.Name, Cause: cause, Output: output,
		Notes: []string{"each start of a client executes the test again, with another host name, user, number of processors and paths; " +
			"neither a skip nor the name of a subtest may depend on those"},
	})
}
