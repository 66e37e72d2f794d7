package runner

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// deploy is called when the world has no machines yet.
func (w *world) deploy() {
	o := deployment.Options{
		History: w.options.History, RealInputs: w.options.Look != nil, Print: w.options.Debugging.Print,
		Sites: w.options.Debugging.Sites, Tape: w.tape, Archives: w.options.Archives, FailedAlone: w.options.failedAlone,
		Launcher: w.options.RealTime, Writes: w.options.watchesWrites(w.plan), Forecasts: w.options.forecasts,
	}
	if observer, ok := w.service.Hooks.(serverObserver); ok {
		o.Attach = observer.Attach
	}
	w.deployment = deployment.New(deploymentWorld{w}, w.scenario, w.plan, o)
}

// deploymentWorld implements deployment.World.
type deploymentWorld struct{ w *world }

func (d deploymentWorld) Sim() *sim.World { return d.w.sim }

func (d deploymentWorld) Pass(span time.Duration) error { return d.w.pass(span) }

func (d deploymentWorld) PassWhile(limit time.Duration, holds func() bool) error {
	return d.w.passWhile(limit, holds)
}

func (d deploymentWorld) Warn(warning history.Warning) { d.w.warn(warning) }

func (d deploymentWorld) SpecOf(m *sim.Machine) guest.Spec {
	return d.w.guestSpec(runchecks.ProbeClient, m)
}

func (d deploymentWorld) StartServer(n int) {
	if d.w.scenario.Servers[n-1].Kind == nil {
		mustStart(d.w.sim.Servers()[n-1])
	} else {
		d.guestServer(n).begin()
	}
}

// StartClient is for a scenario file, all of whose clients are guests.
func (d deploymentWorld) StartClient(n int) { d.w.startGuestClient(d.w.guests[n-1]) }

func (d deploymentWorld) HoldAfterPowerLoss(server int, powered func()) {
	d.guestServer(server).machine.HoldAfterPowerLoss(powered)
}

func (d deploymentWorld) Empty() deployment.World {
	return deploymentWorld{emptyWorld(*d.w.scenario, d.w.plan)}
}

// EmptyWorld returns a world of the plan that has no machines.
func EmptyWorld(s *resolved.Scenario, p *resolved.Plan) deployment.World {
	return deploymentWorld{emptyWorld(*s, p)}
}

// guestServer is for a scenario file, in which the built-in servers come first.
func (d deploymentWorld) guestServer(n int) guestServer {
	return d.w.guestServers[n-1-len(d.w.sim.Servers())]
}
