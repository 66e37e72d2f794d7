package deployment

import (
	"net/netip"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/cover"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/resource"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// commandLines is how many lines of each incarnation the history keeps. Checkers read none of them.
const commandLines = 20_000

// Add makes a real process that has not started. Spec.Index says whether it is a client, a server or the probe.
func (d *Deployment) Add(spec guest.Spec, role resolved.Role) Guest {
	if s := d.scenario; spec.Index == runchecks.ProbeClient && s.IsDriven(runchecks.ProbeClient) {
		role, spec.Instance = s.DrivenRole(), s.DrivenRole().Count+1
	} else if spec.Index == runchecks.ProbeClient {
		spec.Instance = 1
	}
	at := place{spec.Instance, spec.Host.Name(), spec.Servers}
	if names := spec.ServerNames; names != nil {
		at.servers = names
	}
	if l := d.options.Launcher; l != nil {
		at.host, at.servers = "127.0.0.1", l.Servers(spec.Index)
	}
	if d.scenario.GoClients && spec.Index > 0 && !d.plan.Rules.GoClientsExpand { // its texts come from the user's shell
		verbatim := *role.Command
		verbatim.Verbatim, role.Command = true, &verbatim
	}
	p := d.prepare(spec, role, at, d.options.Archives)
	if d.options.Launcher == nil {
		cover.Instrument(p)
	}
	c := d.config(spec, role, p)
	d.addPrevious(&c, spec, role, at)
	if spec.Supervisor != nil {
		d.supervise(&c, spec, role)
	}
	if spec.Index == runchecks.ProbeClient {
		c.HostName = resolved.HostName(d.ownHost(role.Name), spec.Instance)
	}
	if spec.Index > 0 && len(d.ensembleNames().Hosts) > 0 {
		c.Ensemble = connectStringVariable
	}
	if spec.Index > 0 {
		c.Machine.Sockets.StandIn, c.Machine.Sockets.Intercept = d.standIn(), d.watchWrites(spec.Index)
		c.ClientBoots = d.plan.Root != nil && d.plan.Root.ClientBoots && d.successorOf(spec.Index) == nil
	}
	if decode := c.Machine.Sockets.Tap; spec.Index > 0 && c.Ensemble == "" {
		d.etcd.Log = spec.Log
		c.Machine.Sockets.Tap = func(port net.Port) socket.Tap { return d.etcd.Tap(spec.Index, decode(port)) }
	}
	if d.options.Attach != nil && spec.Supervisor != nil {
		d.options.Attach(-spec.Index, &c)
	}
	if d.scenario.IsDriven(spec.Index) {
		return d.addDriven(spec, c)
	}
	if spec.Index > 0 && (c.Ensemble != "" || d.restartsBesideServers()) {
		d.superviseClient(&c, spec.Index)
	}
	if d.scenario.GoClients && spec.Index > 0 {
		g := d.addGoClient(spec, c, at.servers)
		d.guests, d.roles = append(d.guests, g.guest), append(d.roles, role.Name)
		return g
	}
	g := trap.New(c)
	d.sim.AddRestartable(spec.Index, restartable{g, d, role.Name})
	switch d.guests, d.roles = append(d.guests, g), append(d.roles, role.Name); {
	case spec.Index > 0:
		d.clients = append(d.clients, g)
	case spec.Index == runchecks.ProbeClient:
		d.probe = g
	default:
		d.servers = append(d.servers, g)
	}
	return &commandGuest{g}
}

// prepare returns what a process of the role runs.
func (d *Deployment) prepare(spec guest.Spec, role resolved.Role, at place, archives Archives) *program.Program {
	p, err := programOf(role, at, d.plan.Rules.TimeZone, d.scenario.View)
	if err != nil {
		panic("deployment: a command that was admitted cannot run any more: " + err.Error())
	}
	if d.options.Launcher == nil {
		archives.apply(role.Name, p, &d.plan.Rules, spec.Index > 0)
		d.warnOfDebugger(p)
	}
	p.WarmsUp = d.warmsUp() && slices.Contains(d.scenario.System.CalledRoles(), role.Name)
	if !d.plan.Rules.PytestHidesErrors && slices.Contains(p.Args, "--zoobreak-inner") {
		p.Env = append(slices.Clip(p.Env), "ZOOBREAK_PRINTS_ERRORS=1") // each write can switch threads, so the plan decides
	}
	return p
}

func (d *Deployment) config(spec guest.Spec, role resolved.Role, p *program.Program) trap.Config {
	name, secret := d.processName(role.Name, spec.Instance), mayKnowSecrets(role, p)
	if spec.Index == runchecks.ProbeClient && role.Name == driver.Role { // the history calls the workload's final reader so
		name = "probe"
	}
	d.hosts = append(d.hosts, capture.Host{Addr: netip.MustParseAddr(spec.Host.Name()), Name: name, Process: spec.Index, Secret: secret})
	return trap.Config{
		Program: p, HostName: ownName(p.Container, role.Name, spec.Instance), Points: spec.Points, CPU: spec.CPU,
		Date: d.plan.Date, Limit: d.reach, Abort: d.abort, Delays: spec.Delays,
		Tape: d.options.Tape, Budget: d.budget, Rules: d.plan.Rules, Finish: spec.Index > 0 && role.Command.Finish,
		Setup:      func(e *history.SetupError) bool { return d.setupFailed(e, role.Name) },
		Volumes:    append(d.carriedVolumes(role.Name, spec.Index), d.volumesOf(role.Name)...),
		Jobs:       d.scenario.System.HasJobs(),
		Launcher:   d.options.Launcher,
		Forecasts:  d.options.Forecasts,
		Secret:     secret,
		Mask:       d.liveMask,
		Covered:    cover.GoCollector(),
		Sites:      d.sites,
		Opened:     d.inputRecorder(),
		Root:       d.startsAsRoot(role.Name),
		Transcript: d.transcribe(spec.Name, d.hostNames()[spec.Index], role),
		Machine: machine.Config{
			Kernel: d.sim.Kernel, Host: spec.Host, Key: d.plan.StartupKey(spec), Disk: spec.Disk, Traits: d.plan.TraitsOf(spec),
			Record: record.Config{
				Log: spec.Log, Client: spec.Index, Name: spec.Name, Resource: spec.Resource, Elected: spec.Elected, Supervisor: spec.Supervisor,
				Lines: commandLines, UsesZooKeeper: role.UsesZooKeeper, Echo: func(line string) { d.print(spec.Name, line) },
			},
			Sockets: socket.Config{
				Names: d.names(spec, role.Name), Reset: spec.Reset, Tap: func(port net.Port) socket.Tap { return spec.Decode(spec.Log, spec.Index, port) },
			},
		},
	}
}

// addOperator adds a guest that runs steps: those of a start, or an action.
func (d *Deployment) addOperator(spec guest.Spec, role string) *trap.Guest {
	g := trap.New(d.config(spec, resolved.Role{Name: d.ownHost(role)}, &program.Program{View: d.scenario.View}))
	d.guests, d.roles = append(d.guests, g), append(d.roles, d.ownHost(role))
	return g
}

// ownHost returns what one of the simulator's hosts is called. With the name of a role of servers it would reach itself, and not them.
func (d *Deployment) ownHost(name string) string {
	if !d.plan.Rules.SharedHostNames && slices.ContainsFunc(d.scenario.Servers, func(p resolved.Process) bool { return p.Name == name }) {
		return "zoobreak-" + name
	}
	return name
}

func (d *Deployment) names(spec guest.Spec, role string) socket.Names {
	clients := socket.Group{Each: "client"}
	for i := 1; i <= d.plan.Clients; i++ {
		clients.Hosts = append(clients.Hosts, sim.ClientHost(i))
	}
	names := socket.Names{Groups: append(socket.RoleGroups(spec.Roles), d.ensembleNames(), clients,
		socket.Group{Each: d.ownHost("probe"), Hosts: []string{resolved.ProbeHost}}, socket.Group{Each: d.ownHost("setup"), Hosts: []string{setupHost}})}
	names.Groups = append(names.Groups, d.taskNames()...)
	names.Named, names.Deployed, names.Own = d.ServiceNames(), &d.deployedNames, spec.Host.Name()
	if isService(d.scenario.System.ContainersOf(role)) && !d.plan.Rules.StoppedResolve {
		names.Hides = d.hidesStopped(spec)
	}
	if spec.DNS != nil {
		names.Faults = &spec.DNS.Faults
	}
	return names
}

func (d *Deployment) print(process, line string) {
	if complainsOfDate(line) {
		d.warnedOfDate = true
		d.world.Warn(d.dateTooEarly())
	}
	if d.echoTo != nil {
		d.echoTo(process, d.scenario.View.RealText(line))
	}
}

// maxLimits bounds the refused calls that a run reports. A program may try a new file name each time.
const maxLimits = 20

func (d *Deployment) reach(l history.Limit) (isNew bool) {
	if l.Kind == history.RealInput && !d.options.RealInputs {
		return false
	}
	if isNew = len(d.reached) < maxLimits && !slices.ContainsFunc(d.reached, l.Same); isNew {
		d.reached = append(d.reached, l)
	}
	return isNew
}

func (d *Deployment) abort(l history.Limit) { d.fail(l) }

// fail ends the run, unless it has failed already.
func (d *Deployment) fail(err error) {
	if d.failure == nil {
		d.failure = err
		d.sim.Kernel.Stop()
	}
}

// Effect is called when a request takes effect at the outside resource.
func (d *Deployment) Effect(q resource.Request, reply resource.Reply) {
	for _, g := range d.guests {
		g.Effect(q, reply)
	}
}

// Echo passes every line of output to f from now on.
func (d *Deployment) Echo(f func(process, line string)) { d.echoTo = f }

// Err returns why a process has stopped the kernel, or nil.
func (d *Deployment) Err() error { return d.failure }

// Teardown ends all processes. Nothing of them is ever left.
func (d *Deployment) Teardown() bool {
	for i, g := range d.guests {
		g.Close()
		cover.Collect(g)
		d.options.Archives.collect(d.roles[i], g.TempFile)
	}
	d.dumpArchives()
	return true
}

// volumesOf returns the volumes that the processes of a role mount. The commands that check a system mount none.
func (d *Deployment) volumesOf(role string) (all []trap.Volume) {
	if d.scenario.System == nil {
		return nil
	}
	for _, v := range d.scenario.System.RoleNamed(role).Volumes {
		all = append(all, d.volume(v))
	}
	return all
}

// volume makes the file system of a name at its first use.
func (d *Deployment) volume(v deploy.Volume) trap.Volume {
	if d.volumes == nil {
		d.volumes = map[string]*fs.Disk{}
	}
	if d.volumes[v.Name] == nil {
		d.volumes[v.Name] = fs.New(fs.Config{Mode: fs.Volatile, Key: d.plan.Key.Of("volume").Of(v.Name)})
	}
	return trap.Volume{Path: v.Path, Disk: d.volumes[v.Name]}
}

// startsAsRoot reports whether the programs of a role do. The commands that check a system never do.
func (d *Deployment) startsAsRoot(role string) bool {
	s := d.scenario.System
	return s != nil && slices.ContainsFunc(s.Roles, func(r deploy.Role) bool { return r.Name == role && r.Root })
}
