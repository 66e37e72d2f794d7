package deployment

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// dumpArchives ends a training run. Without its archive a role is only slower.
func (d *Deployment) dumpArchives() {
	a := d.options.Archives
	if a.lists == nil {
		return
	}
	for _, role := range sorting.Keys(a.ofHosts) {
		lists := map[string][]byte{}
		for _, list := range a.lists[role] {
			lists[list.name] = list.content
		}
		if a.ofHosts[role].Dump(lists, d.runApart) != nil {
			delete(a.ofHosts, role)
		}
	}
	run := func(p *program.Program, result string) []byte {
		content, _ := d.runApart(p, result) // an empty archive says that the JVM has failed
		return content
	}
	for _, role := range sorting.Keys(a.former) {
		if archive := a.former[role]; archive.IsSimulated() && !archive.Exists() && archive.Dump(a.contents(role), run) != nil {
			delete(a.former, role)
		}
	}
	for _, role := range sorting.Keys(a.ofImages) {
		if archive := a.ofImages[role]; !archive.Exists() && archive.Dump(a.contents(role), run) != nil {
			delete(a.ofImages, role)
		}
	}
}

// Dumper returns one for a single archive that needs no training run. The world must be empty. No setting of the test limits
// its time, because other tests share the result.
func Dumper(w World, s *resolved.Scenario, p *resolved.Plan) program.Dumper {
	return func(dump *program.Program, result string) ([]byte, error) {
		return newEmpty(w, s, p).runAlone(dump, result, 10*time.Minute)
	}
}

// runApart implements program.Dumper, with an empty world like this one.
func (d *Deployment) runApart(p *program.Program, result string) ([]byte, error) {
	return newEmpty(d.world.Empty(), d.scenario, d.plan).runAlone(p, result, d.policy().Start)
}

func (d *Deployment) runAlone(p *program.Program, result string, limit time.Duration) ([]byte, error) {
	const quotedLines = 3
	g := d.addOperator(d.addHost(setupHost), "setup")
	defer g.Close()
	step := g.RunStep(p)
	for left := limit; left > 0 && step.Exit == nil; left -= time.Second {
		if err := d.world.Pass(time.Second); err != nil {
			return nil, cmp.Or(d.Err(), err)
		}
	}
	if step.Exit == nil {
		return nil, errors.New("java -Xshare:dump did not end")
	}
	if !step.Succeeded() {
		return nil, fmt.Errorf("java -Xshare:dump failed with %q", strings.Join(step.Output[max(0, len(step.Output)-quotedLines):], " "))
	}
	return g.TempFile(result), nil
}
