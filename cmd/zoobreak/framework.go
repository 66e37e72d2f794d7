package main

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// With --plans, hunt is one test of a framework such as JUnit or pytest, and the framework only shows the result.
// docs/reference/framework-protocol.md specifies the flags and the output.

// testFlags are the flags of hunt that go with --plans.
type testFlags struct {
	folders       []string // new plans go into the first
	plan          string
	replayCommand string
	lifeline      bool
	name          string
	framework     framework
	pathsFrom     string
	real          realFlags
	warnings      []history.Warning
}

var (
	onlyForTests = slices.Concat([]string{"plan"}, ofProtocol, []string{"real", "runs", "debug"})
	notForTests  = []string{"shard", "resume", "result", "junit"}
	// ofProtocol are passed only by the libraries of frameworks, so the help leaves them out.
	ofProtocol = []string{"settings-from", "replay-command", "lifeline", "test-name", "framework", "warn", "paths-from"}
)

func (f *testFlags) addTo(c *cobra.Command) {
	c.Flags().StringArrayVar(&f.folders, "plans", nil, "run as a test: first the plans in this `folder`, where a new one is kept, and then 20 seeds;\nfurther folders are only read")
	c.Flags().StringVar(&f.plan, "plan", "", "with --plans: run only the plan in this `file`")
	c.Flags().StringVar(&f.replayCommand, "replay-command", "", "with --plans: the `command` that a report shows, in which {plan} stands for the plan's file")
	c.Flags().BoolVar(&f.lifeline, "lifeline", false, "with --plans: end when standard input is closed")
	c.Flags().StringVar(&f.name, "test-name", "", "with --plans: the `name` in the title of a report")
	c.Flags().Var(&f.framework, "framework", "with --plans: give advice in the terms of this `framework`, junit or pytest")
	c.Flags().Func("warn", "with --plans: add a warning of the framework's own, as `KIND=TEXT`", f.addWarning)
	c.Flags().StringVar(&f.pathsFrom, "paths-from", "", "with --plans: print paths as they open from this `directory`")
	f.real.addTo(c, "with --plans: run no seeds, and the saved plans")
	for _, name := range ofProtocol {
		c.Flags().Lookup(name).Hidden = true
	}
}

func (f *testFlags) addWarning(value string) error {
	kind, text, _ := strings.Cut(value, "=")
	if kind == "" || text == "" {
		return errors.New("it must be KIND=TEXT")
	}
	f.warnings = append(f.warnings, history.Warning{Kind: history.WarningKind(kind), Subject: text, Message: text})
	return nil
}

// takesPlans completes hunt. It comes after takesProgram, so that a mistake in the program is a result too.
func takesPlans(c *cobra.Command, f *testFlags) *cobra.Command {
	f.addTo(c)
	run := c.RunE
	c.RunE = func(c *cobra.Command, args []string) error {
		if len(f.folders) == 0 {
			if i := slices.IndexFunc(onlyForTests, c.Flags().Changed); i >= 0 {
				return usage("--%s goes with --plans", onlyForTests[i])
			}
			return run(c, args)
		}
		if r := withoutSimulator(f.framework, thisPlatform, trap.Available); r != nil {
			return printResult(c, r)
		}
		err := internal(os.Setenv(plansEnv, f.folders[0]))
		if err == nil {
			err = run(c, args)
		}
		return printResult(c, err)
	}
	return c
}

// frameworkTest is a test while it runs.
type frameworkTest struct {
	huntFlags
	c        *cobra.Command
	scenario described
	runner   *plansFlags // what the command plans would use for the test's program
	sequence *regression.Test
	progress *testProgress
	result   testResult

	hasFinding atomic.Bool // a seed has failed
}

// runTest returns the *testResult as its error, unless the test could not be run.
func runTest(c *cobra.Command, args []string, f huntFlags) error {
	t := &frameworkTest{huntFlags: f, c: c, progress: startProgress(c)}
	defer t.progress.stop()
	ctx, stop := t.untilStopped()
	defer stop()
	if err := cmp.Or(f.test.real.check(c), t.open(args)); err != nil {
		return err
	}
	defer t.runner.closePool()
	defer t.result.showWarnings(t.sequence)
	if t.test.plan != "" && t.isOfAnotherTest(t.test.plan) {
		t.result.conclude(testSkipped, "%s is a plan of another test", t.test.plan)
		return &t.result
	}
	if isReal() {
		return cmp.Or(t.runReal(), error(&t.result))
	}
	t.sequence.Prepare = func(cfg *hunt.Config) error { return t.startSeeds(ctx, args[0], cfg) }
	return cmp.Or(t.runSequence(ctx), error(&t.result))
}

// startSeeds replaces the runner's pool with that of the hunt, which takes over the worker of the saved plans if it can.
func (t *frameworkTest) startSeeds(ctx context.Context, name string, cfg *hunt.Config) (err error) {
	if _, err := t.runner.scenarioFor(t.runner.program.clients); err != nil { // a plan may have had another number of clients
		return err
	}
	if cfg.Scenarios, err = choose([]string{name}); err != nil {
		return err
	}
	if err := t.prepare(t.c, cfg, nil, func() {}); err != nil {
		return err
	}
	if t.runner.pool != nil && t.runner.poolClients == t.scenario.Clients && cfg.Code == nil {
		cfg.Pool.Adopt(t.runner.pool)
	}
	t.runner.closePool()
	t.runner.pool = cfg.Pool
	t.follow(ctx, cfg)
	return nil
}

// show turns the driver's result into that of the protocol. The error says that the test could not run, or cannot be trusted.
func (t *frameworkTest) show(x *regression.Result, err error) error {
	r := &t.result
	r.pending = append(r.pending, x.Warnings...)
	for _, p := range x.Plans {
		if err := t.showPlan(p); err != nil {
			return err
		}
	}
	switch {
	case err != nil:
		return exitOrInternal(err)
	case x.FaultFree != nil:
		t.reportFaultFree(*x.FaultFree)
		r.Headline = x.Why
	case x.Seeds != nil:
		return t.showSeeds(x)
	case x.Status == verdict.Undecided:
		r.Headline = "no verdict: nothing was tested: " + r.pending[len(r.pending)-1].Message
	case x.Why != "":
		r.Headline = x.Why
	}
	r.Verdict = verdictOf(x.Conclusion)
	return nil
}

// open checks the flags and the scenario.
func (t *frameworkTest) open(args []string) (err error) {
	flags := t.c.Flags()
	switch i := slices.IndexFunc(notForTests, flags.Changed); {
	case i >= 0:
		return usage("--%s does not go with --plans", notForTests[i])
	case len(args) != 1:
		return usage("--plans needs a program, or one scenario file, after \"--\"")
	}
	s, err := find(args[0])
	if err != nil {
		return err
	}
	if t.scenario, _ = source(s); t.scenario.Scenario == nil || s.HasInProcessGuests() {
		return usage("--plans needs a program, or the scenario file of one; %s is neither", args[0])
	}
	if err := t.takeSettings(t.c, []*scenarios.Scenario{s}); err != nil {
		return err
	}
	t.result.Settings = settingsOf(s).Texts()
	t.test.replayCommand = withVariables(t.test.replayCommand, t.set)
	if e := t.set.Origin("no-faults"); t.set.NoFaults && t.test.plan != "" {
		warnOfSettings(e.Ignored("a plan keeps its faults"))
	}
	for _, w := range slices.Concat(warnedOfSettings, t.test.warnings) {
		t.result.warn(w.Kind, w.Subject, "%s", w.Message)
	}
	for _, w := range t.scenario.file.Warnings() {
		t.result.warn(warnings.InputSuspect, "scenario file", "%s: %v", cmp.Or(t.scenario.program.servers, args[0]), w)
	}
	return cmp.Or(t.describe(s), admitExpectations([]*scenarios.Scenario{s}), internal(scenarios.StartSources(s)))
}

// describe turns the flags into the test to run.
func (t *frameworkTest) describe(s *scenarios.Scenario) error {
	x, err := newTest(regression.Framework, t.set, s)
	t.sequence, t.runner = x, &plansFlags{out: t.out, program: t.scenario.program, words: t.scenario.words}
	x.Folders, x.Only, x.PlansIn = distinctFolders(t.test.folders), t.test.plan, t.plansIn
	x.Advice, x.FaultsOff = t.test.framework.advice(), t.set.NoFaults
	x.Existing, _ = t.c.Flags().GetBool("no-ensemble") // hunt defines it
	// It was a test before it got its marker, so a variable that a job sets for its Go or Java tests must not turn it off.
	x.RunsAtLeastOnce = x.Existing && invoked.From == settings.Command && t.set.Origin("seeds").Source == settings.Variable
	x.Progress = func(line string) { t.progress.set("%s", line) }
	x.Hunt = func(ctx context.Context, cfg hunt.Config) (hunt.Summary, []hunt.Found, error) {
		return t.huntAndCover(ctx, cfg, x.Progress)
	}
	t.result.pending = append(t.result.pending, x.ExpiryWarnings()...)
	return err
}
