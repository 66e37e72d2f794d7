package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

// guestRuntime runs the guests of one kind in one world.
type guestRuntime interface {
	// Add makes a guest that has not started. Spec.Index says whether it is a client, a server or the probe.
	Add(spec guest.Spec, role resolved.Role) deployment.Guest
	// Effect is called when a request takes effect at the outside resource, whichever client made it.
	Effect(resource.Request, resource.Reply)
	// Echo passes every line of output to f from now on.
	Echo(f func(process, line string))
	// Census describes what is left of the clients after they were told to stop.
	Census() []history.Fact
	// Limits returns where guests have depended on something that is not simulated. It is called once, at the end.
	Limits() []history.Limit
	// Err returns why the run cannot go on, or nil. A runtime that has an error also stops the kernel. A history.Limit
	// makes the run undecided.
	Err() error
	// Teardown ends all guests once the run has been checked. It reports whether nothing of them is left.
	Teardown() (clean bool)
}

// openRuntime is the runtime of one kind of guest.
type openRuntime struct {
	guestRuntime
	kind *resolved.Kind
}

func (w *world) openRuntimes() {
	for _, k := range w.scenario.Kinds {
		switch {
		case w.runtimeOf(k) != nil:
		case k == resolved.InProcess:
			w.runtimes = append(w.runtimes, openRuntime{openBubble(w), k})
		default:
			w.runtimes = append(w.runtimes, openRuntime{w.deployment, k})
		}
	}
}

func (w *world) runtimeOf(k *resolved.Kind) guestRuntime {
	for _, r := range w.runtimes {
		if r.kind == k {
			return r.guestRuntime
		}
	}
	return nil
}

// guestError returns why the guests cannot go on, or nil.
func (w *world) guestError() error {
	for _, r := range w.runtimes {
		if err := r.Err(); err != nil {
			return err
		}
	}
	return nil
}

// tearDownGuests reports whether nothing of the guests is left.
func (w *world) tearDownGuests() (clean bool) {
	clean = true
	for _, r := range w.runtimes {
		clean = r.Teardown() && clean
	}
	return clean
}

// guestSpec describes the guest that has a number in the history.
func (w *world) guestSpec(index int, m *sim.Machine) guest.Spec {
	spec := guest.Spec{
		Index: index, Name: history.ClientName(index), Host: m.Host, Log: w.log, Roles: w.scenario.RoleHosts(), Decode: w.scenario.Decode,
		Resource: net.MakeAddr(resourceHost, resource.Port), Seed: w.plan.Key.Of("guest").Int(uint64(index)),
	}
	if spec.Decode == nil {
		spec.Decode = func(*history.Log, int, net.Port) guest.Tap { return nil }
	}
	spec.Servers = slices.Clone(w.scenario.Addresses)
	if index != runchecks.ProbeClient {
		spec.ServerNames = w.scenario.Names
	}
	for i := 1; i <= w.plan.Clients; i++ {
		spec.Clients = append(spec.Clients, sim.ClientHost(i))
	}
	return spec
}

// guestClient is a client that is a guest. It implements sim.Guest.
type guestClient struct {
	deployment.Guest
	w       *world
	client  int
	started bool
	core    *cpu.Core

	stoppedEarly bool // by stopUnneeded
}

// CPU implements cpu.User.
func (g *guestClient) CPU() *cpu.Core { return g.core }

func (w *world) addGuestClient(i int, m *sim.Machine) {
	role, instance := w.scenario.Clients[i-1].Role, w.scenario.Clients[i-1].Instance
	spec := w.guestSpec(i, m)
	spec.Role, spec.Instance = role.Name, instance
	w.equip(&spec, role, m)
	w.decodeZooKeeper(&spec, role)
	w.compareWithStock(&spec)
	w.connect(&spec)
	w.tapTraffic(&spec, role)
	g := &guestClient{Guest: w.runtimeOf(role.Kind).Add(spec, role), w: w, client: i, core: spec.CPU}
	// An isolated client of serving roles goes on recording: one that gives up its lock in time must not count as a holder.
	if !role.Calls {
		m.Hold = g.hold
	}
	if role.Kind.Controlled {
		w.sim.Lodge(i, g, g.Clocks())
	}
	w.guests = append(w.guests, g)
}

func (g *guestClient) hold(on bool) {
	if on {
		g.Hold()
	} else {
		g.Unhold()
	}
}

// Restart gives the next incarnation the operations that are not due yet: only the killed one knew how far it
// had come with the others.
func (g *guestClient) Restart() {
	due := func(op workloads.Op) bool { return clock.Instant(op.At) <= g.w.now() }
	g.Start(slices.DeleteFunc(g.w.plan.OpsOf(g.client), due))
}

// guestServer is a server that is a guest. It implements sim.Guest.
type guestServer struct {
	deployment.Guest
	machine    *sim.GuestServer
	core       *cpu.Core
	supervisor *supervisor.Driver
}

// Supervisor makes the world report to the supervisor of the run.
func (g guestServer) Supervisor() *supervisor.Driver { return g.supervisor }

// CPU implements cpu.User.
func (g guestServer) CPU() *cpu.Core { return g.core }

func (w *world) addGuestServer(i int, m *sim.GuestServer) {
	role, instance := w.scenario.Servers[i-1].Role, w.scenario.Servers[i-1].Instance
	spec := w.guestSpec(history.ServerAsClient(i), m.Machine)
	spec.Machine, spec.Role, spec.Instance, spec.Supervisor = w.plan.Clients+i, role.Name, instance, m
	w.equip(&spec, role, m.Machine)
	w.connectServer(&spec, role)
	g := guestServer{w.runtimeOf(role.Kind).Add(spec, role), m, spec.CPU, w.deployment.Supervisor()}
	if role.Kind.Controlled {
		m.Lodge(g, g.Clocks())
	}
	w.guestServers = append(w.guestServers, g)
}

// begin starts the first incarnation.
func (g guestServer) begin() {
	g.machine.Started()
	g.Start(nil)
}

// Restart starts the next incarnation.
func (g guestServer) Restart() { g.Start(nil) }

// addGuestProbe adds the guest that checks, on a host that no fault selects, that the service recovers.
func (w *world) addGuestProbe(role resolved.Role) {
	spec := w.guestSpec(runchecks.ProbeClient, w.sim.AddMachine(resolved.ProbeHost))
	spec.Machine = w.plan.Clients + w.plan.Servers + 1
	w.guestProbe = w.runtimeOf(role.Kind).Add(spec, role)
}
