package deployment

import (
	"bytes"
	"fmt"
	"net/netip"
	"path"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// supervise lets the supervisor rule on the exits of a server. It also sees which servers one that serves tries to reach.
func (d *Deployment) supervise(c *trap.Config, spec guest.Spec, role resolved.Role) {
	server := -spec.Index
	c.Exited = func(x supervisor.Exit) supervisor.Ruling {
		x.Faults = d.faultsSoFar()
		if spec.Disk != nil && x.Code != 0 && len(x.Faults) > 0 {
			x.Blank = blankFiles(spec.Disk, x.Output)
		}
		if role.UsesZooKeeper && d.plan.AimsAtZooKeeper {
			x.SessionLost, x.Disconnected = sessionTrouble(d.log, spec.Index, d.now())
		}
		r := d.supervisor.Send(supervisor.Event{Kind: supervisor.Exited, Server: server, Exit: x})
		if r.Class == supervisor.Cycle && (x.SessionLost || x.Disconnected) {
			d.world.Warn(exitOnDisconnect(role.Name, d.processName(role.Name, spec.Instance), d.now()))
		}
		if r.Class == supervisor.BlankLock && !d.removeLock(spec, r.Lock) {
			r.Class = supervisor.Crash
		}
		return r
	}
	if !role.Serves {
		return
	}
	moves := c.Machine.Sockets.Names.Faults
	c.Dialed = func(to netip.Addr, errno syscall.Errno) {
		e, address := supervisor.Event{Kind: supervisor.Connected, Server: server}, to.String()
		if errno != 0 {
			e.Kind = supervisor.Refused
		}
		for e.Peer = 1; e.Peer <= len(d.scenario.Servers) && errno != syscall.ETIMEDOUT; e.Peer++ {
			if moves.AddressOf(sim.ServerHost(e.Peer)) == address {
				d.supervisor.Send(e)
			}
		}
	}
}

func (d *Deployment) faultsSoFar() (all []supervisor.Fault) {
	for _, span := range d.log.FaultSpans() {
		f := supervisor.Fault{From: span.On.At, Until: d.log.AfterBackoff(span.End()), Servers: d.serversHit(span.On)}
		switch fault.Kind(span.On.Fault.Kind) {
		case fault.Kill, fault.Restart, fault.PowerLoss, fault.Wipe, fault.Redeploy, fault.Restore, fault.Graceful, fault.Upgrade, fault.Rollback:
			f.Stops = true
		case fault.Pause, fault.Isolate, fault.Cut, fault.OneWay, fault.Halves, fault.Bridge, fault.Ring, fault.Scatter,
			fault.Refuse, fault.HalfOpen, fault.Reset, fault.Move, fault.DNSFail, fault.DNSSlow:
			f.Separates = true
		}
		all = append(all, f)
	}
	return all
}

// serversHit returns all servers if the history does not say which ones a fault has hit.
func (d *Deployment) serversHit(on *history.Fact) (servers []int) {
	from, to := on.Fault.From, on.Fault.To
	switch {
	case on.Hosts != nil:
		servers = slices.Clone(on.Hosts.Servers)
		for _, client := range on.Hosts.Clients {
			if client < 0 {
				servers = append(servers, -client)
			}
		}
		return servers
	case from.Kind == "client" || to.Kind == "client":
		return nil
	case from.Index > 0 && to.Index > 0:
		return []int{from.Index, to.Index}
	}
	for n := 1; n <= len(d.scenario.Servers); n++ {
		servers = append(servers, n)
	}
	return servers
}

// blankFiles returns the files without content whose names occur in the output.
func blankFiles(disk *fs.Disk, output []string) (all []supervisor.BlankFile) {
	for _, change := range disk.Changes() {
		names := func(line string) bool { return strings.Contains(line, path.Base(change.Path)) }
		if !slices.ContainsFunc(output, names) {
			continue
		}
		if data, errno := disk.ReadFile(change.Path); errno == 0 && len(bytes.Trim(data, "\x00")) == 0 {
			all = append(all, supervisor.BlankFile{Path: change.Path, Size: len(data)})
		}
	}
	return all
}

func (d *Deployment) removeLock(server guest.Spec, file string) (removed bool) {
	if server.Disk.RemoveFile(file) != 0 {
		return false
	}
	subject := "a blank lock file"
	if d.policy().Estimates {
		subject = path.Base(file)
	}
	const format = "a server of the role %s cannot start after a crash has left %s blank; zoobreak removed that file, as an operator would"
	d.world.Warn(history.Warning{
		Kind: history.PIDFileRemoved, Subject: server.Role + ": " + subject, Message: fmt.Sprintf(format, server.Role, file),
		Remedy: `remove the file before each start; with "checks: all" this is a finding`,
	})
	return true
}
