package deployment

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/goclient"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/workloads"
)

// goClient is a client of a Go test that is a real process. It implements Guest and trap.Companion. It ends as a client in a
// bubble does, so that a test has the same verdict either way: it gets no signal, and outlives its program for the census.
type goClient struct {
	commandGuest
	d          *Deployment
	program    *program.Program
	missedHunt bool              // see exited
	greeting   goclient.Greeting // of the latest incarnation
	goIncarnation
}

type goIncarnation struct {
	ready, greeted, returned, cleanedUp bool

	census   *goclient.Census // the answer to the latest question, or nil
	dialers  map[*socket.Socket][]history.Site
	outgoing []outgoing
}

// outgoing is a connection that a client has dialed.
type outgoing struct {
	socket *socket.Socket
	to     net.Addr
	stack  []history.Site
	period int
}

func (d *Deployment) addGoClient(spec guest.Spec, c trap.Config, servers []string) *goClient {
	g := &goClient{d: d, program: c.Program, greeting: goclient.Greeting{
		Index: spec.Index, Name: spec.Name, Servers: servers, Hosts: spec.Clients, Seed: spec.Seed, Period: d.plan.Duration / history.Periods,
	}}
	c.Companion, c.Exited = g, g.exited
	g.guest = trap.New(c)
	d.goClients = append(d.goClients, g)
	return g
}

func (g *goClient) Start(ops []workloads.Op) {
	if g.greeting.Life > 0 {
		g.greeting.Seed = g.greeting.Seed.Of("next life")
	}
	g.greeting.Life++
	g.greeting.Ops, _ = json.Marshal(ops) // they are part of a plan, which is JSON
	g.goIncarnation = goIncarnation{dialers: map[*socket.Socket][]history.Site{}}
	g.guest.Start()
}

func (g *goClient) Alive() bool    { return g.guest.Alive() && !g.returned }
func (g *goClient) Declares() bool { return g.guest.Declares() && !g.returned }

func (g *goClient) Stop() {
	if !g.greeting.Stopped && g.greeted {
		g.order(goclient.Order{Stop: true})
	}
	g.greeting.Stopped = true
}

func (g *goClient) order(o goclient.Order) { g.guest.Send(o.Line()) }

// greet lets the program begin, unless the start-up is still shared: the greeting differs between the runs of a snapshot.
func (g *goClient) greet() {
	if g.ready && !g.greeted && !g.d.holdsGreetings {
		g.greeted, g.greeting.Elapsed = true, time.Duration(g.d.now())
		g.order(goclient.Order{Greeting: &g.greeting})
	}
}

// Hears implements trap.Companion.
func (g *goClient) Hears(line string) bool {
	m, isMessage := goclient.ParseMessage(line)
	switch {
	case !isMessage:
	case m.Ready && g.missedHunt:
		g.failWithoutHunt(nil)
	case m.Ready:
		g.ready = true
		g.guest.EndSetup()
		if m.Failed != nil && !g.d.plan.Rules.GoSetupUnchecked {
			g.noteFailure(m.Failed)
		}
		g.greet()
	case m.AsksTime:
		now := time.Duration(g.d.now())
		g.order(goclient.Order{Elapsed: &now})
	case m.Returned:
		g.returned = true
		g.guest.Record(record.Returned{})
	case m.Panicked != "":
		g.d.fail(&guest.PanicError{Process: g.greeting.Name, Stack: m.Panicked})
	case m.Spins != nil && !g.d.plan.Rules.GoLoopsUnnoticed:
		g.d.fail(&guest.StuckError{Loop: &guest.Loop{Client: g.greeting.Index, Stack: m.Spins}, Report: "a goroutine spins without blocking"})
	case m.Failed != nil:
		g.noteFailure(m.Failed)
	case m.Raced != "":
		g.d.log.RaceLog += m.Raced
	case m.Warning != nil:
		g.d.world.Warn(*m.Warning)
	case m.Refused != nil:
		m.Refused.Process = g.greeting.Name
		g.d.fail(m.Refused)
	case m.Variables != nil:
		g.d.LearnVariables(m.Variables)
	case m.CleanedUp:
		g.cleanedUp = true
	case m.Census != nil:
		g.census = m.Census
	}
	return isMessage
}

func (g *goClient) noteFailure(l *goclient.Log) {
	log := g.d.log
	log.FailedLogs = append(log.FailedLogs, l.Text)
	g.guest.Record(record.Fact{Kind: history.TestFailed, Guest: &history.Guest{Since: g.d.now()}})
}

// Dials implements trap.Companion.
func (g *goClient) Dials(s *socket.Socket, stack []history.Site) {
	if s.Type() == socket.Stream {
		g.dialers[s] = goroutines.ForHistory(stack)
	}
}

// Dialed implements trap.Companion.
func (g *goClient) Dialed(s *socket.Socket, to net.Addr, connected bool) (library string) {
	stack := g.dialers[s]
	delete(g.dialers, s)
	g.dropClosed()
	if connected {
		period := min(time.Duration(g.d.now())/max(g.greeting.Period, 1), history.Periods-1)
		g.outgoing = append(g.outgoing, outgoing{s, to, stack, int(period)})
	}
	return goroutines.LibraryIn(stack)
}

func (g *goClient) dropClosed() {
	g.outgoing = slices.DeleteFunc(g.outgoing, func(o outgoing) bool { return !o.socket.Connected() })
}
