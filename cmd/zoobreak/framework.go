package main

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// With --plans, hunt is one test of a framework such as JUnit or pytest. It runs the same regression.Test as
// go test, and the framework only shows the result. docs/reference/framework-protocol.md specifies the flags and the output.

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

	passedPlans  int
	foreignPlans int
	hasFinding   atomic.Bool // a seed has failed
}

// runTest returns the *testResult as its error, unless the test could not be run.
func runTest(c *cobra.Command, args []string, f huntFlags) (err error) {
	t := &frameworkTest{huntFlags: f, c: c, progress: startProgress(c)}
	defer t.progress.stop()
	ctx, stop := t.untilStopped()
	defer stop()
	if err := cmp.Or(f.test.real.check(c), t.open(args)); err != nil {
		return err
	}
	defer t.runner.closePool()
	defer t.result.showWarnings(t.sequence)
	var plans []string
	switch {
	case t.test.plan != "" && t.isOfAnotherTest(t.test.plan):
		t.result.conclude(testSkipped, "%s is a plan of another test", t.test.plan)
		return &t.result
	case t.test.plan != "":
		plans, t.set.Seeds, t.sequence.Neighbors.When = []string{t.test.plan}, settings.NoSeeds, min(t.sequence.Neighbors.When, neighbors.IfSaved)
	case !t.set.NoFaults: // saved plans have faults
		plans, err = t.savedPlans()
	}
	if err != nil {
		return err
	}
	if isReal() {
		return cmp.Or(t.runReal(plans), error(&t.result))
	}
	var config func() (hunt.Config, error)
	if t.set.Seeds != settings.NoSeeds || len(plans) == 0 && t.runsAtLeastOnce() {
		config = func() (hunt.Config, error) { return t.configOfSeeds(args) }
		t.sequence.Neighbors.Exact.BeforeHunt = true
	}
	return cmp.Or(t.runSequence(ctx, plans, config), error(&t.result))
}

// runsAtLeastOnce reports whether the test gets one seed if it has neither plans nor seeds. An existing test was a test before it
// got its marker, so a variable that a job sets for its Go or Java tests must not turn it off.
func (t *frameworkTest) runsAtLeastOnce() bool {
	return t.sequence.Existing && invoked.From == settings.Command && t.set.Origin("seeds").Source == settings.Variable
}

// configOfSeeds replaces the runner's pool with that of the hunt, which takes over the worker of the saved plans if it can.
func (t *frameworkTest) configOfSeeds(args []string) (cfg hunt.Config, err error) {
	if _, err := t.runner.scenarioFor(t.runner.program.clients); err != nil { // a plan may have had another number of clients
		return cfg, err
	}
	cfg, _, err = t.prepare(t.c, args)
	if err == nil && t.runner.pool != nil && t.runner.poolClients == t.scenario.Clients && cfg.Code == nil {
		cfg.Pool.Adopt(t.runner.pool)
	}
	t.runner.closePool()
	cfg.FinishSweep, t.runner.pool = false, cfg.Pool
	return cfg, err
}

func (t *frameworkTest) show(r *regression.Result, err error) error {
	t.result.pending = append(t.result.pending, r.Warnings...)
	for _, p := range r.Plans {
		if err := t.showPlan(p); err != nil {
			return err
		}
	}
	switch {
	case errors.As(err, new(exit)):
		return err
	case err != nil:
		return internal(err)
	case r.FaultFree != nil:
		t.reportFaultFree(*r.FaultFree)
	case r.Seeds != nil:
		return t.showSeeds(r)
	case t.result.Verdict == "":
		t.concludeFromPlans()
	}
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
	if _, err := t.seeds(); err != nil && t.set.Seeds != settings.NoSeeds {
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
	t.runner = &plansFlags{out: t.out, program: t.scenario.program, words: t.scenario.words}
	x := t.runner.testOf(s)
	x.Expect, x.KeepGoing, x.Advice, x.Unmeasured = verdict.Pattern(t.set.Expect), t.set.KeepGoing, t.test.framework.advice(), t.shrinkRuns() == 0
	x.Verbose, x.FaultsOff = t.set.Verbose, t.set.NoFaults
	x.Existing, _ = t.c.Flags().GetBool("no-ensemble") // hunt defines it
	x.Neighbors = neighbors.Options{When: neighbors.Always, Effort: neighbors.OfTest}
	if t.set.NoNeighbors {
		x.Neighbors.When = neighbors.Never
	}
	x.PlanFile = func(_ hunt.Found, r *hunt.Repro) string {
		return filepath.Join(t.test.folders[0], r.FileName())
	}
	x.Hunt, x.Progress = t.huntWithProgress, func(line string) { t.progress.set("%s", line) }
	expired, err := x.AcceptStanding(hunt.Acceptances)
	if err != nil {
		return usage("%v", err)
	}
	t.sequence, t.result.pending = x, append(t.result.pending, expired...)
	return nil
}
