package runner

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// addGate sends the clients' ZooKeeper requests through a gate, if the plan's faults or the observation need one.
func (w *world) addGate() {
	if !w.options.Observing.Unguarded && !slices.ContainsFunc(w.plan.Faults, races.Needed) {
		return
	}
	traits := []races.Traits{{Spared: true}}
	for client := 1; client <= w.plan.Clients; client++ {
		guest := w.scenario.Clients[client-1].Kind != nil
		traits = append(traits, races.Traits{Spared: w.spares(client), Guest: guest, PingsPass: w.plan.Rules.PingsPassHolds})
	}
	for _, server := range w.scenario.ServersUsingZooKeeper() {
		traits = append(traits, races.Traits{Spared: w.spares(history.ServerAsClient(server)), Guest: true, Server: server})
	}
	w.gate = races.NewGate(gateWorld{w}, w.sim.Kernel, w.log, traits)
	w.gate.SetRules(w.plan.Rules.WordsBesideIDsStay)
	w.sim.Net.Intercept = w.intercept
}

func (w *world) spares(client int) bool {
	return slices.ContainsFunc(w.plan.Sim.Roles, func(r sim.Role) bool {
		return r.Spared && (slices.Contains(r.Clients, client) || slices.Contains(r.Servers, -client))
	})
}

func (w *world) intercept(from, to string, port net.Port, send func(bool, []byte) bool) interface{ Write(bool, []byte) bool } {
	client, server := hostNumber(from, sim.ClientHost, w.plan.Clients), hostNumber(to, sim.ServerHost, w.plan.Servers)
	if n := hostNumber(from, sim.ServerHost, w.plan.Servers); slices.Contains(w.scenario.ServersUsingZooKeeper(), n) {
		client = history.ServerAsClient(n)
	}
	isClient := client != 0 || strings.HasPrefix(from, writerNetwork)
	if !isClient || server == 0 || port != record.ZooKeeperPort {
		return nil
	}
	return w.gate.Open(client, server, send)
}

// hostNumber returns which of so many hosts has the name, from 1, or else 0.
func hostNumber(name string, nameOf func(int) string, hosts int) int {
	for i := 1; i <= hosts; i++ {
		if nameOf(i) == name {
			return i
		}
	}
	return 0
}

// quietStep is how often a run looks whether its quiet end is complete.
const quietStep = 250 * time.Millisecond

// runRaces is runUntil for the time of faults. A quiet end cuts that short, or extends it until the rivals have stopped.
func (w *world) runRaces(end clock.Instant, begin func()) error {
	if w.gate == nil {
		return w.runUntil(end, begin)
	}
	defer w.gate.End()
	if !slices.ContainsFunc(w.plan.Faults, func(c fault.Clause) bool { return c.Kind == fault.QuietEnd }) {
		return w.runUntil(end, begin)
	}
	goesOn := func() bool { return w.gate.Stopping() || !w.gate.Quiet() && w.now() < end }
	err := w.runUntil(w.now(), begin)
	for err == nil && goesOn() {
		err = w.pass(quietStep)
	}
	return err
}

// orders returns the value of Outcome.Orders.
func (w *world) orders() recorded.Orders {
	if w.gate == nil {
		return nil
	}
	return w.gate.Orders()
}

// gateWorld implements races.World.
type gateWorld struct{ w *world }

func (g gateWorld) Ledger() fault.Ledger               { return g.w.sim.Ledger() }
func (g gateWorld) ArmedAt() clock.Instant             { return g.w.sim.ArmedAt() }
func (g gateWorld) NeedsRivals() bool                  { return g.w.awaitsProperties() }
func (g gateWorld) Leader() int                        { return g.w.sim.Leader() }
func (g gateWorld) ClientDid(client int, event string) { g.w.sim.ClientDid(client, event) }
func (g gateWorld) Expire(client int)                  { g.w.sim.Expire(client) }

func (g gateWorld) ServerDid(server int, event string) {
	g.w.sim.ServerDid(server, event)
}

func (g gateWorld) Stop(client int) {
	if client == 0 {
		g.w.writers.stop()
	}
	for _, guest := range g.w.guests {
		if guest.client == client {
			guest.Stop()
		}
	}
}

func (g gateWorld) Alive(client int) bool {
	return client < 0 || slices.ContainsFunc(g.w.guests, func(guest *guestClient) bool { return guest.client == client && guest.Alive() })
}
