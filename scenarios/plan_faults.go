package scenarios

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// forPatterns describes the scenario to the table of fault patterns.
func (d *draft) forPatterns(seed uint64) *patterns.System {
	s, p := d.scenario, d.plan
	system := d.describe(s.storySystem(seed))
	system.Menu, system.PlanMenu = s.Faults, s.MenuFor(p)
	system.Servers, system.Clients, system.Roles = s.Servers, s.Clients, s.targetRoles()
	system.GuestServers, system.GuestClients = p.GuestServers, d.kind.guestClients
	system.Serves = s.service().traits().Serves
	system.UnknownTimeouts = s.unknownGuests
	system.Defaults, system.HealsQuorum = s.Production, s.Core
	system.ControlledServers = d.kind.servers.Controlled()
	if s.detailed && !s.RecordsFrames && len(d.kind.guests) == 0 {
		system.RecipeCalls = p.Ops
	}
	if s.Troubles != nil {
		system.Tailor = func(key rng.Key, basic []fault.Clause) []fault.Clause { return s.Troubles(key, p, basic) }
	}
	if s.System == nil {
		return system
	}
	for _, a := range s.System.Actions {
		system.Actions = append(system.Actions, patterns.Action{Name: a.Name, Kind: a.Kind(), Targets: s.System.TargetsOf(a)})
	}
	if s.System.StartupCrashes {
		system.CrashAtStartup = s.System.Exposed(true)
	}
	return system
}

// describe adds to a description what holds whichever servers the faults are for.
func (d *draft) describe(system *patterns.System) *patterns.System {
	s, p := d.scenario, d.plan
	system.Gate, system.Usual, system.Settle = s.gate(), s.Duration, s.Settle
	system.UsesZooKeeper, system.Writer = d.aimsAtRequests(), len(s.GuestChecks.Writes) > 0
	asked := s.Settings
	system.Thorough, system.Threads = asked.Has(settings.Thorough), asked.Has(settings.Threads)
	system.PausesClients = asked.Has(settings.Pauses) && !p.GuestServers
	system.KillsClients = asked.Has(settings.Kills) && !p.GuestServers
	system.LostReplies = s.losesReplies()
	system.Strong, system.Deployed = s.isStrong, d.deployedRoles()
	if system.Threads || system.Thorough {
		system.Threaded = d.threadedHosts()
		system.EndlessStartup = p.hasNoService() && !slices.ContainsFunc(s.Roles, Role.marksItsTest)
	}
	return system
}

// storySystem returns the part of that description on which the faults of the Story depend.
func (s *Scenario) storySystem(seed uint64) *patterns.System {
	system := &patterns.System{Name: s.Name}
	if s.Story != nil {
		system.SetStory(s.Story(rng.New(seed).Of(s.Name).Of("story")))
	}
	return system
}

// targetRoles returns the roles of the user's own servers that are not spared.
func (s *Scenario) targetRoles() (all []patterns.Role) {
	server := 0
	for _, r := range s.service().Roles {
		role := patterns.Role{Needed: s.System.IsNeeded(r.Name)}
		for range min(r.Count, s.Servers-server) {
			server++
			role.Servers = append(role.Servers, server)
		}
		if len(role.Servers) > 0 && s.System.IsTarget(r.Name) {
			all = append(all, role)
		}
	}
	return all
}

// setFaults gives a new plan the faults that the patterns have drawn, as far as they are allowed.
func (d *draft) setFaults(drawn patterns.Drawn) {
	s, p := d.scenario, d.plan
	// Fix may adapt the operations to the faults, so it must not see those that the gate removes.
	gate := d.gate()
	if s.unknownGuests {
		gate.Contract = &patterns.Contract{Usual: s.Duration, Menu: s.Faults}
		gate.Contract.Menu.Session = max(s.Faults.Session, time.Duration(p.Session))
	}
	p.Faults, p.Lasting = gate.Pass(p.Noise[0].Key, drawn.Faults), drawn.Lasting
	sorting.Stable(p.Faults, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
	if drawn.Ops != nil {
		p.Ops = drawn.Ops
	}
	p.FromReady = p.FromReady && !drawn.AtStartup
	p.Lull.From, p.Lull.Until = drawn.LullFrom, drawn.LullUntil
	p.lengthenTo(drawn.Duration)
	if s.Fix != nil {
		s.Fix(p)
		d.rules = p.rules() // it may have changed the engine
	}
	d.restrict()
	p.lengthenTo(p.Duration + patterns.IdleTime(p.Faults))
	if s.unknownGuests { // patterns wait for the start of the programs, which may take longer than the user's duration
		p.Faults = slices.DeleteFunc(p.Faults, func(c fault.Clause) bool { return c.At >= p.Duration })
	}
}

func (p *Plan) lengthenTo(duration clock.Span) {
	p.Duration = max(p.Duration, min(duration, MaxDuration))
}

// Restrict makes the faults of a drawn plan obey the scenario: its list of kinds, Without, its spared roles, and the limit of restarts.
// Draw ends with it. Code that then adds or changes faults, such as a search strategy, must call it again.
func (s *Scenario) Restrict(p *Plan) { s.draft(p).restrict() }

func (d *draft) restrict() {
	p := d.plan
	d.restrictAim()
	gate := d.gate()
	p.Faults = gate.Pass(p.Noise[0].Key, p.Faults)
	if p.Lasting != nil {
		p.Lasting = gate.Pass(p.Noise[0].Key, p.Lasting)
	}
	if d.kind.apache != nil || p.AimsAtZooKeeper && d.scenario.service().Server == nil {
		p.Faults = slices.DeleteFunc(p.Faults, needsBuiltInServers)
	}
	d.limitRestarts()
}

func (s *Scenario) gate() patterns.Gate {
	limits := patterns.Limits{Until: s.Until, LongestOutage: clock.Span(s.Settings.LongestOutage)}
	g := patterns.Gate{Kinds: s.Faults.Kinds, Excluded: s.excluded, Limits: limits}
	if s.usualUntil > 0 && s.Faults.Until != s.usualUntil { // the test has changed it
		g.Until = clock.Span(s.Faults.Until)
	}
	if s.System == nil {
		return g
	}
	g.Listed = s.System.OnlyListedKinds
	for _, a := range s.System.Actions {
		g.Actions = append(g.Actions, a.Kind())
	}
	if slices.ContainsFunc(s.System.Roles, func(r deploy.Role) bool { return r.Spared }) {
		g.Exposed = &patterns.Hosts{Servers: s.System.Exposed(true), Clients: s.System.Exposed(false)}
	}
	return g
}
