package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/scenarios/faults/races"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/divergence"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// world is a sim.World that is filled from a plan.
type world struct {
	sim        *sim.World
	log        *history.Log
	scenario   *resolved.Scenario // a copy, whose times grow in followSessions
	plan       *resolved.Plan
	options    Options
	service    Service
	deployment *deployment.Deployment

	bubble          *guest.Bubble  // nil without in-process guests
	cleanups        *gotest.Run    // nil outside the worker of a Go test
	memory          outcome.Memory // what its guests have changed so far
	hasStoppedGuest bool
	runtimes        []openRuntime // one for each kind of guest in the world
	guests          []*guestClient
	guestServers    []guestServer
	delays          []*delays.Host
	guestProbe      deployment.Guest // nil: the probe is built in, or there is none
	clients         []builtInClient
	programs        *programs // what the built-in clients run, if they run any
	probe           *sim.Process
	writers         writers

	tape        *tape.Session    // nil without snapshots
	startup     *startupRequests // nil after the branch
	warmAt      clock.Span       // see measureWarmUp
	firstLeader int              // when the system was ready
	faultsOver  bool             // the time for faults has passed
	backingOff  bool             // a connection waits for a delayed retransmission
	stoppedAt   clock.Instant    // when all guest clients were told to stop
	firstStop   clock.Instant    // when the first was, after the faults
	finished    bool             // it has been judged
	lastLook    looks

	accesses    accesses // of programs to the resource outside the service
	trace       []outcome.TraceEvent
	warnings    []history.Warning
	earlyStops  []recorded.EarlyStop
	secrets     *secret.Set
	environment []string            // of this process when the run began
	exchanges   exchanges           // of the clients of a cluster, if the history is kept
	requests    *caveats.Observer   // nil unless guests use ZooKeeper
	unaimed     *caveats.Observer   // of the user's servers, if faults do not take them for its clients
	gate        *races.Gate         // nil unless faults reorder requests
	sampler     *divergence.Sampler // nil: nobody looks
}

// builtInClient is a client that is a state machine.
type builtInClient struct {
	process *sim.Process
	client  int
}

// build makes the world of a plan. Each server, each client and the probe is either built in or a guest.
func build(s *resolved.Scenario, p *resolved.Plan, o Options, b *guest.Bubble) *world {
	w := emptyWorld(*s, p)
	w.options, w.bubble, w.secrets = o, b, s.Secrets
	w.environment = secret.Environment()
	w.beginRoot(o.tape)
	w.observeEnsemble()
	reserveHistory(p, w.log)
	w.writers = writers{w: w, key: p.Key.Of("writer")}
	w.service = o.NewService(Access{
		World: w.sim, Pass: w.pass, Warn: w.warn, Check: func(f func()) error { return w.advance(f, 0) },
		Report: func(server int, f history.Fact) { w.guestServers[server-1].machine.Report(f) },
	})
	w.deploy()
	w.enableBackoff()
	w.populate()
	if o.History && len(w.runtimes) > 0 {
		w.log.Annotations = &recorded.Annotations{}
	}
	w.addGate()
	w.sim.AddSuccessor = (&successors{w: w}).add
	return w
}

func emptyWorld(s resolved.Scenario, p *resolved.Plan) *world {
	simulated := sim.New(p.Sim)
	simulated.LongestSession = s.LongestSession
	return &world{sim: simulated, log: simulated.Log, scenario: &s, plan: p}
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
	w.deployment.AddActions()
}

func (w *world) addServer(i int) {
	if w.scenario.Servers[i-1].Kind == nil {
		w.sim.AddServer(w.service.Server(i))
	} else {
		w.addGuestServer(i, w.sim.AddGuestServer())
	}
}

func (w *world) addClient(i int) {
	var boot sim.Boot
	switch {
	case w.scenario.Clients[i-1].Kind != nil:
		w.addGuestClient(i, w.sim.AddClient())
		return
	case w.programs != nil:
		boot = w.programs.boot(i)
	default:
		boot = w.service.Client(i, w.plan.OpsOf(i))
	}
	w.clients = append(w.clients, builtInClient{w.sim.AddClientProcess(boot), i})
}

func (w *world) addProbe() {
	switch {
	case w.scenario.Probe.Kind != nil:
		w.addGuestProbe(w.scenario.Probe)
	case w.scenario.System != nil && w.scenario.System.ProbesContainers:
		w.guestProbe = w.deployment.AddContainerProbe()
	case w.service.Probe != nil && w.scenario.Ensemble == 0:
		w.probe = w.sim.AddProcess(resolved.ProbeHost, w.bootProbe)
	}
}

// reserveHistory allocates about as much as the plan's operations will record, so that the history is seldom copied.
// Each server logs and applies a write, and one commits it.
func reserveHistory(p *resolved.Plan, log *history.Log) {
	ops := min(len(p.Ops), 1024)
	log.Ops = slices.Grow(log.Ops, ops+16)
	log.Facts = slices.Grow(log.Facts, ops*(2*p.Servers+1)+128)
}

func (w *world) bootProbe(env sim.Env, now clock.Now) (sim.Server, error) {
	return w.service.Client(runchecks.ProbeClient, w.service.Probe(now.Mono, w.scenario.Settle))(env, now)
}

func (w *world) startServers() {
	if boot := w.service.LocalServer; boot != nil {
		mustStart(w.sim.AddProcess(sim.ServerHost(1), boot))
	}
	for _, g := range w.guestServers {
		g.begin()
	}
	for _, p := range w.sim.Servers() {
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
		if !w.plan.IsIdle(c.client) {
			mustStart(c.process)
		}
	}
	for _, g := range w.guests {
		w.startGuestClient(g)
	}
}

// startGuestClient starts a client, unless it is idle or has started before the system was ready.
func (w *world) startGuestClient(g *guestClient) {
	if w.plan.IsIdle(g.client) || g.started {
		return
	}
	g.started = true
	if delay := w.plan.Habits.StartDelay(g.client, w.plan.Clients); delay > 0 {
		w.sim.Kernel.At(w.now().Add(delay), w.sim.Kernel.Register("staggered start", staggeredStart{g}), 0, 0)
		return
	}
	g.Start(w.plan.OpsOf(g.client))
}

func mustStart(p *sim.Process) {
	if err := p.Start(); err != nil {
		panic("runner: a client does not start: " + err.Error())
	}
}
