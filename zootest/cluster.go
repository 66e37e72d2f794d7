package zootest

import (
	"cmp"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Role is a number of processes that run one program.
type Role = scenarios.Role

// Command is a program that a Role runs as a real process.
type Command = scenarios.Command

// Cluster is a world of your own servers and their clients, with no ZooKeeper in it.
type Cluster struct {
	// Servers start first. Each runs until p.Context() ends, which is when the run does. One that returns earlier has
	// exited, and is restarted a second later. It calls p.Leads so that faults can aim at the leader.
	Servers []Role
	// Clients start 500ms later, and return soon after p.Running() is false.
	Clients []Role
	// Probe, if set, uses the service once. When the faults are over it is called, on a host that no fault selects,
	// until it returns nil; if it never does, the rule service-recovers is violated. It must not block for ever.
	Probe func(p *Process) error
	// Workload, if set, adds three clients, their checker and a final read, which follows the Probe.
	Workload Workload
	// Operations are those that plans may give to clients with RunOps. The option Operations draws them.
	Operations []scenarios.Operation
	// Faults, if set, draws what else happens to this service in production, for each plan. It is the option Faults for
	// a ready-made world, and gets the number of clients and the times that its user has chosen.
	Faults func(r *rand.Rand, within fault.Menu) []fault.Clause

	Timeout  time.Duration // after which the servers consider a peer dead; faults are drawn around it; default 1s
	Duration time.Duration // virtual time in which faults happen; default 10s
	Settle   time.Duration // in which the service must then recover; default 10s, or 10 Timeouts if that is longer

	ServerClocks bool // the clocks of servers also run fast or slow, stop, and are set
	ClientPauses bool // clients pause too
	ClientKills  bool // clients are killed or lose power too, and run again
	DiskErrors   bool // the disks of servers fail with EIO and ENOSPC; a server that then exits or panics is restarted
	ClientClocks bool // the clocks of clients fail too
	DiskDamage   bool // files of one minority of the servers are corrupted, or their disks wiped; such a server may exit or panic

	ClientSlowness bool // clients become slow too
}

// Scenario returns the cluster as a scenario, to be changed and given to HuntScenario.
func (c Cluster) Scenario() *scenarios.Scenario {
	if c.Workload != nil {
		return c.workloadScenario()
	}
	service := &scenarios.Service{Name: "cluster", Roles: c.Servers, GuestProbe: c.Probe, Operations: c.Operations, Survives: fault.NoDamage}
	if len(c.Servers) > 0 {
		service.Name = c.Servers[0].Name
	}
	s := scenarios.Cluster(service, cmp.Or(c.Timeout, defaults.Timeout), cmp.Or(c.Duration, defaults.Duration), c.Clients...)
	s.Settle = cmp.Or(c.Settle, s.Settle)
	scenarios.Begin(s, c.settings())
	if within := s.Faults; c.Faults != nil {
		s.AddStory(func(key scenarios.Key) []fault.Clause {
			return c.Faults(chance(key.Of("faults of the cluster")), within)
		})
	}
	return s
}

// settings returns those of the fields.
func (c Cluster) settings() settings.Settings {
	x := settings.Settings{Session: c.Timeout, Duration: c.Duration, Settle: c.Settle}
	clients := len(c.Clients) > 0
	x.AddIf(c.ClientPauses && clients, settings.Pauses)
	x.AddIf(c.ClientKills && clients, settings.Kills)
	x.AddIf(c.ClientClocks && clients, settings.Clocks)
	x.AddIf(c.ClientSlowness && clients, settings.Slowness)
	x.AddIf(c.ServerClocks, settings.ServerClocks)
	x.AddIf(c.DiskDamage, settings.DiskDamage)
	x.AddIf(c.DiskErrors, settings.DiskErrors)
	return x
}

func (c Cluster) rebuild(x settings.Settings) (*scenarios.Scenario, error) {
	c.Timeout, c.Duration, c.Settle = x.Session, x.Duration, x.Settle
	return c.Scenario(), nil
}

// HuntCluster is Hunt for servers of your own. The network fails in every way, and servers are killed,
// lose power, pause and become slow. Clients record what they saw with p.Invoke, for the checkers that Judge adds.
func HuntCluster(t *testing.T, c Cluster, options ...Option) {
	t.Helper()
	if err := c.check(); err != nil {
		t.Fatal("zootest: ", err)
	}
	if c.Workload != nil {
		if err := c.Workload.admit(); err != nil {
			t.Fatal("zootest: Workload: ", err)
		}
	}
	s := c.Scenario()
	withAllFaults := *s
	withAllFaults.ExactWorkers = true
	if err := withAllFaults.Admit(withAllFaults.Draw(1)); err != nil {
		t.Fatal("zootest: ", err)
	}
	blueprint{scenario: s, rebuild: c.rebuild, options: options}.hunt(t)
}
