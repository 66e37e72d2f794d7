package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// What hunt does when it is not told otherwise.
const (
	defaultOut = "zoobreak-out"
	shrinkRuns = 400
)

// huntFlags are the command's flags as given.
type huntFlags struct {
	bugs     []string
	schedule string
	out      string
	resume   bool
	shard    string
	result   string
	junit    string

	test testFlags
	set  settings.Resolved // see takeSettings

	all bool // one of the arguments is all
}

func huntCommand() *cobra.Command {
	var f huntFlags
	c := &cobra.Command{
		Use:   "hunt [all|SCENARIO|FILE...|PLAN]",
		Short: "Run many seeds, then shrink and report each distinct failure",
		Long: `Hunt runs each scenario with 300 seeds. A seed determines the plan of a run: its operations, faults and
timing. Each distinct failure (a finding) is shrunk to a small plan, replayed, and saved with a report.

The arguments are built-in scenarios, patterns such as 'recipe-*', or scenario files. A plan that a go test
saved stands for that test. The hunt stops at the first finding unless --keep-going is given. A hunt of real
processes goes on after a finding of the class limitation, and with --for after any finding.

After "--" comes a program in any language. Each client then runs it as a real process, with the connect string
of a simulated ZooKeeper ensemble in $ZOOKEEPER.

With --plans the hunt is a regression test, as JUnit and pytest run it: saved plans come first, the plan of a
new failure is kept, and there is one short result.

The argument all stands for every built-in scenario that should pass. Run it after a change to the server, the
client or a recipe. It implies --strategy portfolio, --for 1m and --cover, unless flags say otherwise.

Without arguments it hunts go-zookeeper/zk's Lock through all seeds, and then six naive recipes.`,
		Example: `  zoobreak hunt
  zoobreak hunt redis.yaml
  zoobreak hunt compose.yaml
  zoobreak hunt cluster.yaml --for 10m
  zoobreak hunt --clients 3 -- python3 worker.py
  zoobreak hunt --plans zoobreak-plans -- python3 worker.py
  zoobreak hunt all
  zoobreak hunt servers --bug ack-before-sync
  zoobreak hunt 'recipe-*' --for 10m --strategy portfolio`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(f.test.folders) > 0 {
				return runTest(c, args, f)
			}
			return runHunt(c, args, f)
		},
	}
	c.Flags().StringArrayVar(&f.bugs, "bug", nil, "enable the server bug with this `name`; repeatable; list bugs names them")
	c.Flags().StringVar(&f.schedule, "schedule", "", "goroutine `order` on the deterministic runtime: fifo, random:N, pct:N, random-fine:N or pct-fine:N (default: varies by seed)")
	c.Flags().StringVar(&f.out, "out", defaultOut, "`directory` for findings and reports")
	c.Flags().BoolVar(&f.resume, "resume", false, "continue the same hunt from where it was interrupted, if --out has its journal")
	c.Flags().StringVar(&f.shard, "shard", "", "run only part `I/N` of the seeds, such as 2/4; implies --keep-going; use with --result")
	c.Flags().StringVar(&f.result, "result", "", "write the full result to this `file`, for merge")
	c.Flags().StringVar(&f.junit, "junit", "", "write a JUnit report to this `file`")
	addTier(c)
	return takesPlans(takesProgram(c), &f.test)
}

func (f huntFlags) config(hunted []*scenarios.Scenario) (cfg hunt.Config, err error) {
	cfg = hunt.Config{Scenarios: hunted, For: f.set.For, Bugs: f.bugs, KeepGoing: f.set.KeepGoing, Confirm: defaults.Confirmations, Shrink: f.shrinkRuns(), Canary: defaults.CanaryRuns, From: 1}
	for _, s := range cfg.Scenarios {
		if err := s.AdmitBugs(f.bugs); err != nil && s.Test == nil { // a test says so itself
			return cfg, usage("%v", err)
		}
	}
	if f.schedule != "" {
		if cfg.Schedule, err = guest.ParseSchedule(f.schedule); err != nil {
			return cfg, usage("--schedule: %v", err)
		}
	}
	cfg.Strategy = f.set.Strategy
	if f.shard != "" {
		if cfg.Shard, err = parseShard(f.shard); err != nil {
			return cfg, err
		}
		cfg.KeepGoing = true // where one shard stops says nothing about the others
	}
	if f.set.For == 0 {
		seeds, err := f.seeds()
		cfg.From, cfg.To, cfg.Only = seeds.First, seeds.Last, seeds.Only
		if cfg.Only != nil && f.shard != "" {
			return cfg, usage("--shard %s: there is only one seed, %v, to split", f.shard, *cfg.Only)
		}
		return cfg, err
	}
	if f.shard == "" { // shards must agree on their seeds
		cfg.From = defaults.FreshSeed(rand.Uint64())
	}
	return cfg, nil
}

// prepare returns the campaign that the command line asks for, with its workers, and the test that is hunted, if one is.
func (f *huntFlags) prepare(c *cobra.Command, args []string) (cfg hunt.Config, test *usertest.Test, err error) {
	if err := errors.Join(f.canWrite("--result", f.result), f.canWrite("--junit", f.junit)); err != nil {
		return cfg, nil, usage("%v", err)
	}
	first := func() {}
	if tours(c, args) {
		first = func() { foretaste(c, cfg.Scenarios, f.out) }
	}
	bare := len(args) == 0
	if bare {
		args = []string{"lock"}
	}
	hunted, test, err := f.choose(args)
	if err == nil {
		err = cmp.Or(admitExpectations(hunted), f.takeSettings(c, hunted))
	}
	if err != nil {
		return cfg, test, err
	}
	if test != nil && f.set.Cover && c.Flags().Changed("cover") {
		return cfg, test, usage("--cover: for the coverage of the test %s, run it with go test -cover", test.Name)
	}
	f.set.KeepGoing = f.set.KeepGoing || bare
	if cfg, err = f.config(hunted); err != nil {
		return cfg, test, err
	}
	inProcess := func(s *scenarios.Scenario) bool { return !s.HasGuests() || s.HasInProcessGuests() }
	if f.set.For > 0 && f.set.Origin("keep-going").Name == "" && !slices.ContainsFunc(hunted, inProcess) {
		cfg.KeepGoing = true // the first failure of a real system is often not the one that matters
	}
	cfg.FinishSweep = f.set.Seeds == "" && f.set.For == 0
	ofUser := func(s *scenarios.Scenario) bool { return s.Test != nil || !inProcess(s) }
	cfg.ShrinkByCost = f.set.Shrink == nil && slices.ContainsFunc(hunted, ofUser)
	cfg.PastLimitations, cfg.Expected = true, expectedBy(hunted)
	if err := exactlyAfter(first, c, hunted...); err != nil {
		return cfg, test, err
	}
	if test != nil {
		cfg.Pool, err = testPool(f.set.Workers, test)
		return cfg, test, err
	}
	if cfg.Pool, cfg.Code, err = f.pool(c, hunted); err == nil && f.all {
		cfg.Pool.CPULimit = hungAfter
	}
	return cfg, test, err
}

// canWrite says why a file that is written when the hunt is over could not be.
func (f huntFlags) canWrite(flag, file string) error {
	if file == "" {
		return nil
	}
	dir := filepath.Dir(file)
	if within(dir, f.out) && !exists(dir) {
		hunt.MakeOut(f.out) // which makes the file's directory too; if that fails the probe says so
	}
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return fmt.Errorf("%s: %s is a directory", flag, file)
	}
	defer ownfiles.KeepTime(dir)()
	probe, err := os.CreateTemp(dir, ownfiles.Prefix+"-")
	if err != nil {
		return fmt.Errorf("%s: %s cannot be written: %w", flag, file, errors.Unwrap(err))
	}
	probe.Close()
	return os.Remove(probe.Name())
}

// within reports whether a path is a directory, or below it. Either may be absolute.
func within(dir, path string) bool {
	dir, err := filepath.Abs(dir)
	path, err2 := filepath.Abs(path)
	below, err3 := filepath.Rel(dir, path)
	return errors.Join(err, err2, err3) == nil && filepath.IsLocal(below)
}

// begin returns the result of a hunt that has run nothing yet.
func (f huntFlags) begin(cfg hunt.Config, test *usertest.Test) (r *hunt.Result, err error) {
	v := self.Version()
	r = hunt.Begin(cfg, v.Version, v.Revision)
	if test != nil && f.result != "" {
		r.Program.Source, err = test.Source()
	}
	return r, err
}

// listener shows a hunt's runs and findings as they come, and adds the findings to its result.
func (p *printer) listener(ctx context.Context, b *board, result *hunt.Result, tour bool) hunt.Listener {
	return hunt.Listener{
		Run: p.run, Closer: b.closer, Shrinking: p.shrinking(0), Undecided: p.undecided,
		Progress: func(s hunt.Summary) {
			p.progress(s)
			b.progress(s)
		},
		Seen: func(x hunt.Found) {
			p.saveAsSeen(x)
			if !tour { // the tour has shown a finding already
				p.seen(x)
			}
		},
		Finding: func(x hunt.Found) error {
			result.Tell(x, p.dir)
			b.found = append(b.found, x.Told())
			p.hurried = ctx.Err() != nil
			return p.finding(x)
		},
	}
}

// ballastSize is memory that a hunt reserves and never touches. The heap of a short hunt is otherwise so small that it is
// collected every few milliseconds, and a higher GOGC would multiply that of a long one.
const ballastSize = 24 << 20

func runHunt(c *cobra.Command, args []string, f huntFlags) error {
	defer runtime.KeepAlive(make([]byte, ballastSize))
	f.all = slices.Contains(args, allScenarios)
	cfg, test, err := f.prepare(c, args)
	if err != nil {
		return err
	}
	defer cfg.Pool.Close()
	if err := checkOut(f.out); err != nil { // a hunt that passes needs no files
		warnNow(c.ErrOrStderr(), warnings.NotSaved, "%v; no finding can be saved", err)
	}
	f.noteVariables(c)
	if cfg.Journal, err = openJournal(c.ErrOrStderr(), cfg, test, f); err != nil {
		return internal(err)
	}
	cfg.From = cfg.Journal.From
	accepted, expired, err := hunt.ReadAcceptances(hunt.Acceptances, time.Now())
	if err != nil {
		return usage("%v", err)
	}
	cfg.Accept = slices.Clone(f.set.Accept)
	for _, a := range accepted {
		cfg.Accept = append(cfg.Accept, a.Rule)
	}
	ctx, stop := untilInterrupt(cfg.Pool)
	defer stop()
	p := &printer{c: c, out: c.OutOrStdout(), dir: f.out, test: test, json: asJSON(c), started: time.Now(),
		verbose: f.set.Verbose, keepGoing: cfg.KeepGoing, all: f.all, status: newStatusLine(), inFull: os.Getenv(previewedEnv) != ""}
	result, err := f.begin(cfg, test)
	if err != nil {
		return internal(err)
	}
	b := newBoard(p, cfg)
	cfg.Listen = p.listener(ctx, b, result, tours(c, args))
	cfg.AfterSeeds, cfg.Finished = p.step, p.saveFinished
	if f.result != "" { // what nobody will read is not kept: it grows with every run
		cfg.Listen.Record = result.Add
	}
	for _, s := range cfg.Scenarios {
		describeCompose(c.ErrOrStderr(), s, f.set.Verbose)
		suggestWorkload(c.ErrOrStderr(), s)
	}
	p.begin(cfg)
	p.accepts(accepted, expired)
	if err := b.write(); err != nil {
		return internal(err)
	}
	p.awaitFirstSeed(cfg)
	summary, found, err := f.huntAndCover(ctx, cfg, func(text string) { fmt.Fprintln(c.ErrOrStderr(), "zoobreak:", text) })
	p.endWait()
	if p.verbose && !p.json {
		p.starts(cfg.Pool.Starts())
	}
	var taught group
	if err == nil && tours(c, args) {
		taught, err = p.teach(ctx, cfg.Pool)
	}
	if err == nil {
		err = b.end(summary, ctx.Err() != nil)
	}
	if err != nil {
		return internal(err)
	}
	result.End(summary)
	if f.result != "" {
		result.Inputs = inputsOfShard(cfg, p.started)
		if err := result.Save(f.result); err != nil {
			return internal(err)
		}
	}
	if f.junit != "" {
		if err := saveJUnit(f.junit, f.out, cfg.Scenarios, summary, found); err != nil {
			return internal(err)
		}
	}
	p.end(summary, told(found), taught, ctx.Err() != nil)
	p.profile(cfg.Code)
	p.overview(result.Program, summary, told(found), taught, ctx.Err() != nil)
	if ctx.Err() == nil {
		cfg.Journal.Remove() // one that stays is only read again
	}
	return exitWith(summary.Results()...)
}

// interruptGrace is how long runs may go on after Ctrl-C. It is enough to replay a finding of a fast scenario for its timeline.
const interruptGrace = 500 * time.Millisecond

// untilInterrupt returns a context that Ctrl-C cancels. That also ends the runs of the pools. A second Ctrl-C ends the process.
func untilInterrupt(pools ...*worker.Pool) (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	unwatch := context.AfterFunc(ctx, func() {
		stop()
		for _, p := range pools {
			time.AfterFunc(interruptGrace, p.Interrupt)
		}
	})
	return ctx, func() {
		unwatch()
		stop()
	}
}
