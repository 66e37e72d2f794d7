package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/simdisk"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/view"
	"github.com/zoobreak/zoobreak/workloads"
)

// forRunner resolves the scenario.
func (b *binding) forRunner(v *view.View) *resolved.Scenario {
	s, p := b.scenario, b.plan
	service, checks := s.service(), s.GuestChecks
	r := &resolved.Scenario{
		Name: s.Name, Probe: service.probeRole().forRunner(), Kinds: b.kind.guests,
		RoleHosts: s.roleHosts, Addresses: b.serverAddresses(), Port: service.Port, Decode: service.Decode, Outside: s.Outside, System: s.System,
		Startup: resolved.Startup{KnowsReadiness: s.knowsReadiness(), HasSteps: s.hasSteps(), ProbeServes: b.probeServes()},
		Session: s.Session, Settle: s.Settle, Backoff: b.backoff(), DefaultSettle: s.hasDefaultSettle(), AtEnd: s.AtEnd, AllChecks: s.Settings.AllChecks,
		GuestChecks: resolved.GuestChecks{Patience: checks.Patience, Converge: checks.Converge, Failed: checks.Failed},
	}
	r.GuestChecks.Strict = s.Settings.KnownDefects || s.Settings.Expect != ""
	r.View, r.Ensemble, r.GoClients = v, b.observedEnsemble(), s.HasGoProcesses()
	r.Names, r.LongestSession, r.Quorum = b.serverNames(), b.longestSession(), b.quorum()
	r.Stock = resolved.Stock{Refusals: p.Knobs.StockWarnings, ShortSessions: p.Knobs.StockWarnings && p.Knobs.MinSession == 0}
	r.Startup.ServersStartLate, r.Startup.EarlyRoles = b.startsServersLate(), p.EarlyRoles
	r.Secrets, r.Arguments = s.secrets(), s.argumentTexts()
	r.DelayedPackages, r.Roles = p.Packages, b.clientRoles()
	r.Properties, r.Successors = b.awaitedProperties(), b.successors()
	r.AwaitsSilence = !b.rules.SilenceUnawaited && (!b.rules.WaitsOnlyIfStrict || p.StrictWaits || s.Settings.StrictWaits)
	if r.GuestChecks.Converge > 0 && !p.GuestServers { // the test has chosen it for outages of seconds
		r.GuestChecks.Converge += 2 * r.Backoff
	}
	if !s.HasInProcessGuests() && !r.GoClients && !b.rules.FixedPropertyTimes {
		r.GuestChecks.LeastConverge = s.Settings.Settle
	}
	if r.GuestChecks.LeastConverge > 0 && !b.rules.SettleHidesExpected {
		r.GuestChecks.Expects = s.expects
	}
	if !p.GuestServers { // their settle time is mostly for restarts, and the recovery time begins only after those
		r.GuestChecks.LeastRecovery = r.GuestChecks.LeastConverge
	}
	r.Probe.Kind, r.Probe.Probe = b.kind.probe, service.GuestProbe
	for i := 1; i <= p.Servers; i++ {
		role, instance := roleOf(service.Roles, i)
		r.Servers = append(r.Servers, p.process(role, instance, b.serverTraits(role)))
	}
	for i := 1; i <= p.Clients; i++ {
		role, instance := s.clientRole(i)
		r.Clients = append(r.Clients, p.process(role, instance, b.clientTraits(role)))
	}
	for i := range r.Ensemble {
		if c := r.Servers[i].Command; c != nil {
			c.Patterns = nil // the observer of Apache's servers reports who leads
		}
	}
	b.configureApacheBeside(r.Servers)
	for _, w := range checks.Writes {
		r.GuestChecks.Writes = append(r.GuestChecks.Writes, resolved.Write(w))
	}
	return r
}

func (p *Plan) process(r Role, instance int, traits resolved.Traits) resolved.Process {
	role := r.forRunner()
	role.Traits = traits
	if role.Command != nil {
		role.Command.Finish = p.mustFinish(r)
	}
	return resolved.Process{Role: role, Instance: instance}
}

func (s *Scenario) commandsForRunner() (all []resolved.Role) {
	for _, r := range s.commandRoles() {
		all = append(all, r.forRunner())
	}
	return all
}

func (r Role) forRunner() resolved.Role {
	role := resolved.Role{
		Name: r.Name, Count: r.Count, Kind: r.kind(), Run: r.Run, RunOps: r.RunOps,
		Disk: r.Disk && r.admitDisk(r.kind()) == nil, SyncCommitsName: r.SyncCommitsName,
	}
	if c := r.Command; c != nil {
		role.Command = &resolved.Command{Args: c.Args, Env: c.Env, Dir: c.Dir, Files: c.Files, Containers: c.Containers}
		for _, p := range c.Patterns {
			role.Command.Patterns = append(role.Command.Patterns, resolved.Pattern(p))
		}
		if c.Previous != nil {
			role.Command.Previous = r.onPrevious().forRunner().Command
		}
	}
	return role
}

// planForRunner resolves the plan.
func (b *binding) planForRunner() *resolved.Plan {
	p := b.plan
	return &resolved.Plan{
		Sim: sim.Config{
			Noise: p.Noise.intervals(), Link: sim.LocalLink, TCP: p.Knobs.tcp(), Mixed: p.Mixed, Observers: p.Observers, Spares: p.Spares,
			Disk: simdisk.Config{Sync: sim.OrdinaryHDD, Append: p.Knobs.append(), Sector: p.Knobs.Sector}, Survives: b.scenario.service().Survives, Beyond: p.Beyond,
			Session: time.Duration(p.Session), Duration: time.Duration(p.Duration), DiskImage: p.DiskImage, Roles: b.faultRoles(),
		},
		Seed: p.Seed, Key: p.Noise.First(), Root: p.Root, Servers: p.Servers, Clients: p.Clients, Idle: p.Idle,
		Duration: time.Duration(p.Duration), Date: p.startDate(), Schedule: p.Schedule, Faults: p.Faults, Lasting: p.lasting(), Ops: p.Ops,
		Rules: b.rules, Driven: p.Driven, AwaitProgress: p.AwaitProgress, FollowSessions: p.FollowSessions, TCPBackoff: p.Knobs.TCPBackoff,
		AimsAtZooKeeper: p.AimsAtZooKeeper, Previous: p.Previous, Lull: p.Lull, Habits: p.Habits,
	}
}

// newService tells the service about a new world, and starts the checkers that judge facts as they are recorded.
func (b *binding) newService(o Options, a runner.Access) runner.Service {
	s, p := b.scenario, b.plan
	service, set, about := s.service(), b.checkers(), p.world()
	about.Asked, about.Log, about.Marks = o.Asked, a.World.Log, invariant.Collect(b.marks()...)
	about.Guests, about.hasCommands = b.kind.guestClients, b.kind.commands
	about.initial, a.World.Log.Initial, about.sweepsByKnob = s.Initial, b.initialOf(), len(s.Workloads) > 0
	a.World.Log.ServerWaits = b.awaitsServers()
	a.World.Log.HoldRules = !b.rules.FewerHoldRules
	a.World.Log.BroadWaits = b.rules.BroadWaits
	a.World.Log.FewerStarts = b.rules.SilenceUnawaited
	if len(s.properties().OfTree) > 0 {
		about.Guests, a.World.Log.WholeData = true, true
	}
	about.hasTTLNodes = about.hasCommands || b.kind.guestClients && !b.rules.NoTTLForGoGuests
	about.answersWords = about.hasCommands && !b.rules.NoFourLetterWords
	about.shortConf, about.hasGuestModes = b.rules.ShortConf, b.hasGuestModes()
	about.realTime = p.realTime
	about.longestSession = b.longestSession()
	about.MaxSessions = p.Knobs.maxSessions(p.Servers, about.longestSession)
	a.World.Log.Warnings = b.ignoredSettings()
	var hooks runner.Hooks = runner.NoHooks{}
	if service.hooks != nil {
		hooks = service.hooks.prepare(b, a, &about)
	}
	if s.System.Ensemble() > 0 {
		service, hooks = b.withEnsemble(a, &about)
	}
	set.watch(about)
	return runner.Service{
		Server: func(id int) sim.Boot { return service.Server(about, id) },
		Client: func(id int, ops []workloads.Op) sim.Boot { return service.Client(about, id, ops) },
		Probe:  service.Probe, Programs: b.programs(about), Hooks: hooks, LocalServer: p.localServer(),
		Judge: func(log *history.Log, out *outcome.Outcome) {
			out.Marks = about.Marks.Counts()
			s.System.ExcuseUnconnected(log, out, func(server int) bool { return a.World.Net.HasConnected(sim.ServerHost(server)) })
			set.judge(log, out, o)
		},
		Recheck: b.recheck,
	}
}

// world returns what a service may know of the plan's world, without the parts that belong to one run.
func (p *Plan) world() World {
	k := p.Knobs
	w := World{
		Observers: p.Observers, Spares: p.Spares, Session: time.Duration(p.Session), Modes: p.Modes,
		SnapshotEvery: k.SnapshotEvery, CommitLog: k.CommitLog, ContainerCheck: time.Duration(k.ContainerCheck),
		FirstCounter: k.FirstCounter, FirstSequence: k.FirstSequence, FirstVersion: k.FirstVersion,
		SendChunk: k.SendChunk, SendAhead: k.SendAhead, MaxFrame: k.MaxFrame, MaxSessions: k.maxSessions(p.Servers, 0), Bugs: p.Bugs, knobs: k,
	}
	for i := 1; i <= p.Servers; i++ {
		w.Servers = append(w.Servers, sim.ServerHost(i))
	}
	return w
}

// serverAddresses returns where guests find the servers: those of the service, or the ensemble that runs beside them.
func (b *binding) serverAddresses() (all []string) {
	hosts, port := b.plan.Servers, b.scenario.service().Port
	if n := b.scenario.System.Ensemble(); n > 0 {
		hosts, port = n, ownService.Port
	}
	for i := 1; i <= hosts && port != 0; i++ {
		all = append(all, string(net.MakeAddr(sim.ServerHost(i), port)))
	}
	return all
}

// roleHosts returns the hosts of each role of guests.
func (s *Scenario) roleHosts() map[string][]string {
	hosts := map[string][]string{}
	add := func(roles []Role, host func(int) string) {
		for i := 1; i <= count(roles); i++ {
			r, _ := roleOf(roles, i)
			hosts[r.Name] = append(hosts[r.Name], host(i))
		}
	}
	add(s.service().Roles, sim.ServerHost)
	add(s.Roles, sim.ClientHost)
	return hosts
}

// faultRoles returns the roles as faults see them.
func (b *binding) faultRoles() (all []sim.Role) {
	s := b.scenario
	if s.System == nil || b.rules.ServersAreOneGroup {
		return nil
	}
	for _, r := range s.System.Roles {
		role := sim.Role{Spared: r.Spared, Dependency: r.Dependency}
		if r.Server {
			role.Servers = slices.DeleteFunc(s.System.Numbers(r), func(n int) bool { return n > b.plan.Servers })
		} else {
			role.Clients = s.System.Numbers(r)
		}
		all = append(all, role)
	}
	return all
}

// lasting is the plan's lasting faults, with their times counted as those of the others are.
func (p *Plan) lasting() []fault.Clause {
	all := slices.Clone(p.Lasting)
	for i := range all {
		all[i].At += p.Duration
	}
	return all
}

// backoff is how much longer than usual a program may need after the faults of a plan that was lengthened for an outage.
// One that doubles its pauses can wait for as long as the outage lasted, and TCP does so too.
func (b *binding) backoff() time.Duration {
	p := b.plan
	applies := p.GuestServers || !b.rules.BackoffOnlyInClusters
	if !applies || !p.FollowSessions || p.Duration <= clock.Span(b.usualDuration()) {
		return 0
	}
	var longest clock.Span
	for _, c := range p.Faults {
		if !c.UntilTakeover { // it extends the run by itself
			longest = max(longest, min(c.For, p.Duration))
		}
	}
	return time.Duration(longest)
}

// usualDuration is the duration of a plan that was not lengthened.
func (b *binding) usualDuration() time.Duration {
	s := b.scenario
	if s.System != nil && s.System.FixedDuration > 0 && b.rules.FixedDefaultDuration {
		return s.System.FixedDuration
	}
	return s.Duration
}

// processes names the processes of a plan for reports. It is nil if they have no roles.
func (b *binding) processes() *outcome.Processes {
	s := b.scenario
	service := s.service()
	if len(service.Roles)+len(s.Roles) == 0 || s.HasGoProcesses() { // the user has not named their role
		return nil
	}
	names := func(roles []Role, n int) (all []string) {
		for i := 1; i <= min(n, count(roles)); i++ {
			r, _ := roleOf(roles, i)
			all = append(all, r.Name)
		}
		return all
	}
	all := &outcome.Processes{Service: service.Name, Servers: names(service.Roles, b.plan.Servers), Clients: names(s.Roles, b.plan.Clients)}
	for _, next := range b.successors() {
		if next.Number < 0 {
			all.Servers = append(all.Servers, next.Role)
		} else {
			all.Clients = append(all.Clients, next.Role)
		}
	}
	return all
}
