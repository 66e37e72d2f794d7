package scenarios

import (
	"slices"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Terms say what a test has promised its programs in one plan. Code that derives other plans from it, such as the shrinker,
// must keep to them, or a correct program could fail.
type Terms struct {
	Duration time.Duration // of a plan that was not lengthened
	Faults   fault.Menu
	Gate     patterns.Gate
	Ensemble int // how many servers of ZooKeeper run beside the user's

	HasGuests       bool
	MustFinish      bool // some clients must exit by themselves
	DrawsModes      bool
	DrawsExpiries   bool // the default patterns expire the sessions of clients, whatever Faults lists
	DrawsAtEnsemble bool // some seeds aim their faults at that ensemble

	scenario *Scenario
	seed     uint64
}

// TermsOf returns the terms of a plan.
func TermsOf(s *Scenario, p *Plan) Terms {
	b := s.bind(p)
	s = b.scenario
	seed, _ := strconv.ParseUint(p.Seed, 10, 64) // any seed will do for a plan that was written by hand
	return Terms{
		Duration: s.Duration, Faults: s.Faults, Gate: s.gate(), Ensemble: s.System.Ensemble(),
		HasGuests:       s.HasGuests(),
		MustFinish:      slices.ContainsFunc(s.Roles, func(r Role) bool { return r.Command != nil && p.mustFinish(r) }),
		DrawsModes:      s.Modes,
		DrawsExpiries:   s.Production && s.unknownGuests && !p.GuestServers && b.aimsAtRequests(),
		DrawsAtEnsemble: s.sharesSeeds(1),
		scenario:        s, seed: seed,
	}
}

// Fixed returns the settings that Scenario.Fix sets for the plan's seed. Fix gets a newly drawn plan, as it expects.
func (t Terms) Fixed() (knobs Knobs, modes Modes) {
	if t.scenario.Fix == nil {
		return knobs, modes
	}
	probe := *t.scenario
	probe.Fix = func(p *Plan) {
		p.Knobs, p.Modes = Knobs{}, Modes{}
		t.scenario.Fix(p)
		knobs, modes = p.Knobs, p.Modes
	}
	probe.drawFirst(planner.Try{Run: planner.Run{Seed: t.seed}})
	return knobs, modes
}
