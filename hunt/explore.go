package hunt

import (
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// apart is how far the seeds of two shards are from each other: each explores for itself, from other plans.
const apart = 1_000_000

// explore runs what the strategy asks for. Its tries have numbers in the place of seeds, because each depends on the earlier
// ones; of several shards each has every Of-th number. A try takes the place of a seed's first run, and has that seed's further
// runs. Each scenario goes through the seeds by itself, so that it misses the turn of no pattern.
func (h *hunt) explore() error {
	first, step := h.From+max(h.Shard.Index, 1)-1, max(h.Shard.Of, 1)
	aimed := h.withAimedDraws()
	strategy, err := search.New(h.Strategy, aimed, h.From+max(h.Shard.Index, 1)*apart-apart)
	if err != nil || h.For == 0 && first > h.To {
		return err
	}
	planned, most := (h.To-first)/step+1, uint64(math.MaxUint64)
	if h.For == 0 && !h.FinishSweep {
		most = planned
	}
	var tries uint64
	triesOf := make([]uint64, len(aimed))
	prepare := func(j *job) {
		i := slices.Index(aimed, j.try.Scenario)
		j.first.Of, j.seed.Root, j.first.Seed.Root = h.profiles[i], first+tries*step, first+triesOf[i]*step
		tries, triesOf[i] = tries+1, triesOf[i]+1
		h.adapt(j.first.Of, j.try)
	}
	w := h.workOf(strategy, most, prepare, func(j job, r seedResult) (bool, error) {
		enough, err := h.take(j, r)
		h.summary.noteSweep(j.try.Progress)
		usedUp := h.For == 0 && (j.seed.Root-first)/step+1 >= planned
		return enough || usedUp && !(h.FinishSweep && h.summary.sweeping()), err
	})
	w.run = h.seeds.run
	return h.execute(w)
}

// withAimedDraws returns copies of the scenarios, from which a strategy draws the plans that the seeds of a hunt begin with.
func (h *hunt) withAimedDraws() (all []*scenarios.Scenario) {
	for _, of := range h.profiles {
		aimed := *of.Scenario
		if of.Guests && !of.OfTest {
			aimed.FirstPlan = func(seed uint64) *scenarios.Plan {
				if p, err := h.seeds.firstPlan(of, scenarios.Seed{Root: seed}); err == nil {
					return p
				}
				return of.Scenario.Draw(seed) // its run meets the error again
			}
		}
		all = append(all, &aimed)
	}
	return all
}

// adapt gives the plan of a try the hunt's order of goroutines, and aims the faults that the strategy has added.
func (h *hunt) adapt(of trial.Profile, t search.Try) {
	s := of.Scenario
	trial.Schedule(s, t.Plan, h.Schedule)
	if t.Sweep { // it has counted its crash points itself
		return
	}
	var seen patterns.Observation
	if scenarios.OutlineOf(s, t.Plan).AtTriggers {
		root, _ := h.seeds.observe(trial.Trial{Of: of}, planner.RootOf(h.From, false)) // the try's run meets an error again
		seen = root.Observation
	}
	s.Aim(t.Plan, &seen)
}

// noteSweep keeps the latest progress of each scenario's sweeps.
func (s *Summary) noteSweep(p *search.SweepProgress) {
	if p == nil {
		return
	}
	if i := slices.IndexFunc(s.Sweeps, func(x search.SweepProgress) bool { return x.Scenario == p.Scenario }); i >= 0 {
		s.Sweeps[i] = *p
	} else {
		s.Sweeps = append(s.Sweeps, *p)
	}
}

// sweeping reports whether a first sweep is under way.
func (s *Summary) sweeping() bool {
	return slices.ContainsFunc(s.Sweeps, func(p search.SweepProgress) bool { return p.Finished == 0 })
}
