package scenarios

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/view"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// prepareArchives makes the archives that are missing. A run of the training plan shows which classes belong in them.
// Those decide which system calls a JVM makes, so a stored plan needs the archives of a run with its own engine and time zone.
func (b *binding) prepareArchives() deployment.Archives {
	now := func(train func()) { train() }
	archives := b.findArchives(now)
	if b.plan.Previous && b.scenario.hasPrevious() {
		previous := b.general.onPrevious().bind(b.plan).findArchives(now)
		archives.Previous = &previous
	}
	return archives
}

// LacksArchives reports whether the first run of a hunt has to make class-data archives.
func LacksArchives(s *Scenario) (lacks bool) {
	s.bind(s.Draw(1)).findArchives(func(func()) { lacks = true })
	return lacks
}

func (b *binding) findArchives(ifMissing func(train func())) deployment.Archives {
	rules := b.rules
	roles := deployment.JavaRoles(b.scenario.commandsForRunner(), rules)
	if len(roles) == 0 {
		return deployment.Archives{}
	}
	s := b.general.withoutSources()
	training := s.TrainingPlan(rules.TrainingEngine)
	training.TimeZone = rules.TimeZone
	if rules.LeanJVM || !rules.JVMOptionsInEnvironment {
		training.Faults = s.bind(training).trainingFaults()
	}
	if rules.NoReadiness {
		training.Engine, training.FromReady, training.Finish = 0, false, nil
	}
	v := b.newView() // an archive has the paths and the times that this plan gives its jars
	return deployment.PrepareArchives(roles, v, rules, deployment.ArchiveMaker{
		Training: fmt.Sprint(rules.Engine, string(training.Compact())),
		Train: func(a deployment.Archives) {
			ifMissing(func() { s.bind(training).run(Options{Open: new(judge.OpenPoints)}, a, v) })
		},
		DumpModule: func(a *program.Archives) {
			ifMissing(func() { s.bind(training).dumpModule(a, v) })
		},
	})
}

func (b *binding) dumpModule(a *program.Archives, v *view.View) {
	scenario, plan := b.forRunner(v), b.planForRunner()
	_ = a.DumpModule(deployment.Dumper(runner.EmptyWorld(scenario, plan), scenario, plan)) // without its archive a role is only slower
}

// TrainingPlan is that of seed 1, without faults and without a variant. The timing of stored plans depends on the classes that it loads.
func (s *Scenario) TrainingPlan(engine int) *Plan {
	plain := *s
	plain.variant, plain.usualUntil = nil, 0 // earlier releases drew this plan without a test's limits
	plain.Until, plain.Settings.LongestOutage = 0, 0
	plain.Settings.Remove(settings.Thorough, settings.Threads, settings.Moves)
	return forTraining(plain.draw(1, engine, func(d *draft) patterns.Drawn { return d.forPatterns(1).DrawTraining(1, s.System != nil) }).plan)
}

// forTraining copies the fields that training plans have always had. It names those that stay, so that a new field of Plan,
// Knobs, Driven or Root cannot change the archives of stored plans. Add none.
func forTraining(p *Plan) *Plan {
	k := p.Knobs
	training := &Plan{
		Version: p.Version, Scenario: p.Scenario, Service: p.Service, GuestServers: p.GuestServers, Seed: p.Seed, Noise: p.Noise,
		Servers: p.Servers, Observers: p.Observers, Spares: p.Spares, Clients: p.Clients, Idle: p.Idle, Duration: p.Duration,
		Session: p.Session, Date: p.Date, Mixed: p.Mixed, Modes: p.Modes, Policy: p.Policy, Workload: p.Workload, Party: p.Party,
		Schedule: p.Schedule, Bugs: p.Bugs, Beyond: p.Beyond, DiskImage: p.DiskImage, FollowSessions: p.FollowSessions, Ops: p.Ops,
		AwaitProgress: p.AwaitProgress, Lull: p.Lull, JudgeFailover: p.JudgeFailover, Engine: p.Engine, Architecture: p.Architecture,
		TimeZone: p.TimeZone, FromReady: p.FromReady, DurableSetup: p.DurableSetup, Packages: p.Packages, Finish: p.Finish,
		Properties: p.Properties,
		Driven:     driver.Options{ValueBase: p.Driven.ValueBase, AwaitsWrite: p.Driven.AwaitsWrite, Shape: p.Driven.Shape},
		Knobs: Knobs{
			Window: k.Window, Retransmission: k.Retransmission, Connect: k.Connect, Sector: k.Sector, Append: k.Append,
			SnapshotEvery: k.SnapshotEvery, CommitLog: k.CommitLog, FirstCounter: k.FirstCounter, FirstSequence: k.FirstSequence,
			FirstVersion: k.FirstVersion, ContainerCheck: k.ContainerCheck, SendChunk: k.SendChunk, SendAhead: k.SendAhead,
			MaxFrame: k.MaxFrame, MaxSession: k.MaxSession, MaxSessionStep: k.MaxSessionStep, SnapshotBytes: k.SnapshotBytes,
			RollBytes: k.RollBytes, Outstanding: k.Outstanding, NeverUsed: k.NeverUsed, Turns: k.Turns, IllegalOneIn: k.IllegalOneIn,
			MinSession: k.MinSession, HostNames: k.HostNames, StockWarnings: k.StockWarnings,
		},
	}
	if r := p.Root; r != nil {
		training.Root = &resolved.Root{Noise: r.Noise, Mixed: r.Mixed, Clients: r.Clients}
	}
	return training
}

// trainingFaults make the clients lose a reply, a connection and then a session, because most runs of a hunt load the classes
// that handle those. They are not drawn, so a change to what seeds draw leaves the archives of stored plans as they are. None
// restarts a process, which would overwrite its list of classes.
func (b *binding) trainingFaults() (all []fault.Clause) {
	p := b.plan
	if !b.kind.guestClients || p.hasNoService() {
		return nil
	}
	for _, c := range []fault.Clause{
		{Kind: fault.Reset, On: fault.OnRequest, Nth: 2}, // the first is the handshake
		{Kind: fault.Reset, At: p.Duration / 5},
		{Kind: fault.Isolate, At: p.Duration / 3, For: p.Session * 3 / 2, Scaled: true},
	} {
		for client := 1; client <= p.Clients; client++ {
			c.Who = fault.Client(client)
			all = append(all, c)
		}
	}
	return all
}
