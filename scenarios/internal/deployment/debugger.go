package deployment

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// warnOfDebugger looks at the variables too, because launch scripts take the JVM's options from there.
func (d *Deployment) warnOfDebugger(p *program.Program) {
	loadsAgent := func(text string) bool {
		return strings.Contains(text, "-agentlib:jdwp") || strings.Contains(text, "-Xrunjdwp")
	}
	if slices.ContainsFunc(slices.Concat(p.Args, p.Env), loadsAgent) {
		d.world.Warn(history.Warning{
			Kind:    warnings.MachineLimit,
			Message: "no debugger can attach to a JVM with -agentlib:jdwp, because its port is on the simulated network; with suspend=y it never starts",
			Remedy: "remove the option, and see the stacks of all threads at any time with zoobreak replay DIR --at TIME, " +
				"or attach to a client of ZooKeeper with replay --real --debug",
		})
	}
}
