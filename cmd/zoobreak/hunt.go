package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"runtime"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/printable"
	"github.com/zoobreak/zoobreak/internal/self"
	"github.com/zoobreak/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/search"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// What hunt does when it is not told otherwise.
const (
	defaultSeeds  = "1..300"
	defaultOut    = "zoobreak-out"
	confirmations = 20
	shrinkRuns    = 400
	canaryRuns    = 5 // it shows in every one, so the first is nearly always enough
)

// huntFlags are the command's flags as given.
type huntFlags struct {
	seeds     string
	duration  time.Duration
	workers   int
	bugs      []string
	schedule  string
	out       string
	keepGoing bool
	resume    bool
	shard     string
	strategy  string
	result    string
	junit     string
}

func huntCommand() *cobra.Command {
	var f huntFlags
	c := &cobra.Command{
		Use:   "hunt [SCENARIO|FILE.json...|PLAN]",
		Short: "Run many seeds, and confirm, shrink and report what fails",
		Long: "Hunt runs many seeds of the scenarios and confirms, shrinks and reports each distinct failure.\n" +
			"Without arguments it hunts the scenario \"lock\" through all its seeds, and then some of the mistakes that everybody\n" +
			"makes at first; with arguments it stops at the first seed that fails, unless told to keep going.\n" +
			"Given a plan that a go test has saved, it hunts that test.",
		RunE: func(c *cobra.Command, args []string) error { return hunt(c, args, f) },
	}
	c.Flags().StringVar(&f.seeds, "seeds", defaultSeeds, "seeds to run, first..last, or one that branches, 42@1500:7")
	c.Flags().DurationVar(&f.duration, "for", 0, "run seeds for this long instead")
	c.Flags().IntVar(&f.workers, "workers", runtime.NumCPU(), "processes to run them on")
	c.Flags().StringArrayVar(&f.bugs, "bug", nil, "switch on a bug in the servers; see: list bugs")
	c.Flags().StringVar(&f.schedule, "schedule", "", "in which order guests' goroutines run, in tier B: fifo, random:7, pct:7, random-fine:7 or pct-fine:7; without it another one in each run")
	c.Flags().StringVar(&f.out, "out", defaultOut, "where findings are kept")
	c.Flags().BoolVar(&f.keepGoing, "keep-going", false, "go on after the first finding")
	c.Flags().BoolVar(&f.resume, "resume", false, "go on where the same hunt was when it crashed or was interrupted, if --out has one")
	c.Flags().StringVar(&f.shard, "shard", "", "run only every n-th seed, from the i-th: i/n, as in 2/4; keeps going; for merge, with --result")
	c.Flags().StringVar(&f.strategy, "strategy", search.Swarm, "what to run: swarm, the plan of each seed; uniform; priorities; dense; aftershocks; crashes, branches or guided, which learn from what\ncame of the runs before; several with commas, or portfolio for all, which divide the runs by what pays")
	c.Flags().StringVar(&f.result, "result", "", "write the whole result to this file, for merge")
	c.Flags().StringVar(&f.junit, "junit", "", "write what was found to this file, as JUnit does")
	c.MarkFlagsMutuallyExclusive("seeds", "for")
	addTier(c)
	return c
}

func (f huntFlags) config(hunted []*scenarios.Scenario) (cfg campaign.Config, err error) {
	cfg = campaign.Config{Scenarios: hunted, For: f.duration, Bugs: f.bugs, KeepGoing: f.keepGoing, Confirm: confirmations, Shrink: shrinkRuns, Canary: canaryRuns, From: 1}
	for _, s := range cfg.Scenarios {
		if err := s.AdmitBugs(f.bugs); err != nil && packageOf(s) == "" { // a test says so itself
			return cfg, usage("%v", err)
		}
	}
	if f.schedule != "" {
		if cfg.Schedule, err = guest.ParseSchedule(f.schedule); err != nil {
			return cfg, usage("--schedule: %v", err)
		}
	}
	if f.workers < 1 {
		return cfg, usage("--workers is %d; it must be at least 1", f.workers)
	}
	if f.duration < 0 {
		return cfg, usage("--for is %v; it must be positive", f.duration)
	}
	if f.strategy != search.Swarm {
		if _, err := search.New(f.strategy, cfg.Scenarios, 1); err != nil {
			return cfg, usage("--strategy: %v", err)
		}
		cfg.Strategy = f.strategy
	}
	if f.shard != "" {
		if cfg.Shard, err = parseShard(f.shard); err != nil {
			return cfg, err
		}
		cfg.KeepGoing = true // where one shard stops says nothing about the others
	}
	if f.duration == 0 {
		seeds, err := parseSeeds(f.seeds)
		cfg.From, cfg.To, cfg.Only = seeds.First, seeds.Last, seeds.Only
		if cfg.Only != nil && cfg.Strategy != "" {
			return cfg, usage("--strategy %s: there is only one seed, %v, and nothing to choose", cfg.Strategy, *cfg.Only)
		}
		if cfg.Only != nil && f.shard != "" {
			return cfg, usage("--shard %s: there is only one seed, %v, to split", f.shard, *cfg.Only)
		}
		return cfg, err
	}
	return cfg, nil
}

// prepare returns the campaign that the command line asks for, with its workers, and the test that is hunted, if one is.
func (f huntFlags) prepare(c *cobra.Command, args []string) (cfg campaign.Config, test *usertest.Test, err error) {
	if err := errors.Join(f.canWrite("--result", f.result), f.canWrite("--junit", f.junit)); err != nil {
		return cfg, nil, usage("%v", err)
	}
	first := func() {}
	if tours(c, args) {
		first = func() { foretaste(c, cfg.Scenarios, f.out) }
	}
	if len(args) == 0 {
		args, f.keepGoing = []string{"lock"}, true
	}
	hunted, test, err := chooseOrTest(args)
	if err != nil {
		return cfg, test, err
	}
	if test != nil && f.strategy != search.Swarm {
		return cfg, test, usage("--strategy %s: only the test %s knows its faults; give it -zoobreak.strategy", f.strategy, test.Name)
	}
	if cfg, err = f.config(hunted); err != nil {
		return cfg, test, err
	}
	if err := exactlyAfter(first, c, hunted...); err != nil {
		return cfg, test, err
	}
	if test != nil {
		cfg.Pool, err = testPool(f.workers, test)
	} else {
		cfg.Pool, err = newPool(f.workers)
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
		campaign.MakeOut(f.out) // which makes the file's directory too; if that fails the probe says so
	}
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return fmt.Errorf("%s: %s is a directory", flag, file)
	}
	probe, err := os.CreateTemp(dir, ".zoobreak")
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
func (f huntFlags) begin(cfg campaign.Config, test *usertest.Test) (r *campaign.Result, err error) {
	v := self.Version()
	r = campaign.Begin(cfg, v.Version, v.Revision)
	r.Program.Expects = expectations(cfg.Scenarios)
	if test != nil && f.result != "" {
		r.Program.Source, err = test.Source()
	}
	return r, err
}

func hunt(c *cobra.Command, args []string, f huntFlags) error {
	cfg, test, err := f.prepare(c, args)
	if err != nil {
		return err
	}
	defer cfg.Pool.Close()
	if cfg.Journal, err = openJournal(c.ErrOrStderr(), cfg, f); err != nil {
		return internal(err)
	}
	accepted, expired, err := campaign.ReadAcceptances(campaign.Acceptances, time.Now())
	if err != nil {
		return usage("%v", err)
	}
	for _, a := range accepted {
		cfg.Accept = append(cfg.Accept, a.Rule)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	p := &printer{c: c, out: c.OutOrStdout(), dir: f.out, test: test, json: asJSON(c), live: isTerminal(os.Stderr) && !asJSON(c), started: time.Now()}
	result, err := f.begin(cfg, test)
	if err != nil {
		return internal(err)
	}
	b := newBoard(p, cfg)
	cfg.Listen = campaign.Listener{Run: p.run, Closer: b.closer, Progress: func(s campaign.Summary) {
		p.progress(s)
		b.progress(s)
	}, Finding: func(x campaign.Found) error {
		result.Tell(x, f.out)
		b.found = append(b.found, x.Told())
		return p.finding(x)
	}}
	if f.result != "" { // what nobody will read is not kept: it grows with every run
		cfg.Listen.Record = result.Add
	}
	p.begin(cfg)
	p.accepts(accepted, expired)
	if err := b.write(); err != nil {
		return internal(err)
	}
	summary, found, err := campaign.Hunt(ctx, cfg)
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
	result.Canary = summary.Canary
	if f.result != "" {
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
	p.overview(result.Program, summary, told(found), taught, ctx.Err() != nil)
	if ctx.Err() == nil {
		cfg.Journal.Remove() // one that stays is only read again
	}
	return expectedError(result.Program.Expects, summary)
}

// huntError turns a campaign into an exit code.
func huntError(s campaign.Summary) error {
	switch {
	case s.Mismatches > 0:
		return exit{exitInternal, fmt.Sprintf("%d repeats of an exact scenario ran differently", s.Mismatches)}
	case s.Canary.Missed():
		return exit{exitInternal, "the canary, " + s.Canary.String()}
	case s.Findings > 0:
		return exit{code: exitViolation}
	case s.Unknown > 0 || len(s.Hollow) > 0 || s.Missing > 0:
		return exit{code: exitUnknown}
	}
	return nil
}

// printer shows a hunt as it goes: lines for people, or JSON lines.
type printer struct {
	c       *cobra.Command
	out     io.Writer
	dir     string
	test    *usertest.Test // that is hunted; nil for scenarios
	json    bool
	live    bool // a terminal: the progress line is rewritten in place
	started time.Time
	shown   time.Time
	err     error
}

func (p *printer) begin(cfg campaign.Config) {
	if p.json {
		return
	}
	for _, s := range cfg.Scenarios {
		printable.Fprintf(p.out, "hunting %s: %s\n", s.Name, s.Summary)
	}
	if cfg.Shard.Of > 0 {
		printable.Fprintf(p.out, "shard %d of %d: every seed is in one of them\n", cfg.Shard.Index, cfg.Shard.Of)
	}
	if cfg.Strategy != "" {
		printable.Fprintf(p.out, "strategy %s: what is run next hangs on what came of the runs before, and seeds are numbers of runs\n", cfg.Strategy)
	}
	printable.Fprintf(p.out, "determinism: tier %s, %d workers, reports under %s\n", cfg.Scenarios[0].Tier(), cfg.Pool.Size(), p.dir)
}

// accepts says what is no failure here, by the file that tests have too.
func (p *printer) accepts(accepted, expired []campaign.Acceptance) {
	if p.json {
		return
	}
	for _, a := range accepted {
		printable.Fprintf(p.out, "%s accepts %s: %s\n", campaign.Acceptances, a.Rule, a.Reason)
	}
	for _, a := range expired {
		printable.Fprintf(p.out, "%s no longer accepts %s: %s was its last day\n", campaign.Acceptances, a.Rule, a.Until)
	}
}

func (p *printer) run(o *outcome.Outcome) {
	if p.json {
		p.err = printRun(p.c, o)
	}
}

func (p *printer) progress(s campaign.Summary) {
	every := 5 * time.Second
	if p.live {
		every = 200 * time.Millisecond
	}
	if p.json || time.Since(p.shown) < every {
		return
	}
	p.shown = time.Now()
	end := "\n"
	if p.live {
		end = "\033[K\r"
	}
	fmt.Fprint(os.Stderr, p.speed(s, time.Since(p.started)), end)
}

func (p *printer) speed(s campaign.Summary, d time.Duration) string {
	sec := max(d.Seconds(), 1e-3)
	return fmt.Sprintf("%s in %.1fs (%.0f/s), %.0f events/s, %.0f checked client operations/s, %.0f virtual seconds/s, %s",
		count(s.Runs, "run"), sec, float64(s.Runs)/sec, float64(s.Events)/sec, float64(s.Ops)/sec, float64(s.VirtualNS)/1e9/sec, count(s.Findings, "distinct finding"))
}

// findingLine is the JSON line of a finding.
type findingLine struct {
	Type       string        `json:"type"`
	Scenario   string        `json:"scenario"`
	Seed       string        `json:"seed"`
	Checker    string        `json:"checker"`
	Rule       string        `json:"rule"`
	Class      outcome.Class `json:"class"`
	Signature  string        `json:"signature"`
	Reproduced int           `json:"reproduced"`
	Of         int           `json:"of"`
	Dir        string        `json:"dir"`
}

func lineOf(f campaign.Told, dir string) findingLine {
	return findingLine{"finding", f.Scenario, f.Seed.String(), f.Finding.Checker, f.Finding.Rule,
		f.Finding.Class, f.Finding.Signature, f.Reproduced, f.Of, dir}
}

// finding saves a finding first and then shows it.
func (p *printer) finding(f campaign.Found) error {
	if p.test != nil {
		f.Tags = p.test.Tags
	}
	dir, err := saveFound(f, p.dir)
	if err != nil {
		return err
	}
	if p.json {
		return printJSON(p.c, lineOf(f.Told(), dir))
	}
	printable.Fprintf(p.out, "\n%s after the start: seed %s, one of %d failing runs like it\n", time.Since(p.started).Round(100*time.Millisecond), f.Original.Seed, f.Variants)
	if err := reports.Text(p.out, f.Report(replayOf(dir, f.Scenario.Tier()).String())); err != nil {
		return err
	}
	_, err = printable.Fprintf(p.out, "  In one line:   %s\n", inOneLine(f))
	return err
}

// inOneLine is the plan of a finding for a log, or why that would not do.
func inOneLine(f campaign.Found) string {
	if _, fromFile := source(f.Scenario); fromFile {
		return "it would lack the scenario, which is from a file; keep the directory"
	}
	line, long := f.Repro(packageOf(f.Scenario)).Line()
	if long {
		return fmt.Sprintf("it would take %d bytes; keep the directory", len(line))
	}
	return line
}

// saveFound writes a finding's directory, its data before anything is rendered from it.
func saveFound(f campaign.Found, out string) (dir string, err error) {
	f.Package = packageOf(f.Scenario)
	if dir, err = f.Save(out); err != nil {
		return "", err
	}
	if err := keepScenario(f.Scenario, dir); err != nil {
		return "", err
	}
	_, err = render(dir)
	return dir, err
}

// summaryLine is the last JSON line of a hunt.
type summaryLine struct {
	Type string `json:"type"`
	campaign.Summary
}

func told(found []campaign.Found) (all []campaign.Told) {
	for _, f := range found {
		all = append(all, f.Told())
	}
	return all
}

func (p *printer) end(s campaign.Summary, found []campaign.Told, taught group, interrupted bool) {
	if p.json {
		printJSON(p.c, summaryLine{"summary", s})
		return
	}
	if interrupted {
		fmt.Fprintln(p.out, "\ninterrupted: what follows covers the seeds that were finished")
	}
	own := group{found: found, failing: s.Failing}
	if len(taught.found) > 0 {
		own.title = "library as published"
		fmt.Fprintln(p.out, "\nThe hunt of the library in figures:")
	}
	printAccount(p.out, p.speed(s, time.Duration(s.WallNS)), s, found)
	printFindings(p.out, own, taught)
}

// overview leaves the report of the campaign.
func (p *printer) overview(program campaign.Program, s campaign.Summary, found []campaign.Told, taught group, interrupted bool) {
	o := overviewOf(program, p.speed(s, time.Duration(s.WallNS)), s, found)
	o.Planted = taught.entries()
	if interrupted {
		o.Doubts = append(o.Doubts, "it was interrupted")
	}
	leaveOverview(p.c, p.dir, o)
}

func isTerminal(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}
