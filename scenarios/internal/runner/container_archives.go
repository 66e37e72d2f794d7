package runner

import (
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
)

// dumpArchives ends a training run. Without its archive a role is only slower.
func (w *world) dumpArchives() {
	a := w.archives
	for _, role := range slices.Sorted(maps.Keys(a.byRole)) {
		archive := a.byRole[role]
		if a.lists != nil && archive.IsSimulated() && !archive.Exists() && archive.Dump(a.lists[role], w.runApart) != nil {
			delete(a.byRole, role)
		}
	}
	for _, role := range slices.Sorted(maps.Keys(a.ofImages)) {
		if archive := a.ofImages[role]; a.lists != nil && !archive.Exists() && archive.Dump(a.lists[role], w.runApart) != nil {
			delete(a.ofImages, role)
		}
	}
}

// runApart runs a program in an empty world like this one, and returns a temporary file that it has written, or nil if it fails.
func (w *world) runApart(p *program.Program, result string) []byte {
	apart := &world{World: sim.New(w.plan.Sim), scenario: w.scenario, plan: w.plan}
	g := (&commandRuntime{w: apart}).addOperator(apart.guestSpec(runchecks.ProbeClient, apart.AddMachine(setupHost)), "setup")
	defer g.Close()
	step := g.RunStep(p)
	for left := w.policy().Start; left > 0 && step.Exit == nil; left -= time.Second {
		if apart.pass(time.Second) != nil {
			return nil
		}
	}
	if !step.Succeeded() {
		return nil
	}
	return g.TempFile(result)
}
