package scenarios

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/host/abi"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// Draw draws the plan of a seed's first run, without running anything. A hunt first observes guests, and then aims the faults
// of that plan at what they do.
func (s *Scenario) Draw(seed uint64) *Plan {
	if first := s.FirstPlan; first != nil {
		return first(seed)
	}
	return s.forSeed(seed).drawFirst(planner.Try{Run: planner.Run{Seed: seed}}).plan
}

// draw draws a plan for an engine. Apart from its faults, it is the plan that the engine itself drew, because the class
// archives of stored plans are trained on such a plan.
func (s *Scenario) draw(seed uint64, engine int, faults func(*draft) patterns.Drawn) *draft {
	key := rng.New(seed).Of(s.Name)
	p := s.newPlan(key, seed, engine)
	d := s.draft(p)
	shared := d.settingsKey(seed)
	if len(s.Workloads) > 0 {
		d.drawWorkload(key.Of("workload"), shared.Of("workload"))
		d = s.draft(p) // the workload adapts the scenario that draws the rest
	}
	d.drawSettings(key, shared)
	d.setStartup()
	d.setFaults(faults(d))
	if s.isThorough() {
		d.addThoroughSettings()
	}
	if s.System != nil && slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Kind == fault.SlowThread }) {
		p.Packages = s.System.Packages
	}
	d.drawRoot(shared)
	return d
}

// newPlan returns the part of a plan that the scenario states, and its timing seed.
func (s *Scenario) newPlan(key rng.Key, seed uint64, engine int) *Plan {
	kind := s.systemKind()
	p := &Plan{
		Version: PlanVersion, Scenario: s.Name, Seed: strconv.FormatUint(seed, 10), Noise: noise(key.Of("noise").Uint64()),
		Servers: s.Servers, Observers: s.Observers, Spares: s.Spares, Clients: s.Clients, Duration: clock.Span(s.Duration), Session: clock.Span(s.Session),
		Date: s.date(), Faults: []fault.Clause{}, Ops: []workloads.Op{}, Previous: s.startsPrevious,
	}
	if service := s.service(); service.definesOperations() || service == noService {
		p.Service = cmp.Or(service.Name, "custom")
	}
	p.GuestServers, p.Properties = kind.guestServers, namesOf(s.externalProperties())
	if len(kind.guests) > 0 {
		p.Engine = engine
	}
	if kind.commands {
		p.Finish, p.LeanJVM, p.LocalServer = s.finishingRoles(), s.runsJava(), s.losesReplies()
		p.Architecture = abi.InPlans
		if kind.apache == nil || kind.guestClients { // Apache's servers alone do not need it
			p.TimeZone = timeZone
		}
	}
	// A program that runs out of operations stops by itself.
	p.AwaitProgress = (kind.guestClients || p.GuestServers && kind.commands) && s.Ops == nil
	p.AwaitProgress = p.AwaitProgress || s.System.ReadyWorkload() != nil // its other roles may use a lock
	return p
}

// drawSettings draws the knobs, modes and operations. What the plans of one root must share comes from that key.
func (d *draft) drawSettings(key, shared rng.Key) {
	s, p := d.scenario, d.plan
	if key.Of("mixed").Chance(1, 2) {
		p.Mixed = mixedSegments
	}
	if s.Knobs {
		p.Knobs = drawKnobs(shared.Of("knobs"), s.Session)
	}
	if s.Modes {
		p.Modes = DrawModes(shared.Of("modes"))
	}
	if len(s.Policies) > 0 {
		p.Policy = s.Policies[key.Of("policy").Below(uint64(len(s.Policies)))].Name
	}
	if s.ShortEpochs {
		p.Knobs.drawShortEpochs(shared.Of("epochs"))
	}
	if s.OldNodes {
		p.Knobs.drawOldNodes(shared.Of("old nodes"))
	}
	for c := 1; s.Ops != nil && c <= s.Clients; c++ {
		p.Ops = append(p.Ops, s.Ops(key.Of("ops").Int(uint64(c)), c)...)
	}
	if s.unknownGuests {
		p.drawForUnknownGuests(key.Of("guests"))
	}
	if d.observedEnsemble() > 0 {
		p.Knobs.drawContainerCheck(shared)
	}
	if d.kind.commands && slices.Contains(s.Faults.Kinds, fault.Rot) { // the user has asked for damaged disks
		p.Knobs.UnorderedAppends = key.Of("unordered appends").Chance(1, 2)
	}
	if s.Settings.Has(settings.Moves) && d.kind.commands { // the connect string of a real process cannot change while it runs
		p.Knobs.HostNames = s.whyNoHostNames() == ""
	}
}

// MenuFor is what the faults of a plan are drawn from: the scenario's menu, with a mark at each operation.
func (s *Scenario) MenuFor(p *Plan) fault.Menu {
	m := s.Faults
	if p.Servers == 1 && m.Servers > 1 { // see drawEnsemble
		m.Servers, m.Kinds = 1, slices.DeleteFunc(slices.Clone(m.Kinds), needsCompany)
	}
	for _, op := range p.Ops {
		m.Marks = append(m.Marks, op.At, op.At+op.For/2)
	}
	return m
}

// timeZone is the TimeZone of a drawn plan. Programs such as ClickHouse do not start unless TZ names a zone.
const timeZone = "UTC"

// mixedSegments is the share of writes that arrive cut or joined in half of all plans.
const mixedSegments = 20

var (
	// defaultDate is what a drawn plan records unless its scenario has a date. It is recent, so that real certificates
	// and id generators work, and fixed, so that a seed always gives the same run. The clock of package
	// initialization in tier B begins just before it.
	defaultDate = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

	firstDate, lastDate = defaults.FirstDate, defaults.LastDate
)

// date returns the Date of the scenario's plans.
func (s *Scenario) date() time.Time {
	switch {
	case !s.HasGuests():
		return time.Time{}
	case s.Settings.Date.IsZero():
		return defaultDate
	}
	return s.Settings.Date.UTC()
}

// drawForUnknownGuests adapts a new plan to programs that choose their own session timeouts and leases.
func (p *Plan) drawForUnknownGuests(key rng.Key) {
	p.FollowSessions = true
	// Other plans deliver a backlog at the moment of healing. That is what Linux does at best, and it has races of its own.
	p.Knobs.TCPBackoff = key.Of("tcp backoff").Chance(1, 3)
	if !p.GuestServers && !p.hasNoService() {
		p.Knobs.drawContainerCheck(key)
	}
}

// drawContainerCheck shortens ZooKeeper's minute between two looks for empty containers, which a run of seconds would never see.
func (k *Knobs) drawContainerCheck(key rng.Key) {
	k.ContainerCheck = workloads.AnyOrder(key.Of("containers"), 200*time.Millisecond, 5*time.Second)
}

// setStartup records how the programs of a scenario file are brought up and driven.
func (d *draft) setStartup() {
	s, p := d.scenario, d.plan
	if s.System.ReadyWorkload() != nil {
		p.Driven = driver.DefaultOptions()
		if d.gainsFromWarmUp() {
			p.Driven.WarmUpWrites = warmUpWrites
		}
	}
	p.FromReady = s.knowsReadiness()
	p.DurableSetup = p.FromReady && (s.System.Setup != nil || s.System.HasContainerServers()) && !s.System.StartupCrashes
}

const (
	// seedsPerSettings replaces the usual number if a root draws the settings of the servers too. Some bugs need rare ones, and
	// a hunt of 300 seeds would otherwise try only ten.
	seedsPerSettings = defaults.SeedsPerRoot / 2
	// clientStartup is the longest Root.Clients that is drawn. It ends before the background writer's first change.
	clientStartup = 180 * time.Millisecond
)

// hasRoots reports whether plans share their start-up. No snapshot has goroutines, so Go functions must start after it.
func (d *draft) hasRoots() bool {
	if d.rules.NoRoots || !d.kind.guests.HasInProcess() {
		return !d.rules.NoRoots
	}
	realServers := d.plan.GuestServers && slices.Equal(d.kind.servers, resolved.Kinds{resolved.RealProcess})
	return realServers && !d.rules.NoRootsForGoClients
}

func (s *Scenario) hasVolumes() bool {
	return s.System != nil && slices.ContainsFunc(s.System.Roles, func(r deploy.Role) bool { return len(r.Volumes) > 0 })
}

// settingsKey returns the key from which a plan draws what its processes start with.
func (d *draft) settingsKey(seed uint64) rng.Key {
	s := d.scenario
	if !d.hasRoots() {
		return rng.New(seed).Of(s.Name)
	}
	seeds := uint64(defaults.SeedsPerRoot)
	if s.DrawSettings != nil || s.Knobs || s.Modes {
		seeds = seedsPerSettings
	}
	key := rng.New((max(seed, 1) - 1) / seeds).Of(s.Name).Of("root")
	if n := s.startupOf(seed); n > 0 {
		return key.Of("start-up").Int(n)
	}
	return key
}

// drawRoot is called when the plan has its faults. One with a fault during the start-up has nothing to share.
func (d *draft) drawRoot(key rng.Key) {
	s, p := d.scenario, d.plan
	early := func(c fault.Clause) bool { // other triggers need a client that has connected
		if c.Kind == fault.SlowThread { // it begins where the shared start-up ends
			return patterns.DelaysStartup(c)
		}
		if c.Kind == fault.LostReply { // with the same root, its run is most like the one that has shown the write
			return false
		}
		return s.hasSteps() || c.At <= clock.Span(resolved.WarmUp) && (!c.Waits() || p.GuestServers && c.AtCrashPoint())
	}
	if !d.hasRoots() || !p.FromReady && slices.ContainsFunc(p.Faults, early) {
		return
	}
	if d.startsServersLate() { // that start-up differs from the one of the cluster's plans
		key = key.Of("late servers")
	}
	p.Root = &resolved.Root{Noise: key.Of("noise").Uint64()}
	if key.Of("mixed").Chance(1, 2) {
		p.Root.Mixed = mixedSegments
	}
	p.Root.FixedBoots = d.kind.apache != nil
	p.Root.ClientBoots = d.kind.guestClients && !s.HasGoProcesses() // all that a Go program does after a short start is the user's code
	// Operations are the plan's own from the first, and clients can race on a volume without connecting.
	startsGuests := d.kind.guestClients || d.startsServersLate()
	startsAlike := s.Ops == nil || s.HasGoProcesses() // those get their operations after the snapshot
	if startsGuests && startsAlike && len(s.Workloads) == 0 && !s.hasVolumes() && !d.kind.guests.HasInProcess() {
		p.Root.Clients = clock.Span(clientStartup)
	}
}
