package scenarios

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// This file turns the tries of the planner into plans.

// PlanOf is DrawSeed for a try. It returns nil if there is no such run.
func PlanOf(s *Scenario, t planner.Try, branches []Branch, bugs []string) (*Plan, error) {
	p := s.drawTry(t)
	if p == nil {
		return nil, nil
	}
	p.Bugs = append(p.Bugs, bugs...)
	return s.followBranches(p, Seed{t.Seed, branches})
}

// DrawAlone is Draw for the run of a pattern that has one of its own. It returns nil if the seed has no such run.
func DrawAlone(s *Scenario, seed uint64, pattern string) *Plan {
	return s.drawTry(planner.Try{Run: planner.Run{Seed: seed, Pattern: pattern}})
}

// Outline describes the plan of a try to the planner.
func Outline(s *Scenario, t planner.Try) planner.Outline {
	if !s.HasGuests() { // built-in programs have one run, and all their triggers occur
		return planner.Outline{Exists: t.Pattern == ""}
	}
	return OutlineOf(s, s.drawTry(t))
}

// OutlineOf is Outline for a plan, which may be nil.
func OutlineOf(s *Scenario, p *Plan) planner.Outline {
	if p == nil {
		return planner.Outline{}
	}
	b := s.bind(p)
	atClass := func(c fault.Clause) bool { return patterns.IsDrawn(c) && caveats.IsNumbered(c.Request) }
	atTriggers := b.aimsTriggers() && b.aimWorld().DependsOnPrograms(p.Faults) || slices.ContainsFunc(p.Faults, aimsAtActivity)
	atTriggers = atTriggers || slices.ContainsFunc(p.Faults, patterns.RestartsClientGracefully)
	return planner.Outline{
		Exists: true, AtEnsemble: p.AimsAtZooKeeper, AtClasses: slices.ContainsFunc(p.Faults, atClass),
		AtRecovery:               slices.ContainsFunc(p.Faults, patterns.AimsAtRecovery),
		AtTriggers:               atTriggers || slices.ContainsFunc(p.Faults, lostreply.IsFault),
		HasUnaskedKills:          p.UnaskedKills,
		ClientsFollowLateServers: b.startsServersLate() && b.kind.guestClients, MayBranchWarm: b.mayBranchWarm(),
	}
}

func (s *Scenario) drawTry(t planner.Try) *Plan {
	if t.Pattern == planner.Habits {
		return s.drawForHabits(t)
	}
	addsKills := s.addsByDefault(settings.Kills)
	s = s.forTry(t)
	var d *draft
	switch {
	case t.OfRoot:
		d = s.drawObserving(t)
	case t.Pattern == "":
		d = s.drawFirst(t)
	default:
		d = s.drawAlone(t)
	}
	if d == nil {
		return nil
	}
	d.aim(t.Aim)
	d.branchWarm(t.Pattern, t.Root)
	d.plan.UnaskedKills = addsKills && slices.ContainsFunc(d.plan.Faults, patterns.KillsClient)
	return d.plan
}

func (s *Scenario) drawFirst(t planner.Try) *draft {
	turn, ofEnsemble := t.Seed, false
	if s.sharesSeeds(t.Seed) {
		turn, ofEnsemble = patterns.ShareSeed(t.Seed)
	}
	return s.drawFor(t, ofEnsemble, func(system *patterns.System) patterns.Drawn { return system.Draw(turn) })
}

func (s *Scenario) drawAlone(t planner.Try) *draft {
	ofEnsemble, kind := s.Production && s.sharesSeeds(t.Seed), s.systemKind()
	if patterns.IsDeploy(t.Pattern) {
		ofEnsemble = ofEnsemble && patterns.DeploysAtEnsemble(t.Seed)
	}
	// Most tries have no turn, and it is cheaper to learn that without their plans.
	sketch := &Plan{Servers: s.Servers, Session: clock.Span(s.Session), GuestServers: kind.guestServers, Engine: Engine}
	if !s.draft(sketch).systemFor(t.Seed, ofEnsemble).Due(t.Seed, t.Pattern) {
		return nil
	}
	d := s.drawFor(t, ofEnsemble, func(system *patterns.System) patterns.Drawn { return system.DrawAlone(t.Seed, t.Pattern) })
	p := d.plan
	// The gate does not know which kills and pauses the Story allows.
	if slices.ContainsFunc(p.Faults, patterns.IsBesideStory) && s.narrowsRequests() {
		p.Faults = slices.DeleteFunc(p.Faults, patterns.IsBesideStory)
	}
	if !patterns.Tests(t.Pattern, p.Faults) {
		return nil
	}
	return d
}

func (s *Scenario) drawObserving(t planner.Try) *draft {
	d := s.drawFor(t, t.OfEnsemble, func(system *patterns.System) patterns.Drawn { return system.DrawObserving(t.Seed, t.Pattern) })
	if t.Pattern != "" && !slices.ContainsFunc(d.plan.Faults, patterns.IsDrawn) {
		return nil
	}
	return d
}

// drawFor draws a plan whose faults are for the scenario's own service, or for the ZooKeeper beside that.
func (s *Scenario) drawFor(t planner.Try, ofEnsemble bool, faults func(*patterns.System) patterns.Drawn) *draft {
	d := s.draw(t.Seed, Engine, func(d *draft) patterns.Drawn {
		system := d.systemFor(t.Seed, ofEnsemble)
		system.Seen, d.plan.EarlyRoles = t.Aim, s.rolesWithoutZooKeeper(t.Cluster)
		return faults(system)
	})
	d.stateVersion()
	return d
}

func (d *draft) systemFor(seed uint64, ofEnsemble bool) *patterns.System {
	if ofEnsemble {
		return d.aimAtEnsemble()
	}
	return d.forPatterns(seed)
}

// aimsTriggers reports whether the faults of a plan are checked against counts of triggers. Only a run shows whether real
// processes declare a leader, take locks or use their disks. The counts are those of the scenario's own servers, after their start.
func (b *binding) aimsTriggers() bool {
	s := b.scenario
	atStart := s.System != nil && s.System.StartupCrashes && !b.plan.FromReady
	return s.HasGuests() && !s.HasInProcessGuests() && !atStart && !b.plan.AimsAtZooKeeper
}

// Aim changes the faults whose target or trigger the programs do not have. Seen may be nil.
func (s *Scenario) Aim(p *Plan, seen *patterns.Observation) { s.draft(p).aim(seen) }

func (d *draft) aim(seen *patterns.Observation) {
	p := d.plan
	if seen != nil && seen.Activity != nil && slices.ContainsFunc(p.Faults, aimsAtActivity) && !d.scenario.narrowsRequests() {
		d.aimAtActivity(*seen.Activity)
	}
	if !d.aimsTriggers() {
		return
	}
	w := d.aimWorld()
	if seen != nil {
		w.Counts = aim.CountsOf(seen.Triggers)
	}
	p.Faults = w.Aim(p.Faults, p.Noise[0].Key)
	d.restrict()
}

// aimsAtActivity reports whether a fault is one that the test has asked for, and that is aimed at what the clients do.
func aimsAtActivity(c fault.Clause) bool {
	return patterns.IsOfStory(c) && aim.IsOfClient(c)
}

func (d *draft) aimAtActivity(seen aim.Activity) {
	s, p := d.scenario, d.plan
	w := aim.Clients{Activity: seen, Count: p.Clients, From: clock.Span(s.Faults.From), Usual: clock.Span(s.Duration)}
	w.SomeAreSpared = s.gate().Exposed != nil
	if s.Faults.From > s.Duration/20 { // later than by default, so the test keeps faults away from its start
		w.Earliest = w.From
	}
	p.Faults = w.Aim(p.Faults, aimsAtActivity, p.Noise[0].Key)
	sorting.Stable(p.Faults, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
	d.restrict()
}

func (b *binding) aimWorld() aim.World {
	s, p := b.scenario, b.plan
	return aim.World{
		Servers: p.Servers, Clients: p.Clients, From: s.Faults.From, Until: s.Faults.Until, Timeout: s.Session,
		GuestServers: p.GuestServers, MayLead: s.hasLeaderPattern(),
	}
}

// hasLeaderPattern reports whether the user has said how a server announces that it leads. It may do so only after a failover.
func (s *Scenario) hasLeaderPattern() bool {
	leads := func(p Pattern) bool { return strings.HasPrefix(strings.TrimSpace(p.Declare), "leads") }
	return slices.ContainsFunc(s.service().Roles, func(r Role) bool { return r.Command != nil && slices.ContainsFunc(r.Command.Patterns, leads) })
}

// observing says what the run of a plan observes.
func (b *binding) observing(o Observer) runner.Observing {
	s := b.scenario
	if o.Fully {
		s = s.strengthened()
	}
	observing := runner.Observing{Report: o.Report, Unguarded: o.Fully && b.aimsAtRequests(), WarmUp: o.Fully && b.mayBranchWarm()}
	observing.Steps = observing.Unguarded && s.Settings.Has(settings.Thorough)
	observing.StepsUntil = patterns.LatestStop(s.Duration)
	observing.Resumed = !o.Fully && b.mayAwaitHabits()
	observing.Writes = o.Fully && s.losesReplies()
	if o.Fully && s.Story != nil && s.HasGuests() {
		observing.ActivityStep = max(s.Duration/10, 50*time.Millisecond).Truncate(time.Millisecond)
	}
	if o.Fully && b.aimsTriggers() {
		observing.Triggers, observing.ServersFrom = aim.Triggers(b.plan.Servers, b.plan.GuestServers, len(s.Roles) > 0), s.Faults.From
	}
	return observing
}
