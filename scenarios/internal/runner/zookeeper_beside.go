package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// What a world needs if ZooKeeper runs beside the user's servers.

// ensembleProbeHost is the machine of the built-in client that shows when that ensemble works again. The user's probe cannot:
// it may succeed much later, or without ZooKeeper.
const ensembleProbeHost = "10.0.2.5"

// observeEnsemble is called when the world has no machines yet.
func (w *world) observeEnsemble() {
	w.sim.ObserveEnsemble(w.scenario.Ensemble, w.plan.AimsAtZooKeeper)
}

func (w *world) probeEnsemble() {
	if w.scenario.Ensemble > 0 {
		mustStart(w.sim.AddProcess(ensembleProbeHost, w.bootProbe))
	}
}

// decodeZooKeeper records the traffic of a process with that ensemble.
func (w *world) decodeZooKeeper(spec *guest.Spec, role resolved.Role) {
	if w.scenario.Ensemble > 0 && role.UsesZooKeeper {
		spec.Decode = guest.DecodeZooKeeper
	}
}

// connectServer is connect for a server. Only faults that aim at ZooKeeper's clients count what it does as one.
func (w *world) connectServer(spec *guest.Spec, role resolved.Role) {
	if w.decodeZooKeeper(spec, role); role.UsesZooKeeper {
		w.compareWithStock(spec)
	}
	if role.UsesZooKeeper && w.plan.AimsAtZooKeeper {
		w.connect(spec)
	} else if role.UsesZooKeeper {
		w.observeUnaimed(spec)
	}
}

// serverDeclares reports whether a running server has made a declaration about ZooKeeper.
func (w *world) serverDeclares() bool {
	return slices.ContainsFunc(w.scenario.ServersUsingZooKeeper(), func(n int) bool { return deploymentWorld{w}.guestServer(n).Declares() })
}
