package trap

import (
	"net/netip"
	"slices"
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/clock/simclock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
	"github.com/zoobreak/zoobreak/sim/internal/stacks/points"
	"github.com/zoobreak/zoobreak/sim/resource"
)

// Guest is the program on one simulated machine, through all its incarnations.
type Guest struct {
	config   Config
	kernel   *kernel.Kernel
	actor    kernel.Actor
	clock    *simclock.Clock
	storage  storage
	stopped  bool         // it has been told to stop
	overran  bool         // it had to finish, or the probe to succeed, and did not in time
	attempt  *record.Call // the probe's current one
	calls    uint64
	sigterm  bool              // it was still running when it was told to stop
	divert   func(line string) // if set, takes all output: see Stacks
	branch   *rng.Key          // nil until Reseed
	versions versions
	conduct
	script   scriptWatch
	commands commandTally
	setup    setup

	background  []recorded.BackgroundCrash
	dialedHosts []netip.Addr
	buildTool   string
	printing    *processes.Step  // of the line that is being read, if it has a call site
	sites       *processes.Guest // nil unless call sites are collected

	pointsProblem recorded.UnreadRuntime
	unreadPythons []*points.Finder // that could not read their processes at first

	// The latest incarnation.
	machine    *machine.Machine
	host       incarnation // nil before the first start
	alive      bool
	restarting func(killed bool) // set from the stop signal of a graceful restart until its end
	signalKept SignalKept
	step       *Step // runs in place of the program
	ports      []dialedPort
	dialers    map[*socket.Socket]string // the Go package behind each pending connection to ZooKeeper
	taps       []*tap
	breaks     []clock.Instant // see ErrorExit
	reader     *lines.Reader
	printer    uint64 // the thread whose line is being read, or 0
	inListener bool   // a client library calls listeners on that thread
	errors     lines.Errors
	tests      lines.TestReport
	output     tail
	refusals   refusals
	signalled  []syscall.Signal // by an operator
	waitsSince clock.Instant    // for its lock; Never: it does not
	dump       *lines.Dump      // reads the stacks that it has been asked for
	dumps      []processDump    // the same, for each process
	askedAt    clock.Instant
	hang       *history.ProcessFailure // is recorded when the stacks have been read

	closesAtExit bool // the descriptors of a process that has ended are being closed
}

// BuildTool returns the name of a tool like make that the guest has run while the times of files were hidden, or "".
func (g *Guest) BuildTool() string { return g.buildTool }

// PointsProblem returns a JVM whose threads could not be delayed at all the points in its code.
func (g *Guest) PointsProblem() (_ recorded.UnreadRuntime, found bool) {
	return g.pointsProblem, g.pointsProblem.Name != ""
}

// UnreadPython returns a Python whose threads were delayed although their stacks could never be read.
func (g *Guest) UnreadPython() (_ recorded.UnreadRuntime, found bool) {
	for _, f := range g.unreadPythons {
		if f.UnreadPython.Name != "" {
			return f.UnreadPython, true
		}
	}
	return recorded.UnreadRuntime{}, false
}

// Terminated reports whether Stop found it running.
func (g *Guest) Terminated() bool { return g.sigterm }

// Calls returns how many trapped system calls all its incarnations have completed.
func (g *Guest) Calls() uint64 { return g.calls }

// New returns a guest that has not started.
func New(c Config) *Guest {
	m := c.Machine
	g := &Guest{config: c, kernel: m.Kernel}
	if c.Previous != nil {
		g.versions.own = c.Program
		g.SelectVersion(!c.StartsUpgraded)
		g.config.Program = g.versions.next
	}
	g.clock = simclock.New(m.Kernel, m.Host.Name(), nil, func() { g.host.run() })
	g.actor = m.Kernel.Register("program "+m.Record.Name, g)
	g.reader = lines.NewReader(c.Program.Patterns, g.isServer())
	g.reader.MatchRealPaths(g.paths())
	g.errors.Levels.CommonOnly, g.errors.Levels.FirstWord = c.Rules.FewerLogLevels, c.Rules.FirstWordIsLevel
	if c.Rules.NoLoggedDeclarations {
		g.reader.IgnoreLoggers()
	}
	if c.Rules.LaxStatements {
		g.reader.KeepOlderValues()
	}
	if c.Rules.DroppedAssertions {
		g.reader.RequireStrictSDK()
	}
	if !c.Jobs {
		g.reader.RefuseJobs()
	}
	m.Sockets.Tap, m.Sockets.Dialed = g.newTap, g.dialed
	m.Sockets.TapAccepted = g.accepting(m.Sockets.TapAccepted)
	if c.Launcher == nil {
		connectSockets(g, &m.Sockets)
	}
	g.machine = machine.Boot(m)
	g.install()
	if !g.runsUsersCode() {
		g.config.Delays = nil
	}
	g.collectSites()
	return g
}

// Clock returns the machine's clock, for faults.
func (g *Guest) Clock() *simclock.Clock { return g.clock }

// Number returns the guest's number in the history.
func (g *Guest) Number() int { return g.config.Machine.Record.Client }

func (g *Guest) isServer() bool { return g.config.Machine.Record.Supervisor != nil }
func (g *Guest) isProbe() bool {
	return !g.isServer() && !g.machine.Record.IsClient() && g.config.Operator == nil
}

// Start runs the first incarnation, or the next one. After Stop it does nothing.
func (g *Guest) Start() {
	if g.stopped {
		return
	}
	if g.host != nil {
		g.machine, g.reader, g.ports = g.machine.Next(), g.reader.Next(), nil
	}
	g.beginVersion()
	g.signalKept = NotKept
	g.waitsSince, g.tests, g.signalled = clock.Never, lines.TestReport{}, nil
	g.output, g.refusals, g.breaks, g.startedAt = tail{}, nil, nil, g.kernel.Now()
	g.dialers = map[*socket.Socket]string{}
	g.script.restart()
	g.machine.Record.Start()
	g.transcribe("[simulator] the program starts")
	if g.isProbe() {
		g.attempt = &record.Call{Op: history.Op{Kind: history.Probe, Process: -1}}
		g.machine.Record.Do(g.attempt)
	}
	h, err := g.startIncarnation()
	if err != nil {
		g.cannotStart(err.Error())
		return
	}
	g.host, g.alive = h, true
}

// DialedHosts returns the hosts that any incarnation has tried to connect to.
func (g *Guest) DialedHosts() []netip.Addr { return g.dialedHosts }

func (g *Guest) dialed(s *socket.Socket, to netip.AddrPort, errno syscall.Errno) {
	if host := to.Addr().Unmap(); !slices.Contains(g.dialedHosts, host) {
		g.dialedHosts = append(g.dialedHosts, host)
	}
	d := record.Dialed{To: net.MakeAddr(to.Addr().Unmap().String(), net.Port(to.Port())), Library: g.dialers[s]}
	delete(g.dialers, s)
	if c := g.config.Companion; c != nil {
		d.Library = c.Dialed(s, d.To, errno == 0)
	}
	if errno != 0 {
		d.Error = errno.Error()
		g.refusals.survive()
	} else {
		g.wentOn()
		g.connected(s, to)
	}
	g.machine.Record.Do(d)
	if g.config.Dialed != nil {
		g.config.Dialed(to.Addr().Unmap(), errno)
	}
	const clientPort = 2181 // the default of every client library
	if variable := g.config.Ensemble; variable != "" && errno == syscall.ECONNREFUSED && to.Addr().Unmap().IsLoopback() && to.Port() == clientPort {
		g.abort("dials "+string(d.To)+", but the servers are on other simulated hosts", "give its client the connect string in the environment variable "+variable)
	}
}

func (g *Guest) newTap(port net.Port) socket.Tap {
	inner := g.config.Machine.Sockets.Tap(port)
	if inner == nil {
		return nil
	}
	g.taps = append(slices.DeleteFunc(g.taps, func(t *tap) bool { return t.broken }), &tap{Tap: inner, guest: g, losesNothing: g.config.Rules.LostMessagesArrive})
	return g.taps[len(g.taps)-1]
}

// tap remembers whether a connection has ended, so that the death of the program can end the others.
type tap struct {
	socket.Tap
	guest        *Guest
	broken       bool
	losesNothing bool
}

// Lost implements socket.LossyTap.
func (t *tap) Lost() bool {
	lossy, ok := t.Tap.(socket.LossyTap)
	return ok && !t.losesNothing && lossy.Lost()
}

func (t *tap) Broken(at clock.Instant) {
	if !t.broken {
		t.broken = true
		t.guest.noteBreak(at)
		t.Tap.Broken(at)
	}
}

// Alive reports whether the program has started, and has neither ended nor been killed.
func (g *Guest) Alive() bool { return g.alive }

// Declares reports whether the program is alive and has made a declaration.
func (g *Guest) Declares() bool { return g.alive && g.machine.Record.HasDeclared() }

// Kill ends the incarnation as SIGKILL does. The world sees to its connections.
func (g *Guest) Kill() {
	if g.host != nil && !g.host.ended() {
		g.transcribe("[simulator] the program is killed")
		g.unhandled().Forget(recorded.FutureTask) // it might have read those yet
	}
	g.RecordFailedTests()
	g.alive = false
	g.machine.Record.Kill()
	g.release()
	g.endRestart(true)
}

func (g *Guest) release() {
	for _, t := range g.taps {
		t.Broken(g.kernel.Now())
	}
	if g.host != nil {
		g.began = g.began || g.host.diskWritten()
		g.host.close()
	}
	g.clock.Off()
}

// Pause lets no thread run until Resume.
func (g *Guest) Pause() {
	if g.alive {
		g.host.pause()
	}
}

// Resume returns how many threads run late.
func (g *Guest) Resume() (late int) {
	if !g.alive {
		return 0
	}
	return g.host.resume()
}

// The guest's events in the kernel.
const (
	sendTerminate int32 = iota
	probeAgain
)

// Stop sends SIGTERM, once. A program that is waiting for its lock first prints its stacks: the signal would hide where it hangs.
func (g *Guest) Stop() {
	if g.stopped {
		return
	}
	if g.stopped = true; !g.alive {
		return
	}
	g.sigterm = true
	now := g.kernel.Now()
	g.noteStall()
	if g.waitsSince <= now.Add(-longWait) && g.askForStacks(anyRuntime) {
		now = now.Add(StackTime)
	}
	g.kernel.At(now, g.actor, sendTerminate, 0)
}

// Fire implements kernel.Handler.
func (g *Guest) Fire(kind int32, _ uint64) {
	switch {
	case kind == probeAgain:
		g.config.Machine.Host.Kill()
		g.Start()
	case g.alive:
		g.RecordStacks()
		g.transcribe("[simulator] the program is sent " + g.stopSignalName())
		g.noteRequest()
		g.host.terminate()
	}
}

// Describe implements kernel.Describer.
func (g *Guest) Describe(kind int32, _ uint64) string {
	if kind == probeAgain {
		return "the probe runs again"
	}
	return "SIGTERM"
}

// Effect must be called when a request takes effect at the outside resource.
func (g *Guest) Effect(q resource.Request, reply resource.Reply) { g.machine.Effect(q, reply) }

// Close ends the guest for good. No real process is left when it returns.
func (g *Guest) Close() {
	g.stopped, g.alive = true, false
	if g.host != nil {
		g.host.close()
	}
}
