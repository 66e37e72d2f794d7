package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/trap"
)

// commandAlwaysFails is the kind of warning about a client whose script survives a command that can never work.
const commandAlwaysFails history.WarningKind = "command-always-fails"

// warnOfFailingCommands names each command of a client that uses the network, and has never succeeded in any client.
// Its failures must begin before the first fault, because faults alone can cause any number of them.
func (d *Deployment) warnOfFailingCommands() {
	if d.sim.Kernel.Stopped() || d.claims.run.Kind != "" { // a ready workload has its own check that calls succeed
		return
	}
	const enoughFailures = 5
	firstFault := clock.Never
	if faults := d.log.FaultSpans(); len(faults) > 0 {
		firstFault = faults[0].On.At
	}
	var all []trap.ClientCommand
	for _, g := range d.clients {
		all = append(all, g.ClientCommands()...)
	}
	for _, c := range all {
		worked := func(other trap.ClientCommand) bool { return other.Same(c) && other.Succeeded > 0 }
		if c.Failed < enoughFailures || c.FirstEndedAt >= firstFault || slices.ContainsFunc(all, worked) {
			continue
		}
		d.world.Warn(history.Warning{
			Kind: commandAlwaysFails, Subject: fmt.Sprintf("%.200q", c.Name()),
			Message: fmt.Sprintf("a client's command %.200q never succeeds, so what depends on it is not tested; before any fault, it ended with %s", c.Line, c.FirstExit),
			Remedy:  "check its arguments and its host; zoobreak run --no-faults shows its output",
		})
	}
}
