package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// The first finding is often not the one that matters. So a test with strong seeds goes on until those are done, and leaves out
// only its short ones.

// Lists reports whether the hunt goes on after its first finding, and ends with a list that has each distinct bug once. A shard
// does not, because its findings must not depend on which seeds it has.
func (c *Config) Lists() bool {
	stops := func(s *scenarios.Scenario) bool { return !scenarios.HasStrongSeeds(s) || !c.wantsAllOf(s) }
	return c.Strategy == "" && c.Shard.Of == 0 && !slices.ContainsFunc(c.Scenarios, stops)
}

// wantsAllOf is false if the user wants one finding of a scenario, or a particular one.
func (c *Config) wantsAllOf(s *scenarios.Scenario) bool {
	return !c.FirstOnly && c.Wanted == "" && len(c.Expected[s.Name]) == 0
}

// finishesStrongSeeds reports whether a hunt that has enough goes on for its list.
func (h *hunt) finishesStrongSeeds() bool {
	isSlow := func(f Found) bool { return needsWatchdog(f.Finding) }
	return h.lists && !h.hopeless() && !slices.ContainsFunc(h.seen, isSlow)
}

// leaveShortSeeds is called when the hunt has its first finding, which gets its lines before the search goes on. The later findings
// share a budget of their own, because the most harmful one may be among them.
func (h *hunt) leaveShortSeeds() error {
	h.strongOnly.Store(true)
	first := slices.MinFunc(slices.DeleteFunc(slices.Clone(h.seen), func(f Found) bool { return !h.ends(f) }), causesFirst)
	h.budget = nil
	return h.finishEarly(first, slices.IndexFunc(h.seen, func(f Found) bool { return keyOf(f.Finding) == keyOf(first.Finding) }))
}

// leavesOut reports whether a seed is a short one after the first finding.
func (h *hunt) leavesOut(s *scenarios.Scenario, seed scenarios.Seed) bool {
	return h.strongOnly.Load() && !scenarios.IsStrong(s, seed.Root)
}

// Weighed returns the cost of the hunt's first so many seeds, counted in short ones. Most strong seeds come first, so a plain count
// would overestimate the time that is left.
func (c *Config) Weighed(seeds uint64) uint64 {
	const strongCost = 5
	if len(c.Scenarios) != 1 || c.Scenarios[0].Settings.Has(settings.Thorough) {
		return seeds
	}
	strong := func(first, count uint64) (n uint64) {
		for i := range count {
			if scenarios.IsStrong(c.Scenarios[0], first+i) {
				n++
			}
		}
		return n
	}
	early := min(seeds, defaults.GoSeeds)
	later := strong(c.From+early, min(seeds-early, defaults.GoSeeds)) * max(1, (seeds-early)/defaults.GoSeeds)
	return seeds + (strongCost-1)*(strong(c.From, early)+later)
}

// stallsPerSeed is the most runs of one seed that may wait in vain for progress. Each costs as much as several that pass.
const stallsPerSeed = 2

// finishesStrongSeed reports whether a seed gets its other runs although the last of these has failed. A mistake that fails most first
// runs would otherwise hide those that only a pattern's own run finds.
func (x *plannedSeed) finishesStrongSeed(runs []judgedRun, last judgedRun) bool {
	s := x.first.Of.Scenario
	if s == nil || !x.config.wantsAllOf(s) || !scenarios.IsStrong(s, x.first.Seed.Root) {
		return false
	}
	isStall := func(f outcome.Finding) bool { return judge.KindOf(f) == recorded.Progress }
	stalled := slices.DeleteFunc(slices.Clone(runs), func(run judgedRun) bool { return !slices.ContainsFunc(run.Outcome.Findings(), isStall) })
	return last.untested() == nil && !slices.ContainsFunc(last.Outcome.Findings(), needsWatchdog) && len(stalled) < stallsPerSeed
}
