package patterns

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Pattern is a row of the table: one named way to draw faults.
type Pattern struct {
	Name    string
	Summary string // for the commands list and explain
	Needs   []Need // it applies to a system that meets all of them
	Share   Share
	// Unless is a pattern whose seeds this one leaves alone, if that applies. Share is then one of the remaining seeds.
	Unless *Pattern
	// Requested says that only a user's request makes it apply, so its faults are expected to fire.
	Requested bool
	// Kinds, if set, are those that were requested. Faults of other kinds only accompany them.
	Kinds []fault.Kind
	// Draw changes the draft. It may add nothing, as when the run is too short.
	Draw func(d *Draft)
	// Alone is set if the pattern has a run of its own, because it would hide other bugs, or other faults would hide its bugs.
	Alone *OwnRun

	inStory bool  // see storyRow
	first   bool  // its one turn is the first seed of each block, so that the shortest hunt has it
	reach   reach // how late and how long the contract lets its faults be
	// turnsOf replaces Name in the schedule. Two patterns with equal shares then get the same seeds, or namesakes different ones.
	turnsOf string
	// further, if set, has turns under the same name, at seeds that this pattern leaves.
	further *Pattern
}

// OwnRun says when a seed makes the run of a pattern. That run keeps the custom faults, because a test may rely on having them.
type OwnRun struct {
	// Wanted, if set, decides by what the seed's first run has shown.
	Wanted func(Observation) bool
	// ByFirstRun says that it aims by what that run has shown.
	ByFirstRun bool
	// After, if set, is the pattern whose run shows what this one aims at.
	After *Pattern
	// Faultless says that the run is worth its time although the pattern adds no fault.
	Faultless bool
}

// requests reports whether a fault of the pattern is one that the user has asked for.
func (p *Pattern) requests(c fault.Clause) bool {
	return p.Requested && (p.Kinds == nil || slices.Contains(p.Kinds, c.Kind))
}

func (p *Pattern) appliesTo(s *System) bool { return s.meets(p.Needs) }

// drew reports whether a fault has the name of the pattern, or of a variant such as storm/failover.
func (p *Pattern) drew(c fault.Clause) bool {
	name, _, _ := strings.Cut(c.Pattern, "/")
	return name == p.Name
}

// Drawn is what the patterns contribute to a plan.
type Drawn struct {
	Faults, Lasting     []fault.Clause
	Duration            clock.Span     // a pattern raises it for a fault that must not end early
	AtStartup           bool           // the times of the faults count from the first start, and not from readiness
	LullFrom, LullUntil clock.Span     // see resolved.Lull
	Ops                 []workloads.Op // if set, they replace the plan's
}

// Draft is a plan's faults while one pattern after the other draws.
type Draft struct {
	*System
	Drawn
	Key rng.Key // of this pattern and seed
	// Turn is how many earlier seeds had the pattern, from seed 1 on. A pattern enumerates its cases by it.
	Turn uint64

	pattern *Pattern
	planKey rng.Key        // of the seed
	outages []fault.Clause // see addOutage
}

// Add adds faults under the pattern's name.
func (d *Draft) Add(faults ...fault.Clause) {
	d.Faults = append(d.Faults, Named(d.pattern.Name, faults)...)
}

// AddVariant adds faults under the name pattern/variant, which reports count separately.
func (d *Draft) AddVariant(variant string, faults ...fault.Clause) {
	d.Faults = append(d.Faults, Named(d.pattern.Name+"/"+variant, faults)...)
}

// addOutage adds faults that stop a cluster, and which episodes therefore avoid.
func (d *Draft) addOutage(faults ...fault.Clause) {
	d.Add(faults...)
	d.outages = append(d.outages, faults...)
}

// Remove removes faults of earlier patterns. Custom faults stay, because a test may rely on having them in each run.
func (d *Draft) Remove(unwanted func(fault.Clause) bool) {
	d.Faults = slices.DeleteFunc(d.Faults, func(c fault.Clause) bool { return c.Pattern != "" && unwanted(c) })
}

// faultsOf returns the faults that some earlier patterns have added.
func (d *Draft) faultsOf(patterns ...*Pattern) (all []fault.Clause) {
	for _, c := range d.Faults {
		if slices.ContainsFunc(patterns, func(p *Pattern) bool { return p.drew(c) }) {
			all = append(all, c)
		}
	}
	return all
}

func (d *Draft) drawer() drawer { return drawer{d.Menu, d.Key} }

// adds makes the Draw of a pattern that needs only the fault set.
func adds(draw func(drawer) []fault.Clause) func(*Draft) {
	return func(d *Draft) { d.Add(d.aimed(draw(d.drawer()))...) }
}

// Named returns a copy of the faults with the name of the pattern or the strategy that drew them.
func Named(name string, faults []fault.Clause) []fault.Clause {
	faults = slices.Clone(faults)
	for i := range faults {
		faults[i].Pattern = name
	}
	return faults
}
