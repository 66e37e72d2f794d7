package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// Role is a number of processes that do the same job.
type Role struct {
	// Name appears in reports. For guests it is a host name too: "etcd" resolves to all of them, "etcd2" to the second.
	Name  string
	Count int
	// Run is the program of a guest. A role without a program is built in: it runs Service.Server if it is a
	// server's, and otherwise Scenario.Program or Service.Client.
	Run func(p *guest.Process)
	// RunOps replaces Run for a client that carries out operations of the plan.
	RunOps Program
	// Command replaces Run by a program in any language, which runs as a real process.
	Command *Command
	// Disk gives each process a simulated disk at p.Dir(), and makes all other paths read-only. It needs Linux.
	// Without it a guest's files meet no faults.
	Disk bool
	// SyncCommitsName makes the disk behave as ext4 does in its default mode: the sync of a new file persists its name
	// too, and names and appends survive a power loss in order. By default it promises only what POSIX does.
	SyncCommitsName bool
}

// roleOf returns the role of the n-th process, and which instance of it that is; both from 1.
func roleOf(roles []Role, n int) (r Role, instance int) {
	for _, r := range roles {
		if n <= r.Count {
			return r, n
		}
		n -= r.Count
	}
	return Role{}, 0
}

func count(roles []Role) (n int) {
	for _, r := range roles {
		n += r.Count
	}
	return n
}

// guestServers reports whether any server of the service is a guest, other than one that stands in for a built-in server.
func (s *Service) guestServers() bool {
	return s.observed() == nil && (s.Server == nil && len(s.Roles) > 0 || len(kindsOf(s.Roles)) > 0)
}

// definesOperations reports whether the operations of plans are those in Operations, even if there are none.
func (s *Service) definesOperations() bool { return len(s.Operations) > 0 || s.traits().Serves }

func (s *Service) serverKind(server int) *resolved.Kind {
	r, _ := roleOf(s.Roles, server)
	return r.kind()
}

// Cluster is a world of a custom service whose servers are guests, and of its clients. Faults are drawn for the duration,
// with lengths around the timeout at which the service gives a peer up. The network fails in every way, and except on the stock
// Go runtime, servers are killed, lose power and pause. Production is set.
func Cluster(service *Service, timeout, duration time.Duration, clients ...Role) *Scenario {
	own := *service
	own.Checkers = append(slices.Clip(own.Checkers), checkers.Effects(), checkers.FencedEffects(), checkers.Belief())
	s := &Scenario{
		Name: own.Name, Summary: "unmodified Go servers and clients under faults",
		Service: &own, Roles: clients, Servers: count(own.Roles), Clients: count(clients),
		Duration: duration, Settle: defaults.Settle(timeout), Session: timeout, MinOps: 1, Production: true, unknownGuests: true,
	}
	// Guest is implied by the roles. It is set for programs that read or wrap it.
	if s.HasInProcessGuests() && !slices.ContainsFunc(clients, func(r Role) bool { return r.kind() != resolved.InProcess }) {
		s.Guest = func(p *guest.Process, ops []workloads.Op) {
			if r, _ := roleOf(clients, p.Index()); r.RunOps != nil {
				r.RunOps(p, ops)
			} else {
				r.Run(p)
			}
		}
	}
	s.Faults = fault.Menu{
		Servers: s.Servers, Clients: s.Clients, Guests: true, Max: 6, From: duration / 10, Until: duration * 4 / 5, Session: timeout,
		Kinds:  []fault.Kind{fault.Isolate, fault.Cut, fault.OneWay, fault.SlowLink, fault.Reset, fault.Halves, fault.Scatter},
		Events: []string{fault.OnEstablished},
	}
	s.usualUntil = s.Faults.Until
	if s.Servers >= 3 {
		s.Faults.Kinds = append(s.Faults.Kinds, fault.Bridge, fault.Ring)
	}
	if s.Servers+s.Clients < 2 { // a lone server has no peer to be partitioned from, so such a run would be vacuous
		s.Faults.Kinds = nil
	}
	s.Faults.Kinds, s.assumesControl = append(s.Faults.Kinds, processFaults...), true
	if own.guestServers() {
		addServerFaults(&s.Faults, own.Roles)
	}
	if s.probeKind() != nil {
		s.Checkers = []checkers.Checker{runchecks.Recovers()}
	}
	return s
}

var roleName = regexp.MustCompile(`^[a-z]([a-z0-9-]*[a-z])?$`)

func (r Role) validateName() error {
	if !roleName.MatchString(r.Name) || r.Name == "localhost" {
		return fmt.Errorf("role %q: the name must be a host name of lower-case letters, digits and dashes that begins and ends with a letter", r.Name)
	}
	return nil
}

// addServerFaults adds the crash points of guest servers to the fault set, and slow disks if they have any.
func addServerFaults(m *fault.Menu, roles []Role) {
	m.Points = []string{fault.OnNetWrite, fault.OnSyncPoint}
	if slices.ContainsFunc(roles, func(r Role) bool { return r.Disk }) {
		m.Points = append(m.Points, fault.OnDiskCall, fault.OnDiskCall)
		m.Kinds = append(m.Kinds, fault.SlowDisk)
		m.Events = append(m.Events, fault.OnUnsynced)
	}
}
