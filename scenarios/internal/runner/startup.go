package runner

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
)

// start brings the system up to the point at which the clients begin. If the plan's times count from readiness, nothing
// until then depends on its faults or operations.
func (w *world) start() error {
	w.watch(w.options)
	if !w.deployment.AwaitsReadiness() {
		w.arm()
	}
	if w.deployment.AwaitsReadiness() || w.scenario.Startup.HasSteps {
		return w.deployment.BringUp()
	}
	return w.advance(w.startServers, resolved.WarmUp)
}

// arm schedules the plan's faults. Their times count from now.
func (w *world) arm() {
	if w.options.CrashPoints {
		w.sim.TallyCrashPoints()
	}
	if w.countsTriggers() {
		w.sim.CountTriggers(w.options.Observing.ServersFrom)
	}
	w.sim.Arm(w.plan.Faults)
}

// begin starts the clients, and runs until the plan's duration is over.
func (w *world) begin() error {
	if err := w.branchBeforeClients(); err != nil {
		return err
	}
	if w.deployment.AwaitsReadiness() {
		w.log.Fact(history.Fact{Kind: history.Ready, At: w.now()})
		if w.plan.Rules.DurableSetup {
			w.deployment.WriteBack()
		}
		w.arm()
		w.firstLeader = w.sim.Leader()
	}
	end := w.sim.ArmedAt().Add(w.plan.Duration)
	if w.scenario.Startup.HasSteps { // faults may have been on meanwhile; the clients still get their time
		end = w.now().Add(w.plan.Duration)
	}
	if w.options.RealTime != nil {
		end = end.Add(RealGrace)
	}
	if err := w.writers.start(); err != nil {
		return err
	}
	return w.runClients(end)
}
