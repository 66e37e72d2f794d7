package main

import (
	"cmp"
	"errors"
	"io"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

// With --plans, hunt is one test of a framework such as JUnit or pytest. It does what zootest does for go test, and the
// framework only shows the result. docs/reference/framework-protocol.md specifies the flags and the output.

// testSeeds is the default of --seeds for a test.
const testSeeds = "20"

// testFlags are the flags of hunt that go with --plans.
type testFlags struct {
	folders       []string // new plans go into the first
	plan          string
	noFaults      bool
	accept        []string
	expect        string
	replayCommand string
	lifeline      bool
	name          string
	framework     framework
	pathsFrom     string
}

var (
	onlyForTests = []string{"plan", "no-faults", "accept", "expect", "replay-command", "lifeline", "test-name", "framework", "paths-from"}
	notForTests  = []string{"shard", "resume", "result", "junit", "cover"}
)

func (f *testFlags) addTo(c *cobra.Command) {
	c.Flags().StringArrayVar(&f.folders, "plans", nil, "run as a test: first the plans in this `folder`, where a new one is kept, and then 20 seeds;\n--seeds may then be a count, or 0; further folders are only read")
	c.Flags().StringVar(&f.plan, "plan", "", "with --plans: run only the plan in this `file`")
	c.Flags().BoolVar(&f.noFaults, "no-faults", false, "with --plans: inject no faults and run no saved plan")
	c.Flags().StringArrayVar(&f.accept, "accept", nil, "with --plans: findings that match this `pattern` fail nothing; repeatable")
	c.Flags().StringVar(&f.expect, "expect", "", "with --plans: pass only if a finding matches this `pattern`")
	c.Flags().StringVar(&f.replayCommand, "replay-command", "", "with --plans: the `command` that a report shows, in which {plan} stands for the plan's file")
	c.Flags().BoolVar(&f.lifeline, "lifeline", false, "with --plans: end when standard input is closed")
	c.Flags().StringVar(&f.name, "test-name", "", "with --plans: the `name` in the title of a report")
	c.Flags().Func("framework", "with --plans: give advice in the terms of this `framework`, junit or pytest", f.framework.set)
	c.Flags().StringVar(&f.pathsFrom, "paths-from", "", "with --plans: print paths as they open from this `directory`")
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
		if f.lifeline {
			go exitAtEndOf(c.InOrStdin())
		}
		a := currentAdjustments()
		a.InTest, a.NoFaults, a.Strict = true, f.noFaults, f.expect != ""
		err := internal(errors.Join(a.export(), os.Setenv(plansEnv, f.folders[0])))
		if err == nil {
			err = run(c, args)
		}
		return printResult(c, err)
	}
	return c
}

// exitAtEndOf ends this process with the one that has started it. Workers and checkers have lifelines of their own.
func exitAtEndOf(pipe io.Reader) {
	_, _ = io.Copy(io.Discard, pipe) // an error is an end too
	os.Exit(exitUnknown)
}

// frameworkTest is a test while it runs.
type frameworkTest struct {
	huntFlags
	c        *cobra.Command
	scenario described
	accepted []string // the patterns of the flags and of the standing acceptances
	progress *testProgress
	result   testResult

	decisivePlans int      // that have passed or failed
	failing       []string // the signatures that have been reported
	neededInPlans []string // of the accepted patterns
}

// runTest returns the *testResult as its error, unless the test could not be run.
func runTest(c *cobra.Command, args []string, f huntFlags) error {
	t := &frameworkTest{huntFlags: f, c: c, progress: startProgress(c)}
	defer t.progress.stop()
	if err := t.open(args); err != nil {
		return err
	}
	if t.test.plan != "" {
		return cmp.Or(t.runGivenPlan(), error(&t.result))
	}
	if !t.test.noFaults { // saved plans have faults
		if err := t.runSavedPlans(); err != nil {
			return err
		}
	}
	switch {
	case t.result.Verdict == testPassed, t.result.Verdict == testFailed && !t.keepGoing:
	case t.seeds == "":
		t.concludeFromPlans()
	default:
		return cmp.Or(t.runSeeds(args), error(&t.result))
	}
	return &t.result
}

// open checks the flags and the scenario. It leaves the seeds as a range, or empty if none is to run.
func (t *frameworkTest) open(args []string) (err error) {
	flags := t.c.Flags()
	switch i := slices.IndexFunc(notForTests, flags.Changed); {
	case i >= 0:
		return usage("--%s does not go with --plans", notForTests[i])
	case t.test.plan != "" && t.test.noFaults:
		return usage("--plan and --no-faults exclude each other: a plan keeps its faults")
	case len(args) != 1:
		return usage("--plans needs a program, or one scenario file, after \"--\"")
	case !flags.Changed("seeds"):
		t.seeds = testSeeds
	}
	if t.seeds, err = rangeOfSeeds(t.seeds); err != nil {
		return err
	}
	s, err := find(args[0])
	if err != nil {
		return err
	}
	if t.scenario, _ = source(s); t.scenario.Scenario == nil || s.HasInProcessGuests() {
		return usage("--plans needs a program, or the scenario file of one; %s is neither", args[0])
	}
	for _, w := range t.scenario.file.Warnings() {
		t.result.warn("%s: %v", args[0], w)
	}
	return cmp.Or(t.readAcceptances(s), internal(private.Of(s).StartSources(s)))
}

// rangeOfSeeds reads a count or a range. The range of 0 seeds is empty.
func rangeOfSeeds(text string) (string, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	switch {
	case err != nil:
		_, err = parseSeeds(text)
		return text, err
	case n == 0:
		return "", nil
	}
	return "1.." + text, nil
}

func (t *frameworkTest) readAcceptances(s *scenarios.Scenario) error {
	standing, expired, err := campaign.ReadAcceptances(campaign.Acceptances, time.Now())
	if err != nil {
		return usage("%v", err)
	}
	t.accepted = slices.Clone(t.test.accept)
	for _, a := range standing {
		t.accepted = append(t.accepted, a.Rule)
	}
	for _, a := range expired {
		t.result.warn("%s no longer accepts %s: that expired on %s", campaign.Acceptances, a.Rule, a.Until)
	}
	return admitExpectations([]*scenarios.Scenario{s})
}

func (t *frameworkTest) expects(f outcome.Finding) bool {
	return t.test.expect != "" && verdict.Pattern(t.test.expect).Selects(f)
}
