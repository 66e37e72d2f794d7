package deployment

import (
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/host/trap/program"
)

// dumpArchives ends a training run. Without its archive a role is only slower.
func (d *Deployment) dumpArchives() {
	a := d.options.Archives
	for _, role := range slices.Sorted(maps.Keys(a.byRole)) {
		archive := a.byRole[role]
		if a.lists != nil && archive.IsSimulated() && !archive.Exists() && archive.Dump(a.lists[role], d.runApart) != nil {
			delete(a.byRole, role)
		}
	}
	for _, role := range slices.Sorted(maps.Keys(a.ofImages)) {
		if archive := a.ofImages[role]; a.lists != nil && !archive.Exists() && archive.Dump(a.lists[role], d.runApart) != nil {
			delete(a.ofImages, role)
		}
	}
}

// runApart runs a program in an empty world like this one, and returns a temporary file that it has written, or nil if it fails.
func (d *Deployment) runApart(p *program.Program, result string) []byte {
	apart := newEmpty(d.world.Empty(), d.scenario, d.plan)
	g := apart.addOperator(apart.addHost(setupHost), "setup")
	defer g.Close()
	step := g.RunStep(p)
	for left := d.policy().Start; left > 0 && step.Exit == nil; left -= time.Second {
		if apart.world.Pass(time.Second) != nil {
			return nil
		}
	}
	if !step.Succeeded() {
		return nil
	}
	return g.TempFile(result)
}
