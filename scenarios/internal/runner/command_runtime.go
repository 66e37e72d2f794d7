package runner

import (
	"net/netip"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/etcdtap"
	"github.com/zoobreak/zoobreak/internal/host/machine"
	"github.com/zoobreak/zoobreak/internal/host/machine/fs"
	"github.com/zoobreak/zoobreak/internal/host/machine/record"
	"github.com/zoobreak/zoobreak/internal/host/machine/socket"
	"github.com/zoobreak/zoobreak/internal/host/trap"
	"github.com/zoobreak/zoobreak/internal/host/trap/budget"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/traffic/capture"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/driver"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads"
)

// RealProcess is the kind of guests that are commands.
var RealProcess = &Kind{Controlled: true, deterministic: true, tier: "process"}

// This is no part of the declaration, because the runtime refers to the kind.
func init() {
	RealProcess.open = func(w *world) guestRuntime { return &commandRuntime{w: w, budget: budget.New(budget.Default)} }
}

// commandRuntime implements guestRuntime for real processes.
type commandRuntime struct {
	w       *world
	budget  *budget.Budget
	guests  []*trap.Guest
	roles   []string // of each guest
	clients []*trap.Guest
	servers []*trap.Guest
	probe   *trap.Guest
	reached []history.Limit
	failure error
	echoTo  func(process, line string)

	transcripts []*transcript  // of each guest
	hosts       []capture.Host // likewise

	workload drivenWorkload
	leftOpen []history.Fact
	etcd     etcdtap.Observer

	containerProbe *containerProbe // may be nil

	diedAtStart bool // see history.End
}

// commandLines is how many lines of each incarnation the history keeps. Checkers read none of them.
const commandLines = 20_000

func (r *commandRuntime) add(spec guest.Spec, role Role) guestProcess {
	if s := r.w.scenario; spec.Index == runchecks.ProbeClient && s.isDriven(runchecks.ProbeClient) {
		role, spec.Instance = s.drivenRole(), s.drivenRole().Count+1
	} else if spec.Index == runchecks.ProbeClient {
		spec.Instance = 1
	}
	p, err := role.program(place{spec.Instance, spec.Host.Name(), spec.Servers}, r.w.plan.TimeZone, r.w.scenario.View)
	if err != nil {
		panic("runner: a command that was admitted cannot run any more: " + err.Error())
	}
	r.w.archives.apply(role.Name, p, r.w.plan.Rules.RelocatedArchives)
	if r.w.plan.LeanJVM && p.IsJava() {
		if p.MakeJVMLean(); spec.Index > 0 {
			p.CompileLater()
		}
	}
	c := r.config(spec, role, p)
	if spec.Supervisor != nil {
		r.w.supervise(&c, spec)
	}
	if spec.Index == runchecks.ProbeClient {
		c.HostName = hostName(r.w.ownHost(role.Name), spec.Instance)
	}
	if spec.Index > 0 && len(r.w.ensembleNames().Hosts) > 0 {
		c.Ensemble = connectStringVariable
	}
	if decode := c.Machine.Sockets.Tap; spec.Index > 0 && c.Ensemble == "" {
		r.etcd.Log = spec.Log
		c.Machine.Sockets.Tap = func(port net.Port) socket.Tap { return r.etcd.Tap(spec.Index, decode(port)) }
	}
	if o, ok := r.w.service.Hooks.(serverObserver); ok && spec.Supervisor != nil {
		o.Attach(spec.Instance, &c)
	}
	if r.w.scenario.isDriven(spec.Index) {
		return r.addDriven(spec, c)
	}
	g := trap.New(c)
	switch r.guests, r.roles = append(r.guests, g), append(r.roles, role.Name); {
	case spec.Index > 0:
		r.clients = append(r.clients, g)
	case spec.Index == runchecks.ProbeClient:
		r.probe = g
	default:
		r.servers = append(r.servers, g)
	}
	return commandGuest{g}
}

func (r *commandRuntime) config(spec guest.Spec, role Role, p *program.Program) trap.Config {
	name, secret := r.w.processName(role.Name, spec.Instance), role.mayKnowSecrets(p)
	if spec.Index == runchecks.ProbeClient && role.Name == driver.Role { // the history calls the workload's final reader so
		name = "probe"
	}
	r.hosts = append(r.hosts, capture.Host{Addr: netip.MustParseAddr(spec.Host.Name()), Name: name, Process: spec.Index, Secret: secret})
	return trap.Config{
		Program: p, HostName: ownName(p.Container, role.Name, spec.Instance), Points: spec.Points, CPU: private.Of(&spec).CPU,
		Date: r.w.plan.Date, Limit: r.reach, Abort: r.abort,
		Tape: r.w.tape, Budget: r.budget, Rules: r.w.plan.Rules, Finish: spec.Index > 0 && role.Command.Finish,
		Setup:      func(e *history.SetupError) bool { return r.setupFailed(e, role.Name) },
		Volumes:    r.w.volumesOf(role.Name),
		Jobs:       r.w.scenario.System.HasJobs(),
		Secret:     secret,
		Opened:     r.w.inputRecorder(),
		Root:       r.w.startsAsRoot(role.Name),
		Transcript: r.transcribe(spec.Name, r.w.hostNames()[spec.Index], role),
		Machine: machine.Config{
			Kernel: r.w.Kernel, Host: spec.Host, Key: r.w.plan.startupKey(spec), Disk: spec.Disk, Traits: r.w.traitsOf(spec),
			Record: record.Config{
				Log: spec.Log, Client: spec.Index, Name: spec.Name, Resource: spec.Resource, Elected: spec.Elected, Supervisor: spec.Supervisor,
				Lines: commandLines, Echo: func(line string) { r.print(spec.Name, line) },
			},
			Sockets: socket.Config{
				Names: r.names(spec, role.Name), Reset: spec.Reset, Tap: func(port net.Port) socket.Tap { return spec.Decode(spec.Log, spec.Index, port) },
			},
		},
	}
}

// addOperator adds a guest that runs steps: those of a start, or an action.
func (r *commandRuntime) addOperator(spec guest.Spec, role string) *trap.Guest {
	g := trap.New(r.config(spec, Role{Name: r.w.ownHost(role)}, &program.Program{View: r.w.scenario.View}))
	r.guests, r.roles = append(r.guests, g), append(r.roles, r.w.ownHost(role))
	return g
}

// ownHost returns what one of the simulator's hosts is called. With the name of a role of servers it would reach itself, and not them.
func (w *world) ownHost(name string) string {
	if !w.plan.Rules.SharedHostNames && slices.ContainsFunc(w.scenario.Servers, func(p Process) bool { return p.Name == name }) {
		return "zoobreak-" + name
	}
	return name
}

func (r *commandRuntime) names(spec guest.Spec, role string) socket.Names {
	clients := socket.Group{Each: "client"}
	for i := 1; i <= r.w.plan.Clients; i++ {
		clients.Hosts = append(clients.Hosts, sim.ClientHost(i))
	}
	names := socket.Names{Groups: append(socket.RoleGroups(spec.Roles), r.w.ensembleNames(), clients,
		socket.Group{Each: r.w.ownHost("probe"), Hosts: []string{ProbeHost}}, socket.Group{Each: r.w.ownHost("setup"), Hosts: []string{setupHost}})}
	names.Groups = append(names.Groups, r.w.taskNames()...)
	names.Named = r.w.serviceNames()
	if isService(r.w.scenario.System.ContainersOf(role)) && !r.w.plan.Rules.StoppedResolve {
		names.Hides = r.w.hidesStopped(spec)
	}
	if spec.DNS != nil {
		names.Faults = &spec.DNS.Faults
	}
	return names
}

func (r *commandRuntime) print(process, line string) {
	if complainsOfDate(line) {
		r.w.warn(r.w.dateTooEarly())
	}
	if r.echoTo != nil {
		r.echoTo(process, r.w.scenario.View.RealText(line))
	}
}

// maxLimits bounds the refused calls that a run reports. A program may try a new file name each time.
const maxLimits = 20

func (r *commandRuntime) reach(l history.Limit) (isNew bool) {
	if l.Kind == history.RealInput && r.w.sampler == nil { // it matters only where two runs are compared
		return false
	}
	if isNew = len(r.reached) < maxLimits && !slices.ContainsFunc(r.reached, l.Same); isNew {
		r.reached = append(r.reached, l)
	}
	return isNew
}

func (r *commandRuntime) abort(l history.Limit) {
	if r.failure == nil {
		r.failure = l
		r.w.Kernel.Stop()
	}
}

func (r *commandRuntime) effect(q resource.Request, reply resource.Reply) {
	for _, g := range r.guests {
		g.Effect(q, reply)
	}
}

func (r *commandRuntime) echo(f func(process, line string)) { r.echoTo = f }

func (r *commandRuntime) err() error { return r.failure }

func (r *commandRuntime) teardown() bool {
	for i, g := range r.guests {
		if g.Close(); r.w.archives.lists != nil {
			r.w.archives.lists[r.roles[i]] = append(r.w.archives.lists[r.roles[i]], g.TempFile(program.ClassList))
		}
	}
	r.w.dumpArchives()
	return true
}

// trappedCalls counts the system calls that the real processes have made.
func (w *world) trappedCalls() (n uint64) {
	if r, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		for _, g := range r.guests {
			n += g.Calls()
		}
	}
	return n
}

// endings says how the real processes of each role ended.
func (w *world) endings() (all outcome.Endings) {
	r, ok := w.runtimeOf(RealProcess).(*commandRuntime)
	if !ok {
		return nil
	}
	servers := w.scenario.Servers
	for i, role := range slices.Concat(servers, w.scenario.Clients) {
		if role.Command == nil || role.Instance != 1 {
			continue
		}
		e := outcome.RoleEnding{Role: role.Name, Server: i < len(servers)}
		e.MustFinish = !e.Server && role.Command.Finish
		if role.Name == driver.Role {
			e.Died = r.workload.deaths
		}
		for k, g := range r.guests {
			if !e.Server && r.roles[k] == role.Name && g.Terminated() {
				e.Terminated++
			}
			if e.Server && r.roles[k] == role.Name && g.HasListened() {
				e.Unread = w.scenario.System.MayBeUnreadReplica(role.Name)
			}
		}
		all = all.Add(outcome.Endings{e})
	}
	return all
}

// exitPatience is how long a program may take to end after SIGTERM. One that finishes its turn first may have to
// wait until the sessions of several others have expired.
const exitPatience = 2 * time.Minute

// awaitExits waits for the real processes that have been told to stop, and reports those that hang.
func (w *world) awaitExits(stoppedAt clock.Instant) (err error) {
	r, ok := w.runtimeOf(RealProcess).(*commandRuntime)
	if !ok {
		return nil
	}
	for slices.ContainsFunc(r.clients, (*trap.Guest).Alive) && w.Kernel.Now().Sub(stoppedAt) < exitPatience {
		if err = w.pass(time.Second); err != nil || w.Kernel.Stopped() {
			return err
		}
	}
	for _, g := range r.clients {
		if g.Alive() && g.Hangs(stoppedAt) && err == nil {
			err = w.pass(trap.StackTime)
		}
		g.RecordStacks()
	}
	return err
}

// commandGuest implements guestProcess. What it prints counts at once, also while it is isolated: holding a line back
// would block a thread that holds the locks of its runtime.
type commandGuest struct{ *trap.Guest }

func (g commandGuest) start([]workloads.Op) { g.Start() }

func (g commandGuest) clocks() sim.Clocks { return g.Clock() }

func (commandGuest) Hold() {}

func (commandGuest) Unhold() {}

// declared returns what the real processes of each role have declared.
func (w *world) declared() (all outcome.Declared) {
	if r, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		for i, g := range r.guests {
			all = all.Add(g.Declared(r.roles[i]))
		}
	}
	return all
}

// volumesOf returns the volumes that the processes of a role mount. The commands that check a system mount none.
func (w *world) volumesOf(role string) (all []trap.Volume) {
	if w.scenario.System == nil {
		return nil
	}
	if w.volumes == nil {
		w.volumes = map[string]*fs.Disk{}
	}
	for _, r := range w.scenario.System.Roles {
		for i := 0; r.Name == role && i < len(r.Volumes); i++ {
			v := r.Volumes[i]
			if w.volumes[v.Name] == nil {
				w.volumes[v.Name] = fs.New(fs.Config{Mode: fs.Volatile, Key: w.plan.Key.Of("volume").Of(v.Name)})
			}
			all = append(all, trap.Volume{Path: v.Path, Disk: w.volumes[v.Name]})
		}
	}
	return all
}

// startsAsRoot reports whether the programs of a role do. The commands that check a system never do.
func (w *world) startsAsRoot(role string) bool {
	s := w.scenario.System
	return s != nil && slices.ContainsFunc(s.Roles, func(r deploy.Role) bool { return r.Name == role && r.Root })
}
