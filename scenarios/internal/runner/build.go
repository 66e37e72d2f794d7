package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/host/gotest"
	"github.com/zoobreak/zoobreak/internal/host/machine/fs"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/tape"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/internal/traffic/capture"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// world is a sim.World that is filled from a plan.
type world struct {
	*sim.World
	scenario     *Scenario
	plan         *Plan
	service      Service
	archives     Archives
	bubble       *guest.Bubble // nil without in-process guests; only their runtime uses it
	runtimes     []openRuntime // one for each kind of guest in the world
	guests       []*guestClient
	guestServers []guestServer
	guestProbe   guestProcess // nil: the probe is built in, or there is none
	clients      []builtInClient
	programs     *programs // what the built-in clients run, if they run any
	accesses     accesses  // of programs to the resource outside the service
	probe        *sim.Process
	trace        []outcome.TraceEvent
	writers      writers
	volumes      map[string]*fs.Disk // by name
	readiness    readiness
	starter      *starter // see ownStarter
	supervisor   supervision
	claims       claims
	warnings     []history.Warning
	tape         *tape.Session // nil without snapshots
	faultsOver   bool          // the time for faults has passed
	finished     bool          // it has been judged
	backingOff   bool          // a connection waits for a delayed retransmission
	keepsHistory bool
	opened       map[recorded.Input]bool // only if it keeps its history
	secrets      *secret.Mask
	debugging    trap.Debugging
	exchanges    exchanges           // of the clients of a cluster, if it does
	packets      *capture.Recorder   // nil: traffic is not captured
	requests     *caveats.Observer   // nil unless guests use ZooKeeper
	tallies      bool                // crash points are counted
	sampler      *divergence.Sampler // nil: nobody looks

	cleanups *gotest.Run // nil outside the worker of a Go test
}

// builtInClient is a client that is a state machine.
type builtInClient struct {
	*sim.Process
	client int
}

// build makes the world of a plan. Each server, each client and the probe is either built in or a guest.
func build(s *Scenario, p *Plan, o Options, b *guest.Bubble) *world {
	w := &world{World: sim.New(p.Sim), scenario: s, plan: p, bubble: b, keepsHistory: o.History, debugging: o.Debugging, archives: o.Archives}
	w.secrets = s.secretMask()
	w.beginRoot(o.tape)
	w.beginCapture()
	w.readiness = newReadiness(s, p, o.failedAlone)
	p.reserveHistory(w.Log)
	w.writers = writers{w: w, key: p.Key.Of("writer")}
	w.service = s.NewService(Access{
		World: w.World, Pass: w.pass, Check: func(f func()) error { return w.phase(f, 0) },
		Report: func(server int, f history.Fact) { w.guestServers[server-1].machine.Report(f) },
	})
	w.tallies = o.CrashPoints
	w.watchClaims()
	w.enableBackoff()
	w.addSupervisor()
	w.populate()
	return w
}

// populate adds the machines. Their order decides ties between events, so saved plans depend on it: guest
// servers, and any server after one, follow the clients.
func (w *world) populate() {
	s, server := w.scenario, 1
	for ; server <= w.plan.Servers && s.Servers[server-1].Kind == nil; server++ {
		w.addServer(server)
	}
	w.openRuntimes()
	if s.Outside || len(w.runtimes) > 0 {
		w.addOutside()
	}
	if n := w.plan.Clients; w.service.Programs != nil {
		w.programs = &programs{Programs: w.service.Programs, w: w, lives: make([]*life, n), began: make([]clock.Instant, n), conns: make([]int, n)}
	}
	for client := 1; client <= w.plan.Clients; client++ {
		w.addClient(client)
	}
	for ; server <= w.plan.Servers; server++ {
		w.addServer(server)
	}
	w.addProbe()
	w.addActions()
}

func (w *world) addServer(i int) {
	if w.scenario.Servers[i-1].Kind == nil {
		w.AddServer(w.service.Server(i))
	} else {
		w.addGuestServer(i)
	}
}

func (w *world) addClient(i int) {
	var boot sim.Boot
	switch {
	case w.scenario.Clients[i-1].Kind != nil:
		w.addGuestClient(i)
		return
	case w.programs != nil:
		boot = w.programs.boot(i)
	default:
		boot = w.service.Client(i, w.plan.opsOf(i))
	}
	w.clients = append(w.clients, builtInClient{w.AddClientProcess(boot), i})
}

func (w *world) addProbe() {
	switch {
	case w.scenario.Probe.Kind != nil:
		w.addGuestProbe(w.scenario.Probe)
	case w.scenario.System != nil && w.scenario.System.ProbesContainers:
		w.addContainerProbe()
	case w.service.Probe != nil:
		w.probe = w.AddProcess(ProbeHost, w.bootProbe)
	}
}

// reserveHistory allocates about as much as the plan's operations will record, so that the history is seldom copied.
// Each server logs and applies a write, and one commits it.
func (p *Plan) reserveHistory(log *history.Log) {
	ops := min(len(p.Ops), 1024)
	log.Ops = slices.Grow(log.Ops, ops+16)
	log.Facts = slices.Grow(log.Facts, ops*(2*p.Servers+1)+128)
}

// ProbeHost is the machine of that client. No fault selects it.
const ProbeHost = "10.0.2.1"

func (w *world) bootProbe(env sim.Env, now clock.Now) (sim.Server, error) {
	return w.service.Client(runchecks.ProbeClient, w.service.Probe(now.Mono, w.scenario.Settle))(env, now)
}

func (w *world) startServers() {
	for _, g := range w.guestServers {
		g.begin()
	}
	for _, p := range w.Servers() {
		if err := p.Start(); err != nil {
			panic("runner: a server does not start on an empty disk: " + err.Error())
		}
	}
}

func (w *world) startClients() {
	if len(w.guestServers) > 0 {
		w.cleanups.ClientsStart()
	}
	for _, c := range w.clients {
		if !w.plan.idle(c.client) {
			mustStart(c.Process)
		}
	}
	for _, g := range w.guests {
		w.startGuestClient(g)
	}
}

// startGuestClient starts a client, unless it is idle or has started before the system was ready.
func (w *world) startGuestClient(g *guestClient) {
	if !w.plan.idle(g.client) && !slices.Contains(w.readiness.early, g.client) {
		g.start(w.plan.opsOf(g.client))
	}
}

func mustStart(p *sim.Process) {
	if err := p.Start(); err != nil {
		panic("runner: a client does not start: " + err.Error())
	}
}
