package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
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
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/guest"
)

const defaultOut = "zoobreak-out"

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
		Long: `Hunt runs each scenario with 300 seeds, and client programs with 20, as their test would. A seed determines
the plan of a run: its operations, faults and timing. Each distinct failure (a finding) is shrunk to a small plan, replayed, and saved with a report.

The arguments are built-in scenarios, patterns such as 'recipe-*', or scenario files. A plan that a go test
saved stands for that test. After its first finding, a hunt of your programs finishes its strong seeds and lists
each distinct bug, and one of a built-in scenario stops. With --keep-going, either runs all its seeds.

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

// open returns the test that the command line asks for, and the Go test that it hunts, if it does.
func (f *huntFlags) open(c *cobra.Command, args []string) (*regression.Test, *usertest.Test, error) {
	if err := errors.Join(f.canWrite("--result", f.result), f.canWrite("--junit", f.junit)); err != nil {
		return nil, nil, usage("%v", err)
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
		return nil, nil, err
	}
	if test != nil && f.set.Cover && c.Flags().Changed("cover") {
		return nil, nil, usage("--cover: for the coverage of the test %s, run it with go test -cover", test.Name)
	}
	f.set.KeepGoing = f.set.KeepGoing || bare
	t, err := newTest(regression.HuntCommand, f.set, hunted...)
	return t, test, err
}

// prepare adds the flags that are no settings to a hunt, and gives it workers. First runs before a build for tier B.
func (f huntFlags) prepare(c *cobra.Command, cfg *hunt.Config, test *usertest.Test, first func()) (err error) {
	cfg.Bugs = f.bugs
	for _, s := range cfg.Scenarios {
		if err := s.AdmitBugs(f.bugs); err != nil && s.Test == nil { // a test says so itself
			return usage("%v", err)
		}
	}
	if f.schedule != "" {
		if cfg.Schedule, err = guest.ParseSchedule(f.schedule); err != nil {
			return usage("--schedule: %v", err)
		}
	}
	if err := f.takeShard(cfg); err != nil {
		return err
	}
	if err := exactlyAfter(first, c, cfg.Scenarios...); err != nil {
		return err
	}
	if test != nil {
		cfg.Pool, err = testPool(f.set.Workers, test)
		return err
	}
	if cfg.Pool, cfg.Code, err = f.pool(c, cfg.Scenarios); err == nil && f.all {
		cfg.Pool.CPULimit = hungAfter
	}
	return err
}

func (f huntFlags) takeShard(cfg *hunt.Config) (err error) {
	if f.shard == "" {
		return nil
	}
	if cfg.Shard, err = parseShard(f.shard); err == nil && cfg.Only != nil {
		return usage("--shard %s: there is only one seed, %v, to split", f.shard, *cfg.Only)
	}
	cfg.KeepGoing = true // where one shard stops says nothing about the others
	if cfg.For > 0 {
		cfg.From = 1 // shards must agree on their seeds
	}
	return err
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

// plainHunt shows a test that has no saved plans.
type plainHunt struct {
	*printer
	flags  huntFlags
	toured bool

	// These are set by start.
	board  *board
	result *hunt.Result    // for --result and the overview
	ctx    context.Context // Ctrl-C cancels it
	stop   func()
}

// listener shows a hunt's runs and findings as they come, and adds the findings to its result.
func (h *plainHunt) listener() hunt.Listener {
	return hunt.Listener{
		Run: h.run, Closer: h.board.closer, Shrinking: h.shrinking(0), Undecided: h.undecided,
		Progress: func(s hunt.Summary) {
			h.progress(s)
			h.board.progress(s)
		},
		Seen: func(x hunt.Found) {
			h.saveAsSeen(x)
			if !h.toured { // the tour has shown a finding already
				h.seen(x)
			}
		},
		Finding: func(x hunt.Found) error {
			h.result.Tell(x, h.dir)
			h.board.found = append(h.board.found, x.Told())
			h.hurried = h.ctx.Err() != nil
			return h.finding(x)
		},
	}
}

// ballastSize is memory that a hunt reserves and never touches. The heap of a short hunt is otherwise so small that it is
// collected every few milliseconds, and a higher GOGC would multiply that of a long one.
const ballastSize = 24 << 20

func runHunt(c *cobra.Command, args []string, f huntFlags) error {
	defer runtime.KeepAlive(make([]byte, ballastSize))
	f.all = slices.Contains(args, allScenarios)
	t, test, err := f.open(c, args)
	if err != nil {
		return err
	}
	h := &plainHunt{flags: f, toured: tours(c, args), stop: func() {}, printer: &printer{
		c: c, out: c.OutOrStdout(), dir: f.out, test: test, json: asJSON(c), verbose: f.set.Verbose, all: f.all,
	}}
	defer func() { h.stop() }()
	t.Prepare = func(cfg *hunt.Config) error { return h.start(t, cfg) }
	t.Hunt = h.hunt
	r, err := t.Run(c.Context())
	if err != nil {
		return exitOrInternal(err)
	}
	return cmp.Or(internal(h.finish(r)), exitAs(r.Conclusion))
}

// start gives the hunt its workers, its journal and its listener, and says what is hunted.
func (h *plainHunt) start(t *regression.Test, cfg *hunt.Config) (err error) {
	c, f, first := h.c, h.flags, func() {}
	if h.toured {
		first = func() { foretaste(c, cfg.Scenarios, f.out) }
	}
	if err := f.prepare(c, cfg, h.test, first); err != nil {
		return err
	}
	if h.test != nil {
		acceptAsTest(t, cfg)
	}
	ctx, stop := untilInterrupt(cfg.Pool)
	h.ctx, h.stop = ctx, func() { stop(); cfg.Pool.Close() }
	if err := checkOut(f.out); err != nil { // a hunt that passes needs no files
		warnNow(c.ErrOrStderr(), warnings.MachineLimit, "%v; no finding can be saved", err)
	}
	f.noteVariables(c)
	if cfg.Journal, err = openJournal(c.ErrOrStderr(), *cfg, h.test, f); err != nil {
		return err
	}
	cfg.From = cfg.Journal.From
	h.started, h.status, h.inFull = time.Now(), newStatusLine(), os.Getenv(previewedEnv) != ""
	h.saved.ofHunt = true
	v := self.Version()
	h.result = hunt.Begin(*cfg, v.Version, v.Revision)
	h.board = newBoard(h.printer, *cfg, h.result.Program)
	if h.test != nil && f.result != "" {
		if h.result.Program.Source, err = h.test.Source(); err != nil {
			return err
		}
	}
	cfg.Listen, cfg.AfterSeeds, cfg.Finished = h.listener(), h.step, h.saveFinished
	cfg.Located = h.saveWithLines
	if f.result != "" { // what nobody will read is not kept: it grows with every run
		cfg.Listen.Record = h.result.Add
	}
	h.begin(*cfg)
	h.accepts(t)
	return h.board.write()
}

func (h *plainHunt) hunt(_ context.Context, cfg hunt.Config) (hunt.Summary, []hunt.Found, error) {
	h.awaitFirstSeed(cfg)
	summary, found, err := h.flags.huntAndCover(h.ctx, cfg, func(text string) { fmt.Fprintln(h.c.ErrOrStderr(), "zoobreak:", text) })
	h.endWait()
	if h.verbose && !h.json {
		h.starts(cfg.Pool.Starts())
	}
	return summary, found, err
}

// finish ends a tour, writes the files of the whole hunt, and prints its summary.
func (h *plainHunt) finish(r *regression.Result) (err error) {
	f, s, cfg := h.flags, r.Seeds, r.Seeds.Config
	var taught group
	if h.toured {
		if taught, err = h.teach(h.ctx, cfg.Pool); err != nil {
			return err
		}
	}
	interrupted := h.ctx.Err() != nil
	h.removeSymptoms(s.Found)
	if err := h.board.end(s.Summary, interrupted); err != nil {
		return err
	}
	h.result.End(s.Summary)
	if f.result != "" {
		h.result.Inputs = inputsOfShard(cfg, h.started)
		err = h.result.Save(f.result)
	}
	if err == nil && f.junit != "" {
		err = saveJUnit(f.junit, f.out, cfg.Scenarios, s.Summary, s.Found)
	}
	if err != nil {
		return err
	}
	h.end(r, h.result.Program, taught, interrupted)
	h.profile(cfg.Code)
	h.overview(r, h.result.Program, taught, interrupted)
	if h.ctx.Err() == nil {
		cfg.Journal.Remove() // one that stays is only read again
	}
	return nil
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
