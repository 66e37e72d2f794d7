package deployment

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// successor is an instance that a deploy starts beside the old one. It implements sim.Successor.
type successor struct {
	resolved.Successor
	d            *Deployment
	runsPrevious bool
	init         *trap.Step // nil if its role has none
}

// hostOf returns the address of a server or client.
func hostOf(process int) string {
	if process < 0 {
		return sim.ServerHost(-process)
	}
	return sim.ClientHost(process)
}

// SuccessorProcess describes a successor. It has a host name of its own, unless the file sets one.
func (d *Deployment) SuccessorProcess(next resolved.Successor) resolved.Process {
	p, name := d.scenario.Process(next.Origin), d.processName(next.Role, next.Instance)
	isNumbered := d.scenario.System.RoleNamed(next.Role).Surge.IsNumbered
	for version := &p.Command; *version != nil; version = &(*version).Previous {
		c := **version
		if isNumbered {
			c.Instance = p.Instance
		}
		if isService(c.Containers) {
			own := *c.Containers.Of(p.Instance)
			own.Name, own.Aliases = name, nil
			c.Containers = container.Group{&own}
		}
		*version = &c
	}
	p.Instance = next.Instance
	return p
}

// AddSuccessor has its guest made, and begins the init command of its role.
func (d *Deployment) AddSuccessor(next resolved.Successor, runsPrevious bool, addGuest func()) sim.Successor {
	s := &successor{Successor: next, d: d, runsPrevious: runsPrevious}
	d.successors = append(d.successors, s)
	process, host := d.scenario.Process(next.Number), hostOf(next.Number)
	names := []string{d.processName(next.Role, next.Instance)}
	d.deployedNames.Added = append(d.deployedNames.Added, socket.NamedHost{Host: host, Names: names})
	addGuest()
	g := d.guests[len(d.guests)-1]
	g.Reseed(d.plan.Key.Of("successor").Of(host))

	role := d.scenario.System.RoleNamed(next.Role)
	if runsPrevious && d.plan.Previous && role.PreviousInit != nil {
		role.Init = role.PreviousInit
	}
	if !runsPrevious {
		own := *process.Command
		own.Previous, process.Command = nil, &own
	}
	if role.Init != nil {
		s.init = g.RunStep(d.stepProgram(process.Role, role.Init, place{next.Instance, host, d.scenario.Addresses}))
	}
	return s
}

// successorOf returns nil for a process of the plan.
func (d *Deployment) successorOf(process int) *successor {
	if i := slices.IndexFunc(d.successors, func(s *successor) bool { return s.Number() == process }); i >= 0 {
		return d.successors[i]
	}
	return nil
}

func (s *successor) Number() int { return s.Successor.Number }

func (s *successor) IsInitializing() bool { return s.init != nil && s.init.Exit == nil }

func (s *successor) MayStart() bool {
	d := s.d
	if s.init != nil && !s.init.Succeeded() {
		_, failure := stepResult("the init command of "+s.Role, s.init)
		d.world.Warn(history.Warning{
			Kind: warnings.PartlyTested, Subject: s.Role + " without a surge",
			Message: "a deploy could not start an instance on a new host: " + cmp.Or(failure, "the init command of "+s.Role+" has not ended"),
			Remedy:  "let init succeed while the service runs, or set without=surge",
		})
		return false
	}
	if server := -s.Number(); server > 0 {
		d.supervisor.Add(server, d.serverSpec(server))
	}
	return true
}

func (s *successor) TakeOver() {
	d := s.d
	if d.current == nil {
		d.current, d.deployedNames.Moved = map[int]int{}, map[string]string{}
	}
	d.current[s.Origin] = s.Number()
	d.deployedNames.Moved[hostOf(s.Origin)] = hostOf(s.Number())
}

// currentNumbers is System.Numbers, with the instances that have replaced those processes.
func (d *Deployment) currentNumbers(r deploy.Role) []int {
	numbers := d.scenario.System.Numbers(r)
	for i, n := range numbers {
		if r.Server {
			numbers[i] = cmp.Or(-d.current[history.ServerAsClient(n)], n)
		} else {
			numbers[i] = cmp.Or(d.current[n], n)
		}
	}
	return numbers
}

// isInService is false for a server that a deploy has replaced, or has not been able to start.
func (d *Deployment) isInService(g *trap.Guest) bool {
	origin := d.scenario.OriginOf(g.Number())
	return g.Number() == cmp.Or(d.current[origin], origin)
}

// RolesWithCarriedVolumes returns the roles that surge in the plan and keep data of their own. That data is in volumes throughout
// the run, because the old and the new instance use it at the same time.
func RolesWithCarriedVolumes(s *resolved.Scenario) (roles []string) {
	for _, next := range s.Successors {
		if len(s.System.RoleNamed(next.Role).Surge.OwnDirs) > 0 {
			roles = append(roles, next.Role)
		}
	}
	slices.Sort(roles)
	return slices.Compact(roles)
}

// carriedVolumes returns those of a process, which it shares with the instances before and after it.
func (d *Deployment) carriedVolumes(role string, process int) (all []trap.Volume) {
	if process == 0 || !slices.Contains(RolesWithCarriedVolumes(d.scenario), role) {
		return nil
	}
	for _, dir := range d.scenario.System.RoleNamed(role).Surge.OwnDirs {
		all = append(all, d.volume(deploy.Volume{Name: fmt.Sprintf("%s:%s", hostOf(d.scenario.OriginOf(process)), dir), Path: dir}))
	}
	return all
}

// DialedProcesses returns the servers and clients to which another host has tried to connect. A check of a port does not count.
func (d *Deployment) DialedProcesses() (all []int) {
	if d.scenario.System == nil {
		return nil
	}
	isDialed := map[string]bool{}
	for _, g := range d.guests {
		for _, host := range g.DialedHosts() {
			isDialed[host.String()] = isDialed[host.String()] || g.Number() == 0 || host.String() != hostOf(g.Number())
		}
	}
	for i := range d.log.Facts { // the dials of Go functions
		if f := &d.log.Facts[i]; f.Kind == history.Dialed && f.Client > 0 && d.scenario.Process(f.Client).Kind != resolved.RealProcess {
			host, _, _ := strings.Cut(f.Guest.Address, ":")
			isDialed[host] = true
		}
	}
	for process := -d.plan.Servers; process <= d.plan.Clients; process++ {
		if process != 0 && isDialed[hostOf(process)] {
			all = append(all, process)
		}
	}
	return all
}
