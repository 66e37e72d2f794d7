package campaign

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/cli/codecov"
	"github.com/zoobreak/zoobreak/internal/effort"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/warnings"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/internal/planner"
	"github.com/zoobreak/zoobreak/scenarios/search"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// Config says what to hunt.
type Config struct {
	configPrivate

	Scenarios []*scenarios.Scenario
	From, To  uint64          // seeds, both included
	Only      *scenarios.Seed // instead of both
	For       time.Duration   // instead of To: as many seeds as this takes
	Shard     Shard           // of the seeds; the zero value takes all
	Strategy  string          // see package search; empty: the plans of the seeds, in order
	Bugs      []string        // switched on in the servers
	Schedule  guest.Schedule  // of guests' goroutines; the zero value is another one in each run
	Accept    []string        // rules, or signatures, whose findings are counted and not reported
	Wanted    string          // a signature, or a rule: other findings are counted and not reported; empty wants all
	Canary    int             // in how many runs of its own a planted bug must be noticed; 0: none is planted
	KeepGoing bool            // go on after the first finding
	Extra     int             // without KeepGoing: runs after a finding to look for a more informative one; a third of them if runs are expensive
	Confirm   int             // replays that must show a finding
	Shrink    int             // runs that shrinking a finding may take
	Pool      *worker.Pool
	Journal   *Journal // from which the hunt can be resumed; nil: it cannot
	Listen    Listener

	// Expected has the rules that a scenario must violate, by its name. Such a finding is reported, and fails nothing. It
	// ends the hunt only when every scenario has shown what it expects.
	Expected map[string][]string
	// PastLimitations makes a hunt of real processes go on after a finding of the class limitation, until it finds another.
	PastLimitations bool
	// ShrinkByCost gives all that follows a finding of guests one budget: the simulated work of about 20 seeds. Extra and
	// Shrink remain upper limits.
	ShrinkByCost bool

	// FinishSweep makes the strategy crashes go on after To, until it has finished a sweep of each scenario.
	FinishSweep bool

	// Code, if set, adds up the code coverage of the runs, which also guides the strategy. The workers must be instrumented.
	Code *codecov.Tally
}

// Runs is how many a hunt of seeds has if nothing ends it early.
func (c Config) Runs() uint64 {
	seeds := c.To - c.From + 1
	switch {
	case c.Only != nil:
		seeds = 1
	case c.Shard.Of > 0:
		rest := seeds % c.Shard.Of
		if seeds /= c.Shard.Of; c.Shard.Index <= rest {
			seeds++
		}
	}
	if c.Strategy != "" { // its seeds are numbers of runs
		return seeds
	}
	return seeds * uint64(len(c.Scenarios))
}

// singleSeed reports whether the hunt has one seed of one scenario.
func (c Config) singleSeed() bool { return c.For == 0 && c.Strategy == "" && c.Runs() == 1 }

func (c Config) names() (all []string) {
	for _, s := range c.Scenarios {
		all = append(all, s.Name)
	}
	return all
}

// unexpected reports whether a finding fails its scenario.
func (c Config) unexpected(f Found) bool {
	return !slices.Contains(c.Expected[f.Scenario.Name], f.Finding.Rule)
}

// Shard is one of several parts of the seeds: every Of-th, from the one at Index, from 1.
// Neighbouring seeds go to different shards, so that also hunts for a time cover what one
// hunt would.
type Shard struct {
	Index uint64 `json:"index"`
	Of    uint64 `json:"of"`
}

// has reports whether the n-th seed, from 0, is in the shard.
func (s Shard) has(n uint64) bool { return s.Of == 0 || n%s.Of == s.Index-1 }

// Listener is told what happens, in order, on one goroutine. Nil functions are skipped.
type Listener struct {
	Run      func(*outcome.Outcome)
	Record   func(Run) // the same run, as a Result keeps it
	Progress func(Summary)
	Closer   func(f outcome.Finding, nth, of int) // it is confirmed and shrunk now
	Finding  func(Found) error

	Seen      func(Found)              // a run is the first to show a finding; its Plan is nil if only a Go test can draw it
	Undecided func(*outcome.Outcome)   // the first run without a verdict
	Shrinking func(reports.ShrinkStep) // see Triager.Progress
}

// Hunt runs plans until its seeds or its time are used up. It stops at the first finding, unless that is a known defect of a
// library or it is told to keep going, and always at a finding that stalls virtual time.
// Then it shrinks and confirms each distinct finding, the most informative first. When ctx ends,
// it finishes the runs that are under way, and reports each finding with its best plan so far.
func Hunt(ctx context.Context, c Config) (Summary, []Found, error) {
	start := time.Now()
	h := &hunt{Config: c, firstRun: map[string]int{}, summary: newSummary(c.Accept)}
	h.variants, h.accepted = newVariantSearch(c.Pool), map[string][]Found{}
	h.runner = newSeeds(&h.Config)
	h.summary.strict, h.summary.strict2 = c.strictOnes(warnings.Level1), c.strictOnes(warnings.Level2)
	h.summary.expect(c.names(), c.Expected, c.Strategy != "")
	err := h.discover(ctx, start)
	if err == nil && len(h.seen) == 0 {
		h.warnOfAcceptedVariants(ctx)
	}
	slices.SortStableFunc(h.seen, func(a, b Found) int {
		return rank(a.Finding, realProcesses(a.Scenario)) - rank(b.Finding, realProcesses(b.Scenario))
	})
	for i, f := range h.seen {
		if err != nil || len(h.told) > 0 && h.stuck() {
			break // after an abort there are no workers to look at more with
		}
		if c.Listen.Closer != nil {
			c.Listen.Closer(f.Finding, i+1, len(h.seen))
		}
		err = h.tellWithVariants(ctx, f)
	}
	h.summary.WallNS = int64(time.Since(start))
	return h.summary, h.told, err
}

// discover is the part of a hunt before triage. It completes the summary, and leaves the findings in h.seen.
func (h *hunt) discover(ctx context.Context, start time.Time) (err error) {
	defer h.limitTime(start)()
	err = h.lookAndPlant(ctx, start)
	if h.outOfTime(err) {
		err = nil
	}
	if h.limited && err == nil && ctx.Err() == nil && h.summary.Runs == 0 {
		h.noteUnfinished(worker.ErrDeadline, "the first run")
	}
	if err == nil && ctx.Err() == nil && !slices.ContainsFunc(h.seen, h.unexpected) && !h.enough() { // otherwise findings are replayed, or nothing is claimed
		h.summary.Mismatches, err = h.Pool.FinishAudits()
		if stopped(err) {
			h.noteUnfinished(err, "comparing a run with one that has no snapshot")
			err = nil
		}
	}
	if stopped(err) && (len(h.seen) > 0 || errors.Is(err, worker.ErrInterrupted)) {
		err = nil // what was seen before is told as it was
	}
	h.Journal.flush()
	h.summary.Findings = len(h.seen)
	h.summary.warnOfFailedActions(h.Scenarios)
	if ctx.Err() != nil && h.For == 0 && !h.enough() {
		h.summary.Missing = h.Runs() - min(h.Runs(), uint64(h.summary.Runs))
	}
	if errors.Is(ctx.Err(), context.Canceled) && h.For > 0 && !h.enough() {
		h.summary.Missing = 1 // at least the next seed; nobody knows how many the time would have allowed
	}
	h.summary.Stopped = h.stopReason()
	h.summary.conclude()
	if err == nil {
		if err = h.checkAbleToFail(ctx); stopped(err) {
			h.noteUnfinished(err, "checking that the test can show a loss")
			err = nil
		}
	}
	if h.Code != nil {
		h.summary.Code = h.Code.Report()
	}
	return err
}

type hunt struct {
	Config
	summary  Summary
	seen     []Found        // one for each findingKey, from the first run that showed it; a Plan is nil until it is drawn from its Seed
	firstRun map[string]int // by signature: the number of that run
	runner   *seeds
	replays  replayMemo
	triaged  []triaged
	work     uint64         // of all runs of the search
	budget   *effort.Budget // that the findings share; nil before the first
	limited  bool           // the deadline of the pool is the hunt's own: see limitTime
	setup    error          // ends the hunt: see worker.Pool.CheckSetup
	// loadsChecked names the scenarios whose load has had its control run.
	loadsChecked []string
	// firstUndecided is the first run without a verdict. LikeFirst counts those with its reason, itself included.
	firstUndecided *outcome.Outcome
	likeFirst      int

	variants *variantSearch
	accepted map[string][]Found // by pattern: some of the bugs that it has accepted
	told     []Found
}

// job is one seed of a scenario; its result comes through its channel.
type job struct {
	scenario *scenarios.Scenario
	seed     scenarios.Seed  // under which it is recorded
	request  worker.Request  // for its first run; the planner goes by the seed in there
	plan     *scenarios.Plan // of that run, if a strategy has made it; once the job is answered, of the run that stands for it
	outline  *scenarios.Plan // the first run's before it is aimed; set for a strategy, and for real processes
	try      search.Try      // of the strategy that asked for it
	result   chan result
}

type result struct {
	seedResult
	request   uint64 // its digest
	journaled bool   // the journal has an entry in its place already
	err       error
	release   func() // set by a scheduler: lets the worker start another job; it may be called twice
}

// search runs the seeds of the hunt's shard.
func (h *hunt) search(ctx context.Context, start time.Time) error {
	jobs := func(context.Context) iter.Seq[job] { return h.jobsOfSeeds }
	return h.execute(ctx, start, work{jobs: jobs, workers: h.Pool.Size(), run: h.runner.run, take: func(j job, r seedResult) bool {
		h.take(j, r)
		return h.enough()
	}})
}

func (h *hunt) jobsOfSeeds(yield func(job) bool) {
	for seed := range h.seeds().All() {
		for _, s := range h.Scenarios {
			if h.Shard.has(seed.Root-h.From) && !yield(h.job(s, seed)) {
				return
			}
		}
	}
}

func (h *hunt) job(s *scenarios.Scenario, seed scenarios.Seed) job {
	j := job{scenario: s, seed: seed, request: h.request(s, seed)}
	if realProcesses(s) {
		j.request.HistoryOfFailure = true
		j.request.Fresh = h.singleSeed() && !h.runner.observesFirst(j) // a snapshot and its audit take two start-ups
		j.outline = s.Draw(seed.Root)
	}
	return j
}

// request is for the run of a seed.
func (h *hunt) request(s *scenarios.Scenario, seed scenarios.Seed) worker.Request {
	return worker.Request{Scenario: s.Name, Seed: seed, Bugs: h.Bugs, Schedule: h.Schedule, Sample: true, States: sampled(seed), Code: h.Code != nil}
}

// draw returns the plan of a seed without running anything, so its faults are not aimed.
func (h *hunt) draw(s *scenarios.Scenario, seed scenarios.Seed) (*scenarios.Plan, error) {
	q := h.request(s, seed)
	if s.Test == nil {
		return q.Draw(s)
	}
	return h.runner.draw(s, q, planner.Try{Run: planner.Run{Seed: seed.Root}})
}

// seeds are those to run, as far as time allows.
func (h *hunt) seeds() scenarios.Seeds {
	if h.For > 0 {
		return scenarios.Seeds{First: h.From, Last: math.MaxUint64}
	}
	return scenarios.Seeds{First: h.From, Last: h.To, Only: h.Only}
}

// enough reports whether the hunt has a reason to end before its seeds or its time are used up.
func (h *hunt) enough() bool {
	return h.setup != nil || h.stuck() || h.hopeless() || !h.KeepGoing && h.summary.showsAllExpected() || slices.ContainsFunc(h.seen, h.ends)
}

// ends reports whether there is no reason to look for another finding than this one.
func (h *hunt) ends(f Found) bool {
	switch {
	case !h.unexpected(f):
		return false
	case f.Finding.Rule == programs.BusyLoop: // each new one costs seconds
		return true
	case h.KeepGoing || knownInRelease(f.Finding) || h.looksPast(f.Finding):
		return false
	case h.PastLimitations && realProcesses(f.Scenario) && f.Finding.Class == outcome.Limitation:
		return false
	}
	return !h.looksForWorse(f)
}

// stopReason says why the hunt left seeds or time unused, unless it was interrupted.
func (h *hunt) stopReason() StopReason {
	switch {
	case !h.enough() || h.For == 0 && uint64(h.summary.Runs) >= h.Runs():
		return ""
	case h.hopeless():
		return AtUndecided
	}
	return AtFinding
}

// hopeless reports whether the first runs are all undecided for one reason, or most runs cannot be finished. Each of those
// may have cost the patience of a watchdog. A scenario without such runs may still fail, so it keeps the hunt going.
func (h *hunt) hopeless() bool {
	if h.summary.Unknown == 0 || !h.summary.eachHasUndecided() {
		return false
	}
	return h.likeFirst >= hopelessRuns && h.likeFirst == h.summary.Runs || slices.ContainsFunc(h.summary.Undecided, func(u Undecided) bool {
		return u.Limit.Kind == history.Unsupported && u.Runs >= 2 && 2*u.Runs > h.summary.Runs
	})
}

// stuck reports whether virtual time was stuck in a run.
func (h *hunt) stuck() bool {
	return slices.ContainsFunc(h.seen, func(f Found) bool { return costly(f.Finding) })
}

// take counts a seed.
func (h *hunt) take(j job, r seedResult) {
	j.plan = r.Plan
	err := h.checkSetup(j, r.Outcome)
	if h.outOfTime(err) {
		return
	}
	h.setup = cmp.Or(h.setup, err)
	if h.setup != nil {
		return
	}
	j, a := h.withoutSharing(j, r.Answer)
	out := a.Outcome
	out.Exact, out.Tier = j.scenario.Exact(), j.scenario.Tier() // a lost worker could not say
	x := recordOf(j, a)
	x.addFurtherRuns(r)
	h.summary.add(x, h.Accept)
	h.countWork(out)
	h.noteUndecided(j.scenario, out)
	if first := cmp.Or(r.First, &a); h.Code != nil {
		h.Code.Add(first.Code)
		h.Code.AddUncounted(first.Between)
	}
	h.seeAll(j, judgedRun{a, j.plan, r.Pattern})
	for _, later := range r.Later {
		later.Outcome.Exact, later.Outcome.Tier = out.Exact, out.Tier
		h.seeAll(j, later)
	}
	if h.Listen.Record != nil {
		h.Listen.Record(x)
	}
	if h.Listen.Run != nil {
		h.Listen.Run(out)
	}
	if h.Listen.Progress != nil {
		h.summary.Findings = len(h.seen)
		h.Listen.Progress(h.summary)
	}
}

// seeAll takes the findings of one run of a seed.
func (h *hunt) seeAll(j job, run judgedRun) {
	for _, f := range ranked(run.Outcome.Findings(), realProcesses(j.scenario)) { // a cause is announced first
		seen := Seen(j.scenario, run.Plan, run.Outcome, f)
		seen.Seed, seen.clues = j.seed, run.Clues
		if h.reports(j.scenario.Name, f) {
			h.see(j, seen)
			h.sample(seen, run.Pattern) // also the first, because shrinking may turn it into another bug
		} else {
			h.sampleAccepted(seen)
		}
	}
}

// see keeps the first finding of each key. One that fails its scenario replaces one that another scenario expects.
func (h *hunt) see(j job, seen Found) {
	signature := seen.Finding.Signature
	if i := slices.IndexFunc(h.seen, func(f Found) bool { return keyOf(f.Finding) == keyOf(seen.Finding) }); i >= 0 {
		if h.unexpected(h.seen[i]) || !h.unexpected(seen) {
			return
		}
		h.seen = slices.Delete(h.seen, i, i+1)
	}
	private.Of(&seen).Budget = h.budgetFor(seen)
	if seen.Plan == nil && j.scenario.Test == nil {
		seen.Plan, _ = h.draw(j.scenario, j.seed) // triage draws it again, and reports an error
		seen.Original = seen.Plan
	}
	h.seen, h.firstRun[signature] = append(h.seen, seen), h.summary.Runs
	if h.Listen.Seen != nil {
		h.Listen.Seen(seen)
	}
	h.compareEarly(seen)
}
