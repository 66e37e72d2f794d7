package hunt

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/planner"
)

// Hunt runs plans until its seeds or its time are used up. After a finding it runs only its strong seeds, unless that is a known
// defect of a library or it is told to keep going. It always stops at a run that is stuck or whose worker hangs.
// It shrinks and confirms each distinct finding, and returns them with the most harmful or informative first. When ctx ends,
// it finishes the runs that are under way, and reports each finding with its best plan so far.
func Hunt(ctx context.Context, c Config) (Summary, []Found, error) {
	return newHunt(c, runnerOf(ctx, c.Pool)).run()
}

// hunt decides which trial comes next, from the results so far. Its runner decides whether that can still be made.
type hunt struct {
	Config
	runner    *lab.Runner
	finishing *lab.Runner // the same, without the deadline of the search
	seeds     *seeds
	profiles  []trial.Profile // of the scenarios
	clock     *searchClock
	limited   bool // the runs of the search end at a deadline: see limitTime

	summary  Summary
	gaps     seedGaps
	seen     []Found        // one for each findingKey, from the first run that showed it
	firstRun map[string]int // by signature: the number of that run
	done     []triaged      // those of seen that have had their triage
	triaged  []triaged      // the findings and variants whose runs their siblings may share
	work     uint64         // of all runs of the search
	budget   *effort.Budget // that the findings share which end the hunt; nil before the first
	onTheWay sharedBudget   // of those after which it goes on
	// loadsChecked names the scenarios whose load has had its control run.
	loadsChecked []string
	// firstUndecided is the first run without a verdict. LikeFirst counts those with its reason, itself included.
	firstUndecided *outcome.Outcome
	likeFirst      int

	lists      bool                        // see Config.Lists
	strongOnly atomic.Bool                 // see leaveShortSeeds; the scheduler reads it
	companions map[findingKey][]findingKey // see noteCompanions

	variants *variantSearch
	accepted map[string][]Found // by pattern: some of the bugs that it has accepted
	told     []Found
}

func newHunt(c Config, runner *lab.Runner) *hunt {
	h := &hunt{Config: c, runner: runner, finishing: runner, firstRun: map[string]int{}, summary: newSummary(c.Accept)}
	h.clock = &searchClock{began: time.Now()}
	h.gaps, h.variants, h.accepted = newSeedGaps(c), newVariantSearch(runner), map[string][]Found{}
	h.lists, h.companions = c.Lists(), map[findingKey][]findingKey{}
	if h.lists { // its strong seeds are the search for a worse finding
		h.Extra, h.ReportsOne = 0, false
	}
	for _, s := range c.Scenarios {
		h.profiles = append(h.profiles, trial.ProfileOf(s))
	}
	h.summary.strict, h.summary.scopes = c.strictOnes(), c.Scopes
	h.summary.expect(c.names(), c.Expected, c.Strategy != "")
	return h
}

func (h *hunt) run() (Summary, []Found, error) {
	began := time.Now()
	err := h.discover()
	if err == nil && len(h.seen) == 0 {
		h.warnOfAcceptedVariants()
		h.warnOfLonelyLocks()
	}
	if err == nil {
		err = h.tellAll()
	}
	h.summary.WallNS = int64(time.Since(began))
	return h.summary, h.told, err
}

// job is one seed of a scenario; its result comes through its channel.
type job struct {
	seed    scenarios.Seed  // under which it is recorded
	first   trial.Trial     // its first run; the planner goes by the seed in there
	plan    *scenarios.Plan // of that run, if a strategy has made it
	outline *scenarios.Plan // the first run's before it is aimed; set for a strategy, and for real processes
	try     search.Try      // of the strategy that asked for it
	result  chan result
}

// result has no outcome if an error has ended the seed before its first run.
type result struct {
	seedResult
	request   uint64 // its digest
	journaled bool   // the journal has an entry in its place already
	err       error
	release   func() // set by a scheduler: lets the worker start another job; it may be called twice
}

// search runs the seeds of the hunt's shard.
func (h *hunt) search() error {
	jobs := func(context.Context) iter.Seq[job] { return h.jobsOfSeeds }
	return h.execute(work{jobs: jobs, run: h.seeds.run, take: h.take})
}

func (h *hunt) jobsOfSeeds(yield func(job) bool) {
	seeds := scenarios.Seeds{First: h.From, Last: h.To, Only: h.Only}
	if h.For > 0 {
		seeds = scenarios.Seeds{First: h.From, Last: math.MaxUint64}
	}
	for seed := range seeds.All() {
		for _, of := range h.profiles {
			if h.Shard.has(seed.Root-h.From) && !h.leavesOut(of.Scenario, seed) && !yield(h.job(of, seed)) {
				return
			}
		}
	}
}

func (h *hunt) job(of trial.Profile, seed scenarios.Seed) job {
	j := job{seed: seed, first: h.trialOf(of, seed)}
	if of.Processes {
		j.first.Fresh = h.singleSeed() && !h.seeds.hasSeveralRuns(j) // a snapshot and its audit take two start-ups
		j.outline = of.Scenario.Draw(seed.Root)
	}
	return j
}

// trialOf returns the first run of a seed.
func (h *hunt) trialOf(of trial.Profile, seed scenarios.Seed) trial.Trial {
	keep := trial.Sample | trial.States.If(sampled(seed)) | trial.Code.If(h.Code != nil) | of.Timeline
	return trial.Trial{Purpose: trial.Search, Of: of, Source: trial.Source{Seed: seed, Bugs: h.Bugs, Schedule: h.Schedule}, Keep: keep}
}

// draw returns the plan of a seed without running anything, so its faults are not aimed.
func (h *hunt) draw(of trial.Profile, seed scenarios.Seed) (*scenarios.Plan, error) {
	if !of.OfTest {
		p, err := of.Scenario.DrawSeed(seed, h.Bugs...)
		trial.Schedule(of.Scenario, p, h.Schedule)
		return p, err
	}
	t := h.trialOf(of, seed)
	t.Try = &planner.Try{Run: planner.Run{Seed: seed.Root}}
	return h.runner.Draw(t)
}

// take counts a seed, and reports whether the hunt has enough. After an error the seed is left out.
func (h *hunt) take(j job, r seedResult) (enough bool, _ error) {
	of := j.first.Of
	if h.leavesOut(of.Scenario, j.seed) { // it was under way, which depends on the number of workers
		return false, nil
	}
	if err := h.checkSetup(j.inFormOf(r.judgedRun), r.judgedRun); err != nil {
		return false, err
	}
	r.judgedRun = h.withoutSharing(j, r.judgedRun)
	j = j.inFormOf(r.judgedRun)
	of = j.first.Of
	x, alone := recordOfSeed(j, r), r.outcomeAs(j.seed)
	alone.Exact, alone.Tier = of.Exact, of.Tier
	if r.Repeat != nil && h.summary.shared[r.Repeat.Name] {
		r = r.Repeat.Without
	}
	h.summary.add(x, h.Accept)
	h.gaps.add(j.seed.Root)
	out := r.Outcome
	h.countWork(out)
	if first := cmp.Or(r.First, &r.Answer); h.Code != nil {
		h.Code.Add(first.Code)
		h.Code.AddUncounted(first.Between)
	}
	runs := append([]judgedRun{r.judgedRun}, r.Later...)
	for _, run := range runs {
		of := j.inFormOf(run).first.Of
		run.Outcome.Exact, run.Outcome.Tier = of.Exact, of.Tier // a lost worker could not say
	}
	h.noteUndecided(of, out)
	for _, run := range runs {
		h.seeAll(j.inFormOf(run), run)
	}
	if h.Listen.Record != nil {
		h.Listen.Record(x)
	}
	if h.Listen.Run != nil {
		h.Listen.Run(alone) // a seed has the same verdict in every hunt, whichever seed its failure is counted for
	}
	if h.Listen.Progress != nil {
		h.summary.Findings = len(h.seen)
		h.Listen.Progress(h.summary)
	}
	return h.goOn()
}

// goOn is called after each seed. It reports whether the hunt has enough, and otherwise triages what should not wait for its end.
func (h *hunt) goOn() (enough bool, _ error) {
	switch {
	case !h.enough():
	case !h.finishesStrongSeeds():
		return true, nil
	case !h.strongOnly.Load():
		return false, h.leaveShortSeeds()
	default:
		return false, nil
	}
	return false, h.finishNew()
}

// seeAll takes the findings of one run of a seed.
func (h *hunt) seeAll(j job, run judgedRun) {
	h.noteCompanions(run.Outcome.Findings())
	for _, f := range ranked(run.Outcome.Findings(), j.first.Of.Processes) { // a cause is announced first
		seen := Seen(j.first.Of.Scenario, run.Plan, run.Outcome, f)
		seen.Seed, seen.clues, seen.of = j.seed, run.Clues, j.first.Of
		if h.reports(j.first.Of.Name, f) {
			h.see(seen)
			h.sample(seen, run.Pattern) // also the first, because shrinking may turn it into another bug
		} else {
			h.sampleAccepted(seen)
		}
	}
}

// see keeps the first finding of each key. One that fails its scenario replaces one that another scenario expects.
func (h *hunt) see(seen Found) {
	signature := seen.Finding.Signature
	i := slices.IndexFunc(h.seen, func(f Found) bool { return keyOf(f.Finding) == keyOf(seen.Finding) })
	if i >= 0 && !h.failsNewAssertion(seen.Finding) {
		if h.unexpected(h.seen[i]) || !h.unexpected(seen) {
			return
		}
		h.seen = slices.Delete(h.seen, i, i+1)
	}
	seen.Budget = h.budgetFor(seen)
	if seen.Plan == nil {
		seen.Plan, _ = h.draw(seen.of, seen.Seed) // triage draws it again, and reports an error
		seen.Original = seen.Plan
	}
	h.seen, h.firstRun[signature] = append(h.seen, seen), h.summary.Runs
	if h.Listen.Seen != nil {
		h.Listen.Seen(seen)
	}
	if !h.searchesOn(seen) {
		h.compareEarly(seen)
	}
}
