package runner

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/host/container"
	"github.com/zoobreak/zoobreak/internal/host/trap/lines"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/internal/host/view"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// Role is a scenarios.Role with its kind.
type Role struct {
	Name  string
	Count int
	Kind  *Kind // nil: its processes are built in

	Run     func(*guest.Process)
	RunOps  func(*guest.Process, []workloads.Op)
	Probe   func(*guest.Process) error
	Command *Command

	Disk, SyncCommitsName bool
}

// Process is one process of a role.
type Process struct {
	Role
	Instance int // from 1
}

// Command is a scenarios.Command, with the ending that a plan gives it.
type Command struct {
	Args, Env []string
	Dir       string
	Files     map[string]string
	Patterns  []Pattern
	Finish    bool

	Containers container.Group
}

// Pattern is a scenarios.Pattern.
type Pattern struct{ Match, Declare string }

// place is where a process is in its world.
type place struct {
	instance int
	host     string
	servers  []string // the addresses of the service
}

// Program returns what the first process of the role runs, outside any world.
func (r Role) Program() (*program.Program, error) { return r.program(place{instance: 1}, "", nil) }

// program returns what a process of the role runs, in the time zone and the view of a run.
func (r Role) program(at place, timeZone string, v *view.View) (*program.Program, error) {
	c := r.Command
	t := program.Template{Args: c.Args, Env: c.Env, Dir: c.Dir, Files: c.Files, TimeZone: timeZone, Container: c.Containers.Of(at.instance)}
	t.View = v
	for i, p := range c.Patterns {
		compiled, err := lines.NewPattern(p.Match, p.Declare)
		if err != nil {
			return nil, fmt.Errorf("pattern %d: %w", i+1, err)
		}
		t.Patterns = append(t.Patterns, compiled)
	}
	variables := map[string]string{"ZOOBREAK_ROLE": r.Name, "ZOOBREAK_INSTANCE": strconv.Itoa(at.instance), "ZOOBREAK_HOST": at.host}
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

// hostName returns the name of a process's host, which its resolver knows.
func hostName(role string, instance int) string {
	return cmp.Or(role, "client") + strconv.Itoa(instance)
}
