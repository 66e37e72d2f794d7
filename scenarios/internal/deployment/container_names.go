package deployment

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// processName is HostName, but a service of a Compose file keeps its name.
func (d *Deployment) processName(role string, instance int) string {
	if containers := d.scenario.System.ContainersOf(role); containers != nil {
		return containers.NameOf(role, instance)
	}
	return resolved.HostName(role, instance)
}

// ownName returns what a process takes for the name of its host. Its container may be nil.
func ownName(c *container.Spec, role string, instance int) string {
	if c == nil {
		return resolved.HostName(role, instance)
	}
	return cmp.Or(c.HostName, c.Name, resolved.HostName(role, instance))
}

// formerName is the host name of a service's container on the previous image. Docker gives each container a new one.
func formerName(c *container.Spec) string { return "previous-" + c.Name }

// withFormerNames returns the previous version of a role with the host names of its containers.
func (d *Deployment) withFormerNames(old, role resolved.Role) resolved.Role {
	containers := old.Command.Containers
	if !isService(containers) || containers[0].HostName != "" || d.plan.Rules.UpgradeKeepsContainer ||
		!container.IsOtherImage(containers[0], role.Command.Containers.Of(1)) {
		return old
	}
	command := *old.Command
	command.Containers = nil
	for _, c := range containers {
		named := *c
		named.HostName = formerName(c)
		command.Containers = append(command.Containers, &named)
	}
	old.Command = &command
	return old
}

// ServiceNames returns the names of the services of a Compose file.
func (d *Deployment) ServiceNames() (all []socket.NamedHost) {
	system := d.scenario.System
	if system == nil {
		return nil
	}
	for _, r := range system.Roles {
		for i, c := range r.Containers {
			named := socket.NamedHost{Names: slices.Concat([]string{ownName(c, r.Name, i+1), c.Name}, c.Aliases)}
			if d.plan.Previous && !d.plan.Rules.UpgradeKeepsContainer {
				named.Names = append(named.Names, formerName(c))
			}
			switch {
			case c.Name == "":
				continue
			case r.Task != nil:
				named.Host = taskHost(system, r.Name)
			case r.Server:
				named.Host = sim.ServerHost(system.Numbers(r)[i])
			default:
				named.Host = sim.ClientHost(system.Numbers(r)[i])
			}
			all = append(all, named)
		}
	}
	return all
}

// hidesStopped returns the filter of a service's lookups. As in Docker, it finds no other service that has stopped.
// One that has yet to start is found, because here the later roles start much later than in Docker.
func (d *Deployment) hidesStopped(asker guest.Spec) func(host string) bool {
	system := d.scenario.System
	return func(host string) bool {
		if host == asker.Host.Name() {
			return false
		}
		for _, r := range system.Roles {
			if r.Task != nil && isService(r.Containers) && taskHost(system, r.Name) == host {
				return d.starter != nil && d.starter.tasks[r.Name] != nil && d.starter.tasks[r.Name].Exit != nil
			}
		}
		n := d.stoppedService(host)
		if n > 0 && asker.Supervisor != nil {
			d.supervisor.Send(supervisor.Event{Kind: supervisor.Unresolved, Server: -asker.Index, Peer: n})
		}
		return n > 0
	}
}

// stoppedService returns the number of the server on a host if that is a service and has stopped, or else 0.
func (d *Deployment) stoppedService(host string) int {
	for n := 1; n <= len(d.scenario.Servers); n++ {
		state := d.supervisor.Status(n).State
		stopped := state != supervisor.Unstarted && state != supervisor.Running
		if stopped && sim.ServerHost(n) == host && isService(d.deployedRole(n).Containers) {
			return n
		}
	}
	return 0
}

// isService reports whether the containers of a role come from a Compose file.
func isService(g container.Group) bool { return len(g) > 0 && g[0].Name != "" }
