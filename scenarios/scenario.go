package scenarios

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// Program is what a guest process runs. Ops are the plan's operations for it.
type Program func(p *guest.Process, ops []workloads.Op)

// Key is the source of randomness for drawing a plan. It has no state: narrow it to a purpose with Of and Int, and
// take a value with Below, Between, Chance or Uint64. Equal keys give equal values, so one draw never changes another.
type Key = rng.Key

// Scenario says what kind of world.
type Scenario struct {
	// Properties are the functions of the tree that a Go test has added.
	Properties []properties.Property
	// Sources have those that are written in other languages.
	Sources []properties.Source

	// FormerName, if set, is a name that earlier releases gave to the scenario's file, and to other files too.
	FormerName string

	// Settings are those that Apply was last given. They are the only home of each setting.
	Settings settings.Resolved
	// Until is the latest start of a fault, if a scenario file has stated one.
	Until clock.Span
	// Expected, if set, selects the findings that the test expects.
	Expected func(outcome.Finding) bool
	// FirstPlan, if set, answers for Draw. A hunt gives a strategy the plans that its own seeds begin with.
	FirstPlan func(seed uint64) *Plan

	// GoFailures is set if the clients are real processes of a Go test. It returns the failed assertions and data races of a run.
	GoFailures func(*history.Log) *outcome.Finding

	// GoMemory, if set, watches the variables that its Go guests can reach.
	GoMemory runner.Memory

	// ExactWorkers says that this program only draws and reports, and that workers on the deterministic runtime make the runs.
	ExactWorkers bool

	// IsSecondForm is set in a Go test's scenario with clients that are processes, if the test also has one without them.
	// Both have the same name, and the same workers.
	IsSecondForm bool
	// HasSecondForm is set in that other scenario, if a seed may run in the second form too.
	HasSecondForm bool

	added       patterns.Story // the Story as AddStory alone would have made it
	killsGuests bool           // KillGuests was called
	// assumesControl says that Faults has those of the servers' processes, although the runtime may turn out to lack them.
	assumesControl bool
	// These are set only in the copy that draws a plan: of a strong seed, of a test that cannot start twice, and of an upgrade.
	isStrong, startsOnce, startsPrevious bool

	Name    string
	Summary string
	// FoldedInto names the general scenario that draws what this one does. A folded scenario still runs by its name, so
	// that its saved plans replay, but lists and hunts of all scenarios leave it out.
	FoldedInto string
	// Test is set if the scenario only stands in for a user's test. Then only that test's process can draw and run its plans.
	Test    *UserTest
	Servers int
	// Observers is how many of them, the last ones, have no vote.
	Observers int
	// Spares is how many of those before them are no members to begin with.
	Spares  int
	Clients int
	// Duration is the part of a run in which faults happen; Settle is how long the
	// service then has to make progress, without any.
	Duration time.Duration
	Settle   time.Duration
	// Session is the clients' session timeout.
	Session time.Duration
	Faults  fault.Menu
	// Story, if set, draws faults that belong together, besides those of the menu.
	Story func(key rng.Key) []fault.Clause
	// Production adds what guests meet in production: session expiries, broken connections, rolling restarts and DNS failures.
	// A cluster gets long outages in place of the expiries.
	Production bool
	// excluded are the kinds that were given to Without.
	excluded []fault.Kind
	// usualUntil is what Faults.Until was when the scenario was made for a user's programs.
	usualUntil time.Duration
	// Core says that in the end only a quorum of the servers is healed. The others stay broken, and Settle
	// is how long the quorum then has.
	Core bool
	// Knobs and Modes say that plans turn them.
	Knobs, Modes bool
	// ShortEpochs says that in half of all plans an epoch has only a few zxids.
	ShortEpochs bool
	// OldNodes says that in some plans the counts of nodes are about to run out, and that in some
	// empty containers are removed soon.
	OldNodes bool
	// Fix, if set, changes every plan that was drawn: a scenario that is about small snapshots,
	// or about damage beyond the budget, does not leave that to chance. Faults stay in order of time.
	Fix func(p *Plan)
	// Ops draws the operations of one client.
	Ops func(key rng.Key, client int) []workloads.Op
	// Workloads, if set, replace Ops and Program: each plan runs one of them.
	Workloads []Workload
	// DrawSettings draws what a workload may read of a plan, before its operations are drawn.
	DrawSettings func(s *Scenario, key rng.Key, p *Plan)
	// variant follows it, and may change what the servers are.
	variant func(key rng.Key, p *Plan)
	// Troubles, if set, replaces the faults that were drawn from Faults.
	Troubles func(key rng.Key, p *Plan, usual []fault.Clause) []fault.Clause
	// RecordsFrames records each packet of the built-in programs.
	RecordsFrames bool
	// adapted marks the result of forPlan. detailed makes programs record deadlines and failures.
	adapted, detailed bool
	// unknownGuests says that the programs are a user's, so Session is only a guess at their timeouts.
	unknownGuests bool
	// Service is what stands in the world; nil is the one this project is about.
	Service *Service
	// Guest, if set, is the program of every client. Otherwise Roles decide which clients are guests.
	Guest Program
	// GuestChecks adjusts the checks that every guest gets.
	GuestChecks GuestChecks
	// Roles say what the clients are, in order. Those of a role without a program, and those beyond the roles, are built in.
	Roles []Role
	// System is what a scenario file says about the start of its roles, and about those that faults spare. Package spec sets it.
	System *deploy.System
	// Program is what clients of our own run, by one of the Policies; nil makes them the
	// service's own. The servers are then ones that speak ZooKeeper's protocol.
	Program  *workloads.Program
	Policies []client.Policy
	// Outside says that programs have counters outside the service, for what it protects.
	Outside bool
	// Checkers judge each run, together with those of the service: see CheckersFor.
	Checkers []checkers.Checker
	// Model, if set, is the sequential object that the program's operations must be linearizable to. It is a cross-check.
	Model checkers.Checker
	// AtEnd records in the history what only the running process can see at the end of a run, for a checker to read.
	AtEnd []func(end *history.End)
	// Initial is the tree that StartFrom has set; nil is an empty one.
	Initial *initialTree
	// sessions are the limits that the test has set for its servers.
	sessions sessionLimits
	// MinOps is how many operations must succeed for a run to say anything.
	MinOps int
	// Weight is its share of the time when a portfolio hunts several scenarios. The default is 1.
	Weight float64
	// Partial says that the program may use only part of what the checkers judge: a check
	// without anything to examine is left out if another one had something, or the service answered a guest.
	Partial bool
}

// UserTest is a go test in another module that defines a scenario. The scenario's name is that of the test.
type UserTest struct {
	Package string // its import path; empty if the saved plan does not record it
}

// WithoutFaults returns a copy of the scenario that draws no faults.
func (s *Scenario) WithoutFaults() *Scenario {
	calm := *s
	calm.Name, calm.Summary = s.Name+"-calm", "the scenario "+s.Name+" without faults"
	calm.Faults.Max, calm.Story, calm.Production, calm.Core = 0, nil, false, false
	calm.Settings.Remove(settings.Threads)
	return &calm
}

func (s *Scenario) alsoFix(fix func(*Plan)) {
	before := s.Fix
	s.Fix = func(p *Plan) {
		if before != nil {
			before(p)
		}
		fix(p)
	}
}

// knowsReadiness reports whether something in the scenario can show that the system is ready.
func (s *Scenario) knowsReadiness() bool {
	if s.System == nil || s.HasInProcessGuests() && !s.System.HasGoClients {
		return false
	}
	return s.System.HasSteps() || s.service().ProbeCommand != nil || s.System.Workload != nil
}

func (s *Scenario) hasSteps() bool { return s.knowsReadiness() && s.System.HasSteps() }

// probeServes reports whether the probe, or else a write of the workload, stands in for a command that shows readiness.
func (b *binding) probeServes() bool {
	s := b.scenario
	canProbe := s.service().ProbeCommand != nil || s.System.ReadyWorkload() != nil && b.plan.Driven.AwaitsWrite
	return s.knowsReadiness() && !s.System.ShowsReadiness() && canProbe
}

// hasDefaultSettle reports whether nobody has chosen the settle time of a cluster.
func (s *Scenario) hasDefaultSettle() bool {
	settle := s.Settle
	if w := s.System.ReadyWorkload(); w != nil {
		settle -= w.FinalTime()
	}
	return settle == defaults.Settle(s.Session)
}
