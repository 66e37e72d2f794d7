package hunt

import (
	"context"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/codecov"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// Config says what to hunt.
type Config struct {
	// CanaryForPass is for a caller that shows the canary only with a pass. A hunt of seeds then plants it last, if nothing has failed.
	CanaryForPass bool
	// ReportsOne is for a caller that reports the first bug of the programs, and only names the findings after it.
	ReportsOne bool
	// AfterSeeds, if set, is told when a hunt begins to examine an acceptance, or to check that its test can show a loss.
	AfterSeeds func(step string)
	// Finished, if set, gets a finding that is shrunk and confirmed while the search goes on. The listener gets it at the end.
	Finished func(Found)
	// Located, if set, gets a finding that has been replayed for its lines, before shrinking it takes long.
	Located func(Found)

	Scenarios []*scenarios.Scenario
	From, To  uint64          // seeds, both included
	Only      *scenarios.Seed // instead of both
	For       time.Duration   // instead of To: as many seeds as this takes
	Shard     Shard           // of the seeds; the zero value takes all
	Strategy  string          // see package search; empty: the plans of the seeds, in order
	Bugs      []string        // switched on in the servers
	Schedule  guest.Schedule  // of guests' goroutines; the zero value is another one in each run
	Accept    []string        // rules, or signatures, whose findings are counted and not reported
	Scopes    Scopes          // of Accept
	Wanted    string          // a signature, or a rule: other findings are counted and not reported; empty wants all
	Canary    int             // in how many runs of its own a planted bug must be noticed; 0: none is planted
	KeepGoing bool            // go through all seeds, whatever they find
	FirstOnly bool            // stop at the first finding, although there are strong seeds: see Lists
	// ClientsUnstated says that the scenarios have the default number of clients, because the test gives none.
	ClientsUnstated bool
	Extra           int // without KeepGoing: runs after a finding to look for a more informative one; a third of them if runs are expensive
	Confirm         int // replays that must show a finding
	Shrink          int // runs that shrinking a finding may take
	Pool            *worker.Pool
	Second          *SecondForm // of the only scenario; nil if it has none
	Journal         *Journal    // from which the hunt can be resumed; nil: it cannot
	Listen          Listener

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

	Seen      func(Found)              // a run is the first to show a finding; its Plan is nil if that could not be drawn
	Undecided func(*outcome.Outcome)   // the first run without a verdict
	Shrinking func(reports.ShrinkStep) // see Triager.Progress
}

func runnerOf(ctx context.Context, pool *worker.Pool) *lab.Runner {
	if pool == nil { // a caller needs none for work without runs
		return lab.New(nil).Runner(ctx)
	}
	return pool.Lab.Runner(ctx)
}
