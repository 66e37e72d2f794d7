package regression

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// Run runs the saved plans, and then the seeds unless a plan has decided the test. The result is valid beside an error too,
// except for its Conclusion.
func (t *Test) Run(ctx context.Context) (*Result, error) {
	r := &Result{Test: t}
	files, err := t.SavedPlans()
	if err != nil {
		return r, err
	}
	if t.Only != "" {
		t.Neighbors.When = min(t.Neighbors.When, neighbors.IfSaved)
	}
	seedsFollow := t.wantsSeeds(len(files))
	decided, err := r.runPlans(ctx, files, seedsFollow)
	if err == nil && seedsFollow && !decided {
		err = r.runSeeds(ctx)
	}
	if err == nil {
		r.Conclusion = r.conclude()
	}
	return r, err
}

// SavedPlans returns the files of the plans that the test runs.
func (t *Test) SavedPlans() (all []string, _ error) {
	if t.Only != "" {
		return []string{t.Only}, nil
	}
	if !t.RunsFolders() {
		return nil, nil
	}
	for _, folder := range t.Folders {
		files, err := t.PlansIn(folder)
		if err != nil {
			return nil, err
		}
		all = append(all, files...)
	}
	return all, nil
}

// RunsFolders reports whether the plans in the folders run. They have faults, so a test without faults leaves them out.
func (t *Test) RunsFolders() bool { return !t.FaultsOff || t.inGo && t.Expect != "" }

func (t *Test) wantsSeeds(plans int) bool {
	if t.onlyPlans() || t.Only != "" {
		return false
	}
	return t.Settings.Seeds != settings.NoSeeds || t.RunsAtLeastOnce && plans == 0
}

// Config returns the hunt that the settings ask for, without workers. Its error is about the setting seeds.
func (t *Test) Config() (hunt.Config, error) {
	x := t.Settings
	c := hunt.Config{
		Scenarios: t.Scenarios, For: x.For, Strategy: x.Strategy, Expected: t.Expected,
		Shrink: t.ShrinkRuns(), Confirm: defaults.Confirmations, Canary: defaults.CanaryRuns,
		KeepGoing: x.KeepGoing || t.goesOnUnasked(), FinishSweep: t.finishesSweep && x.Seeds == "" && x.For == 0,
	}
	c.FirstOnly = !x.KeepGoing && x.Origin("keep-going").Name != ""
	c.ClientsUnstated = x.Facts&settings.OneProgram != 0 && x.Clients == 0
	ofUser := func(s *scenarios.Scenario) bool { return s.Test != nil || !inProcess(s) }
	c.ShrinkByCost = x.Shrink == nil && (t.inGo || slices.ContainsFunc(t.Scenarios, ofUser))
	if t.Expect == "" {
		c.Extra, c.PastLimitations = min(t.extra, c.Shrink), !t.inGo
	}
	if t.inGo && c.Shrink == 0 { // the timeline needs one replay
		c.Confirm = 1
	}
	if x.For > 0 {
		c.From = defaults.FreshSeed(rand.Uint64())
		return c, nil
	}
	seeds, err := t.fixedSeeds()
	c.From, c.To, c.Only = seeds.First, seeds.Last, seeds.Only
	return c, err
}

// fixedSeeds are the same every time, so that a commit has one verdict.
func (t *Test) fixedSeeds() (scenarios.Seeds, error) {
	if t.Settings.Seeds == settings.NoSeeds && t.ofFramework { // see RunsAtLeastOnce
		return scenarios.Seeds{First: 1, Last: 1}, nil
	}
	return scenarios.ParseSeeds(cmp.Or(t.Settings.Seeds, fmt.Sprint("1..", t.usualSeeds())))
}

// usualSeeds gives programs with strong seeds the same default in a hunt as in their test.
func (t *Test) usualSeeds() uint64 {
	isOther := func(s *scenarios.Scenario) bool { return s.Test != nil || inProcess(s) || !scenarios.HasStrongSeeds(s) }
	if t.inGo || slices.ContainsFunc(t.Scenarios, isOther) {
		return t.Front.Seeds
	}
	return min(t.Front.Seeds, defaults.TestSeeds)
}

// goesOnUnasked is for a hunt of real systems that is limited by time: their first failure is often not the one that matters.
func (t *Test) goesOnUnasked() bool {
	asked := t.Settings.Origin("keep-going").Name != ""
	return !t.inGo && t.Settings.For > 0 && !asked && !slices.ContainsFunc(t.Scenarios, inProcess)
}

func inProcess(s *scenarios.Scenario) bool { return !s.HasGuests() || s.HasInProcessGuests() }

// ShrinkRuns returns the most runs that shrinking may take.
func (t *Test) ShrinkRuns() int {
	if t.Settings.Shrink == nil {
		return t.Shrink
	}
	return *t.Settings.Shrink
}
