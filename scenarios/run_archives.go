package scenarios

import (
	"fmt"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/view"
)

// prepareArchives makes the archives that are missing. A run of the training plan shows which classes belong in them.
// Those decide which system calls a JVM makes, so a stored plan needs the archives of a run with its own engine and time zone.
func (s *Scenario) prepareArchives(p *Plan) deployment.Archives {
	return s.findArchives(p, func(train func()) { train() })
}

// LacksArchives reports whether the first run of a hunt has to make class-data archives.
func LacksArchives(s *Scenario) (lacks bool) {
	s.findArchives(s.Draw(1), func(func()) { lacks = true })
	return lacks
}

func (s *Scenario) findArchives(p *Plan, ifMissing func(train func())) deployment.Archives {
	roles := deployment.JavaRoles(s.commandsForRunner(), p.rules())
	if len(roles) == 0 {
		return deployment.Archives{}
	}
	s = s.withoutSources()
	rules := p.rules()
	training := s.TrainingPlan(rules.TrainingEngine)
	training.TimeZone = rules.TimeZone
	if rules.LeanJVM || !rules.JVMOptionsInEnvironment {
		training.Faults = s.trainingFaults(training)
	}
	if rules.NoReadiness {
		training.Engine, training.FromReady, training.Finish = 0, false, nil
	}
	v := s.newView(p) // an archive has the paths and the times that this plan gives its jars
	return deployment.PrepareArchives(roles, v, rules, deployment.ArchiveMaker{
		Training: fmt.Sprint(rules.Engine, string(training.Compact())),
		Train: func(a deployment.Archives) {
			ifMissing(func() { run(s.forPlan(training), training, Options{}, a, v) })
		},
		DumpModule: func(a *program.Archives) {
			ifMissing(func() { s.forPlan(training).dumpModule(a, training, v) })
		},
	})
}

func (s *Scenario) dumpModule(a *program.Archives, p *Plan, v *view.View) {
	scenario, plan := s.forRunner(p, v), p.forRunner(s)
	_ = a.DumpModule(deployment.Dumper(runner.EmptyWorld(scenario, plan), scenario, plan)) // without its archive a role is only slower
}

// TrainingPlan is that of seed 1, without faults and without a variant. The timing of stored plans depends on the classes that it loads.
func (s *Scenario) TrainingPlan(engine int) *Plan {
	plain := *s
	plain.variant, plain.usualUntil = nil, 0 // earlier releases drew this plan without a test's limits
	plain.Until, plain.Settings.LongestOutage = 0, 0
	plain.Settings.Remove(settings.Thorough, settings.Threads, settings.Moves)
	p := plain.draw(1, engine, func(system *patterns.System, seed uint64) patterns.Drawn {
		return system.DrawTraining(seed, s.System != nil)
	})
	p.Faults, p.Lasting, p.LeanJVM, p.Driven.WarmUpWrites = nil, nil, false, 0
	p.LocalServer = false // a saved plan needs the same classes with and without the mode lost-replies
	p.Knobs.TCPBackoff, p.Knobs.NoZeroTails, p.Knobs.UnorderedAppends = false, false, false
	if p.Root != nil {
		p.Root.FixedBoots = false
	}
	return p
}

// trainingFaults make the clients lose a reply, a connection and then a session, because most runs of a hunt load the classes
// that handle those. They are not drawn, so a change to what seeds draw leaves the archives of stored plans as they are. None
// restarts a process, which would overwrite its list of classes.
func (s *Scenario) trainingFaults(p *Plan) (all []fault.Clause) {
	if !s.systemKind().guestClients || p.hasNoService() {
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
