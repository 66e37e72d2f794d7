package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

func (w *world) addGuests(n int) {
	w.bubble.Use(w.Kernel)
	w.addOutside(w.bubble.Effect)
	for i := 1; i <= n; i++ {
		w.addGuest(i)
	}
	for i := 1; i <= w.plan.Servers && w.scenario.service().guestServers(); i++ {
		w.addGuestServer(i)
	}
}

// guestSpec describes the guest that has a number in the history.
func (w *world) guestSpec(index int, m *sim.Machine) guest.Spec {
	service := w.scenario.service()
	spec := guest.Spec{
		Index: index, Name: history.ClientName(index), Host: m.Host, Log: w.Log, Roles: w.scenario.roleHosts(), Decode: service.Decode,
		Resource: net.MakeAddr(resourceHost, resource.Port), Seed: w.plan.Noise.first().Of("guest").Int(uint64(index)),
	}
	if spec.Decode == nil {
		spec.Decode = func(*history.Log, int, net.Port) guest.Tap { return nil }
	}
	for i := 0; i < len(w.about.Servers) && service.Port != 0; i++ {
		spec.Servers = append(spec.Servers, string(net.MakeAddr(w.about.Servers[i], service.Port)))
	}
	return spec
}

func (w *world) addGuest(i int) {
	m := w.AddClient()
	g, spec := &resident{w: w, client: i}, w.guestSpec(i, m)
	role, instance := roleOf(w.scenario.Roles, i)
	spec.Role, spec.Instance = role.Name, instance
	w.equip(&spec, role, m)
	w.connect(&spec)
	g.Process = w.bubble.NewProcess(spec)
	// In a cluster an isolated client goes on recording: one that gives up its lock in time must not count as a holder.
	if !w.plan.GuestServers {
		m.Hold = func(on bool) {
			if on {
				g.Hold()
			} else {
				g.Unhold()
			}
		}
	}
	if guest.Exact {
		w.Lodge(i, g, g.Clock())
	}
	w.guests = append(w.guests, g)
}

func (w *world) startGuests() {
	for _, g := range w.guests {
		if !w.plan.idle(g.client) {
			g.run(w.plan.opsOf(g.client))
		}
	}
}

// resident is the guest of one machine, in its latest life.
type resident struct {
	*guest.Process
	w      *world
	client int
}

func (g *resident) run(ops []workloads.Op) {
	g.Start(func(p *guest.Process) { g.w.scenario.Guest(p, ops) })
}

// Restart implements sim.Guest. The new life gets the operations that are not due yet: how far the
// old one has come with the others only it knew.
func (g *resident) Restart() {
	g.Process = g.Next()
	due := func(op workloads.Op) bool { return clock.Instant(op.At) <= g.w.Kernel.Now() }
	g.run(slices.DeleteFunc(g.w.plan.opsOf(g.client), due))
}

// What tier B can do to guests, besides pausing them.
var (
	deaths = []fault.Kind{fault.Kill, fault.Restart, fault.PowerLoss}
	skews  = []fault.Kind{fault.ClockRate, fault.ClockFreeze, fault.ClockStep, fault.ClockJump}
)

// KillGuests makes guests die now and then, and begin again; most often when they have just got a lock. Only
// tier B can run what is drawn then.
func (s *Scenario) KillGuests() { s.drawForGuests("deaths of guests", deaths) }

// SkewGuests makes the clocks of guests run at other rates, stand still, and show other times; likewise.
func (s *Scenario) SkewGuests() { s.drawForGuests("clocks of guests", skews) }

// drawForGuests adds up to three faults to each plan, and leaves the rest of it as it was.
func (s *Scenario) drawForGuests(purpose string, kinds []fault.Kind) {
	menu := s.Faults
	menu.Guests, menu.ClientsOnly, menu.Kinds, menu.Max = false, true, kinds, 3
	s.AddStory(func(key rng.Key) []fault.Clause { return fault.Draw(key.Of(purpose), menu) })
}

// admitToGuests says why a fault that is not of the network cannot happen to a guest, if so.
func (s *Scenario) admitToGuests(c fault.Clause) error {
	switch {
	case c.Kind != fault.Pause && !slices.Contains(deaths, c.Kind) && !slices.Contains(skews, c.Kind):
		return fmt.Errorf("%s cannot happen to the clients of scenario %s: they are guests, which can only be paused, killed, or given network and clock faults", c.Kind, s.Name)
	case !guest.Exact:
		return fmt.Errorf("%s can happen to the clients of scenario %s in tier B only: they are guests, and the stock Go runtime can neither pause them nor change their clocks", c.Kind, s.Name)
	}
	return nil
}

// admitLives refuses more deaths of guests than the runtime of tier B has room for.
func (s *Scenario) admitLives(p *Plan) error {
	lives := p.Clients
	if p.GuestServers {
		lives += p.Servers*(1+sim.MaxRestarts) + 1 // and the probe
	}
	for _, c := range p.Faults {
		if c.NeedsOwnClient() && slices.Contains(deaths, c.Kind) {
			lives++
		} else if p.GuestServers && (slices.Contains(deaths, c.Kind) || slices.Contains(diskErrors, c.Kind)) {
			lives += p.Servers
		}
	}
	if s.Guest != nil && lives > guest.MaxLives {
		return fmt.Errorf("faults: the guests would have %d incarnations in all, and can have %d; kill them less often", lives, guest.MaxLives)
	}
	return nil
}
