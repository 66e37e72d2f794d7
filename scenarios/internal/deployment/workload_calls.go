package deployment

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/workloads/calls"
)

// newSender returns the client that makes built-in calls from a guest's host. It uses the guest's sockets, so that triggers,
// timelines and captures see its traffic as they see a program's.
func (d *Deployment) newSender(g *trap.Guest, c trap.Config, instance int) *calls.Client {
	if d.workload.senders == nil {
		d.workload.senders = &calls.Run{Set: d.workload.run.BuiltIn, Kernel: d.sim.Kernel, StoppedSince: d.serverStoppedSince}
		d.workload.senders.Lax, d.workload.senders.Strict = d.plan.Rules.LaxCallsAndCompose, d.plan.Rules.DoubtedStatusesFail
		d.workload.senders.CasErrorsAreRefusals = d.plan.Rules.CasErrorsAreRefusals
		d.warnOfMisfit()
	}
	host := calls.Host{Address: c.Machine.Host.Name(), Instance: instance, Sockets: g.Sockets, Names: c.Machine.Sockets.Names, CPU: c.CPU}
	return d.workload.senders.NewClient(host)
}

func (d *Deployment) serverStoppedSince(since clock.Instant) bool {
	for i := range slices.Backward(d.log.Facts) {
		if f := &d.log.Facts[i]; f.Kind == history.Stopped {
			return f.At >= since
		}
	}
	return false
}

// faultMayExplain implements driver.Run.FaultMayExplain.
func (d *Deployment) faultMayExplain(call, problem, remedy string) bool {
	if !d.hadFault() {
		return false
	}
	d.claims.nothingReadBack = true
	d.world.Warn(history.Warning{Kind: warnings.UnreadableReply, Subject: call, Message: "after a fault, the workload " + problem, Remedy: remedy})
	return true
}

// sendingClient is a client of the workload whose calls are built in. Faults reach its sender, as they would reach a driver.
type sendingClient struct {
	*drivenClient
	sender *calls.Client
}

func (c sendingClient) Kill() {
	c.sender.Killed()
	c.drivenClient.Kill()
}

func (c sendingClient) Pause() {
	c.sender.Pause()
	c.drivenClient.Pause()
}

func (c sendingClient) Resume() (late int) {
	if c.sender.Resume() {
		late++
	}
	return late + c.drivenClient.Resume()
}
