package spec

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// startup is what a file says about how its programs come up.
type startup struct {
	Setup        words      `json:"setup,omitempty"`
	Ready        words      `json:"ready,omitempty"`
	ReadyTimeout clock.Span `json:"ready_timeout,omitempty"`
	ZooKeeper    ensemble   `json:"zookeeper,omitempty"`
}

// roleStartup is the same for a role.
type roleStartup struct {
	Init       words   `json:"init,omitempty"`
	Ready      words   `json:"ready,omitempty"`
	DependsOn  names   `json:"depends_on,omitempty"`
	Once       bool    `json:"once,omitempty"`
	Sequential bool    `json:"sequential,omitempty"`
	User       account `json:"user,omitempty"`
}

// account is the user as which a role starts. Without an image, only root differs from the default.
type account string

const root account = "root"

func (a *account) UnmarshalJSON(b []byte) error { return (*literal)(a).UnmarshalJSON(b) }

// aim is the roles that faults may hit.
type aim struct {
	Roles names `json:"roles,omitempty"`
	Spare names `json:"spare,omitempty"`
}

// names is a list of roles, or one.
type names []string

func (n *names) UnmarshalJSON(b []byte) error {
	var one string
	if b[0] == '"' && json.Unmarshal(b, &one) == nil {
		*n = names{one}
	} else if b[0] == '{' {
		return errors.New("it must be a list of roles, such as [db]; for Compose's service_healthy give that role a ready, " +
			"and for service_completed_successfully give it once: true")
	} else if json.Unmarshal(b, (*[]string)(n)) != nil {
		return errors.New("it must be a list of roles, such as [db]")
	}
	return nil
}

// setupComplete is the value of ready that waits for a process's own report.
const setupComplete = "setup_complete"

// maxReadyTimeout keeps a start that never ends from running for ever.
const maxReadyTimeout = time.Hour

func (f *File) hasRole(name string) bool {
	return slices.ContainsFunc(f.Roles, func(r role) bool { return r.Name == name })
}

// startupFlaw says what makes no sense about the start or the aim of faults, and at which path. Dir is that of the file.
func (f *File) startupFlaw(dir string) (path string, err error) {
	switch {
	case len(f.Roles) == 0 && (f.Setup != nil || f.Ready != nil || f.ReadyTimeout != 0 || f.ZooKeeper != 0 || f.Faults.Roles != nil || f.Faults.Spare != nil):
		return "roles", errors.New("setup, ready, ready_timeout, zookeeper, faults.roles and faults.spare need roles")
	case len(f.Roles) == 0:
		return "", nil
	case f.ZooKeeper != 0 && !f.hasServers():
		return "zookeeper", errors.New("a file without a server role has ZooKeeper anyway; servers says how many there are")
	case f.ZooKeeper != 0 && f.hasRole(deploy.ZooKeeper):
		return "zookeeper", errors.New("a role has that name too; rename it")
	case f.ReadyTimeout < 0 || span(f.ReadyTimeout) > maxReadyTimeout:
		return "ready_timeout", fmt.Errorf("it is %v; it must be at most %v", f.ReadyTimeout, maxReadyTimeout)
	case slices.Contains(f.With, settings.StartupCrashes) && len(f.Probe) == 0:
		return "with", errors.New(settings.StartupCrashes + " needs a probe, which shows whether the servers get over them")
	}
	if err := stepFlaw(f.tool(nil), f.Setup, dir); err != nil {
		return "setup", err
	}
	if err := stepFlaw(f.tool(nil), f.Ready.command(), dir); err != nil && !f.awaitsReport() {
		return "ready", err
	}
	if _, err := f.endpoint(f.Ready, ""); err != nil {
		return "ready", err
	}
	for i, r := range f.Roles {
		if field, err := f.roleStartupFlaw(r, dir); err != nil {
			return fmt.Sprintf("roles[%d].%s", i, field), err
		}
	}
	if _, stuck := f.deployment(dir).Stages(); len(stuck) > 0 {
		i := slices.IndexFunc(f.Roles, func(r role) bool { return r.Name == stuck[0].Name })
		return fmt.Sprintf("roles[%d].depends_on", i), fmt.Errorf("%s can never start: the dependencies form a cycle", stuck[0].Name)
	}
	return f.aimFlaw()
}

func (f *File) roleStartupFlaw(r role, dir string) (field string, err error) {
	if field, err := f.onceFlaw(r); err != nil {
		return field, err
	}
	if err := stepFlaw(r, r.Init, dir); err != nil {
		return "init", err
	}
	if err := stepFlaw(r, r.readyCommand(), dir); err != nil {
		return "ready", err
	}
	if _, err := f.endpoint(r.Ready, r.Name); err != nil {
		return "ready", err
	}
	elsewhere := r
	elsewhere.Files = nil
	if stepFlaw(elsewhere, r.readyCommand(), dir) != nil {
		return "ready", errors.New("it runs on a host of its own, which lacks the role's files; write the script itself here")
	}
	if r.Sequential && r.Ready == nil && r.containers == nil {
		return "sequential", errors.New("it needs the role's ready, which shows when the next process may start")
	}
	return "depends_on", f.unknownRole(r.DependsOn)
}

// stepFlaw says why a command cannot run with the environment of a role.
func stepFlaw(r role, command words, dir string) error {
	if command == nil {
		return nil
	}
	r.Name, r.Command, r.containers = cmp.Or(r.Name, "setup"), command, r.containers.ForCommands()
	if _, err := r.oversized(); err != nil {
		return err
	}
	err := r.convert(dir).Validate()
	return cmp.Or(adviceOnCommand(command, err), errors.Unwrap(err), err)
}

func (f *File) unknownRole(listed names) error {
	var known []string
	for _, r := range f.Roles {
		known = append(known, r.Name)
	}
	if !f.hasRole(deploy.ZooKeeper) && (f.ensembleSize() > 0 || !f.hasServers()) {
		known = append(known, deploy.ZooKeeper)
	}
	for _, name := range listed {
		if !slices.Contains(known, name) {
			return fmt.Errorf("%q is not among the roles: %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}

func (f *File) aimFlaw() (path string, err error) {
	switch a := f.Faults.aim; {
	case a.Roles != nil && a.Spare != nil:
		return "faults.spare", errors.New("faults.roles spares every role that it does not list; write one of the two")
	case f.unknownRole(a.Roles) != nil:
		return "faults.roles", f.unknownRole(a.Roles)
	case f.unknownRole(a.Spare) != nil:
		return "faults.spare", f.unknownRole(a.Spare)
	case !slices.ContainsFunc(f.deployment("").Roles, func(r deploy.Role) bool { return !r.Spared }):
		return "faults", errors.New("every role is spared; for a run without faults write max: 0")
	case f.missesClients():
		return "faults.kinds", errors.New("these crashes hit only servers; to crash clients write with: [kills], or else name the servers in faults.roles")
	}
	return "", nil
}

// missesClients reports whether faults.kinds lists a crash that must be meant for clients, which would never get it: every
// server is spared, or the clients share a volume and the file has no servers of its own.
func (f *File) missesClients() bool {
	isCrash := func(k fault.Kind) bool { return k == fault.Kill || k == fault.Restart || k == fault.PowerLoss }
	if len(f.Roles) == 0 || !slices.ContainsFunc(f.Faults.Kinds, isCrash) || f.killsClients {
		return false
	}
	exposed := slices.ContainsFunc(f.deployment("").Roles, func(r deploy.Role) bool { return r.Server && !r.Spared })
	shares := slices.ContainsFunc(f.Roles, func(r role) bool { return len(r.Volumes) > 0 })
	return !exposed || shares && !f.hasServers() && f.Faults.Roles == nil
}

func (f *File) awaitsReport() bool { return slices.Equal(f.Ready, words{setupComplete}) }

// deployment returns what the file says about its programs as a whole.
func (f *File) deployment(dir string) *deploy.System {
	s := &deploy.System{
		Setup: f.Setup, Ready: f.Ready.command(), Dir: dir, Timeout: span(f.ReadyTimeout), FixedDuration: cmp.Or(span(f.Duration), defaults.Duration),
		OnlyListedKinds: f.Faults.Kinds != nil, Actions: f.deployedActions(dir),
		Check: f.checkCommand(), Tools: f.tools, Compose: f.composeSummary(), HasGoClients: f.hasGoClients(),

		SetupScript: role{}.script("setup", f.Setup, dir),
		ReadyScript: role{}.checkScript("ready", f.Ready.command(), dir),
		ProbeScript: role{}.checkScript("the probe", f.Probe, dir),
		CheckScript: role{}.checkScript("the check", f.checkCommand(), dir),
	}
	s.RelativePaths = f.relativePaths()
	s.ReadyAt, _ = f.endpoint(f.Ready, "") // startupFlaw reports the error
	if f.Workload != nil {                 // setup often calls the driver, to create what the workload uses
		s.Env = role{Env: f.Workload.Env}.convert(dir).Command.Env
	}
	if s.AwaitsReport = f.awaitsReport(); s.AwaitsReport {
		s.Ready = nil
	}
	if n := f.ensembleSize(); n > 0 {
		s.Roles = append(s.Roles, deploy.Role{Name: deploy.ZooKeeper, Count: n, Server: true, Dependency: true})
	} else if !f.hasServers() {
		s.Roles = append(s.Roles, deploy.Role{Name: deploy.ZooKeeper, Count: cmp.Or(f.Servers, defaultEnsemble), Server: true, UnderTest: true})
	}
	for _, servers := range []bool{true, false} {
		for _, r := range f.Roles {
			if r.Server == servers {
				s.Roles = append(s.Roles, f.deployed(r, dir))
			}
		}
	}
	s.ExpectsCrash = slices.Contains(strings.Fields(strings.ReplaceAll(f.Expects, ",", " ")), string(history.Crashed))
	s.ProbesContainers = s.HasContainerServers() && len(f.Probe) == 0 && f.Workload == nil
	for i, r := range s.Roles {
		s.Roles[i].Spared = r.Task != nil || slices.Contains(f.Faults.Spare, r.Name) || f.Faults.Roles != nil && !slices.Contains(f.Faults.Roles, r.Name)
	}
	return s
}

func (f *File) deployed(r role, dir string) deploy.Role {
	args := func(command words) []string {
		step := r
		step.Command = command
		return step.convert(dir).Command.Args
	}
	d := deploy.Role{
		Name: r.Name, Server: r.Server, Root: r.User == root, Task: r.task(dir), Containers: r.containers, HealthAwaited: r.healthAwaited,
		Init: args(r.Init), Ready: args(r.readyCommand()), DependsOn: r.DependsOn, Sequential: r.Sequential, Volumes: r.Volumes,

		InitScript:  r.script("the init of "+r.Name, r.Init, dir),
		ReadyScript: r.checkScript("the ready of "+r.Name, r.readyCommand(), dir),
	}
	d.ReadyAt, _ = f.endpoint(r.Ready, r.Name) // startupFlaw reports the error
	if p := r.Previous; p != nil {
		d.PreviousInit, d.PreviousContainers = args(p.Init), p.containers
	}
	if r.Once {
		d.TaskScript = r.script("the command of "+r.Name, r.Command, dir)
	} else {
		d.Count, d.Surge = r.convert(dir).Count, r.surge(dir)
	}
	return d
}

// clusterWorld returns the world of a file with its own servers.
func (f *File) clusterWorld(service *scenarios.Service, clients []scenarios.Role) *scenarios.Scenario {
	if n := f.ensembleSize(); n > 0 {
		addEnsemble(service, n)
	}
	timeout := cmp.Or(span(f.Session), defaults.Timeout)
	// Four timeouts have room for a failover, and for work before and after it.
	s := scenarios.Cluster(service, timeout, cmp.Or(span(f.Duration), max(defaults.Duration, min(4*timeout, 5*time.Minute))), clients...)
	if f.Duration == 0 {
		s.Faults.From = defaults.Duration / 10
	}
	s.Production, s.Settle = f.Faults.Kinds == nil, min(s.Settle, maxSettle)
	large := func(r scenarios.Role) bool {
		return r.Count >= 3 && (f.ensembleSize() == 0 || r.Name != deploy.ZooKeeper || slices.Equal(f.Faults.Roles, names{r.Name}))
	}
	if !slices.ContainsFunc(service.Roles, large) { // these take three servers of one role, and would never fire
		s.Faults.Kinds = slices.DeleteFunc(s.Faults.Kinds, func(k fault.Kind) bool { return k == fault.Bridge || k == fault.Ring })
	}
	return s
}
