package trial

import (
	"github.com/zoobreak/zoobreak/scenarios"
)

// Profile says what kind of scenario a trial is of. If only a worker knows the scenario, all but Name may be unset.
type Profile struct {
	Name     string
	Scenario *scenarios.Scenario
	Tier     string

	Exact     bool // equal plans give equal digests
	Guests    bool // it runs a user's programs
	InProcess bool // some of those are Go functions, which can keep state in a worker
	Processes bool // all of them are real processes
	OfTest    bool // it stands for a Go test, whose plans only a worker can draw
	Costly    bool // a run takes a large part of a second, as with real servers or real processes

	// Timeline is what a run keeps so that its failure can be reported without a slow replay.
	Timeline Evidence
	// Sites is what a replay keeps to name the lines of the programs.
	Sites Evidence
}

// ProfileOf computes the profile of a scenario.
func ProfileOf(s *scenarios.Scenario) Profile {
	p := Profile{Name: s.Name, Scenario: s, Tier: s.Tier(), Exact: s.Exact(), Guests: s.HasGuests(), InProcess: s.HasInProcessGuests()}
	p.Processes, p.OfTest = p.Guests && !p.InProcess, s.Test != nil
	p.Costly = p.Processes || s.Service != nil && len(s.Service.Roles) > 0
	p.Timeline, p.Sites = HistoryOfFailure.If(p.Processes), CallSites|ProcessSites.If(p.Processes)
	return p
}

// With adds what a plan, which may be nil, shows of a test.
func (p Profile) With(plan *scenarios.Plan) Profile {
	p.Costly = p.Costly || plan != nil && plan.GuestServers
	return p
}

// Trial returns a trial of a plan.
func (p Profile) Trial(purpose Purpose, plan *scenarios.Plan, keep Evidence) Trial {
	return Trial{Purpose: purpose, Of: p, Source: Source{Plan: plan.Compact()}, Keep: keep}
}

// SecondForm ends the key of such a scenario. The name of a Go test has no blank.
const SecondForm = " as processes"

// Key is the name, unless that is shared with another form of the scenario. Workers, audits and caches know a scenario by it.
func (p Profile) Key() string {
	if p.Scenario != nil && p.Scenario.IsSecondForm {
		return p.Name + SecondForm
	}
	return p.Name
}

// MarshalText gives only the key, by which a worker finds the scenario itself.
func (p Profile) MarshalText() ([]byte, error) { return []byte(p.Key()), nil }

// UnmarshalText reads the key as the name.
func (p *Profile) UnmarshalText(name []byte) error {
	*p = Profile{Name: string(name)}
	return nil
}
