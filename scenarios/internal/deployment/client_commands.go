package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// enoughFailures is how often something must fail before it gets that warning.
const enoughFailures = 5

// warnOfFailingCommands names each command of a client that uses the network, and has never succeeded in any client.
// Its failures must begin before the first fault, because faults alone can cause any number of them.
func (d *Deployment) warnOfFailingCommands() {
	if d.sim.Kernel.Stopped() || d.claims.run.Kind != "" { // a ready workload has its own check that calls succeed
		return
	}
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
			Kind: warnings.CommandAlwaysFails, Subject: fmt.Sprintf("%.200q", c.Name()),
			Message: fmt.Sprintf("a client's command %.200q never succeeds, so what depends on it is not tested; before any fault, it ended with %s", c.Line, c.FirstExit),
			Remedy:  "check its arguments and its host; zoobreak run --no-faults shows its output",
		})
	}
}

// failingSwaps returns that warning for the CompareAndSet of a workload in Go. One that never works keeps every register
// linearizable. The run is not undecided, as it is with a scenario file, because that could fail the test of a correct store.
func failingSwaps(log *history.Log) []history.Warning {
	var failed []*history.Op
	swap := workload.Call{Name: workload.CompareAndSet}.Op().Kind
	for i := range log.Ops {
		switch op := &log.Ops[i]; {
		case op.Kind != swap || op.Status == history.Pending:
		case op.Status == history.OK:
			return nil
		default:
			failed = append(failed, op)
		}
	}
	if len(failed) < enoughFailures {
		return nil
	}
	if faults := log.FaultSpans(); len(faults) > 0 && failed[0].ReturnAt >= faults[0].On.At {
		return nil
	}
	return []history.Warning{{
		Kind: warnings.CommandAlwaysFails, Subject: "CompareAndSet",
		Message: "the workload's CompareAndSet never succeeds, not even before any fault, so it is not tested",
		Remedy:  "check that it writes the value and returns true if the key holds the old value",
	}}
}
