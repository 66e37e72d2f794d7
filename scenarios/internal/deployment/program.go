package deployment

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// place is where a process is in its world.
type place struct {
	instance int
	host     string
	servers  []string // the addresses of the service
}

// Program returns what the first process of the role runs, outside any world.
func Program(r resolved.Role) (*program.Program, error) {
	return programOf(r, place{instance: 1}, "", nil)
}

// programOf returns what a process of the role runs, in the time zone and the view of a run.
func programOf(r resolved.Role, at place, timeZone string, v *view.View) (*program.Program, error) {
	c := r.Command
	t := program.Template{Args: c.Args, Env: c.Env, Dir: c.Dir, Files: c.Files, TimeZone: timeZone, Container: c.Containers.Of(at.instance)}
	t.View, t.Verbatim = v, c.Verbatim
	for i, p := range c.Patterns {
		compiled, err := lines.NewPattern(p.Match, p.Declare)
		if err != nil {
			return nil, fmt.Errorf("pattern %d: %w", i+1, err)
		}
		t.Patterns = append(t.Patterns, compiled)
	}
	variables := map[string]string{"ZOOBREAK_ROLE": r.Name, "ZOOBREAK_INSTANCE": strconv.Itoa(cmp.Or(c.Instance, at.instance)), "ZOOBREAK_HOST": at.host}
	if t.Container != nil {
		variables["HOSTNAME"] = ownName(t.Container, r.Name, at.instance)
	}
	if r.Disk {
		variables["ZOOBREAK_DIR"] = program.DiskDir
	}
	if len(at.servers) > 0 {
		variables[connectStringVariable] = strings.Join(at.servers, ",")
	}
	p, err := t.For(variables)
	if err == nil && !r.Disk && p.NeedsDisk() {
		return nil, fmt.Errorf("it has files or its directory in %s, and no disk", program.DiskDir)
	}
	return p, err
}
