package main

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
)

// An existing test starts its own servers, so it runs with --no-ensemble.

var needEnsemble = []string{"writes", "servers", "zookeeper", "checker"}

// removeEnsemble refuses the flags that would have no effect, and sets the defaults of such a test.
func (f *programFlags) removeEnsemble(c *cobra.Command) error {
	switch i := slices.IndexFunc(needEnsemble, c.Flags().Changed); {
	case i >= 0:
		return usage("--%s does not go with --no-ensemble", needEnsemble[i])
	case f.finish != nil && !*f.finish:
		return usage("--finish=false does not go with --no-ensemble: only its end shows that such a program works")
	}
	finish := true
	f.finish, f.clients = &finish, 1
	return nil
}

// The library of a framework declares the end of an existing test as one of these assertions.
const (
	passAssertion     = "the test passes"
	skipAssertion     = "the test skips itself: "
	expectedAssertion = "the test fails as expected: "
	setUpAssertion    = "the test fails in its set-up"
)

// testPhase says where a test has failed.
type testPhase string

const inSetUp, inTest, inTeardown testPhase = "setup", "test", "teardown"

// reportFaultFree shows a failure as the test's framework would, without a plan or a timeline.
func (t *frameworkTest) reportFaultFree(f hunt.Found) {
	r := &t.result
	dir, err := t.save(f, "", t.out)
	shown := reportOf(f, dir)
	r.Signature, r.Frames, r.WithoutFaults = f.Finding.Signature, framesOf(shown), inTest
	for _, a := range f.Outcome.Declared.Assertions() {
		switch a.Name {
		case setUpAssertion:
			r.WithoutFaults = inSetUp
		case passAssertion:
			r.WithoutFaults = inTeardown
		}
	}
	for _, w := range f.Outcome.Warnings {
		r.pending = append(r.pending, reports.Warning{Warning: w})
	}
	r.report.Reset()
	for line := range strings.Lines(f.Finding.Detail) {
		r.printf("  %s\n", strings.TrimRight(line, "\n"))
	}
	r.printf("  No plan is kept. If the test passes without zoobreak, it may lack a variable, a server or another test in the simulator.\n")
	if err != nil {
		r.warn(warnings.MachineLimit, "report", "the report could not be saved: %v", err)
		return
	}
	r.Dir = dir
	r.printf("  Report: %s\n", filepath.Join(t.test.shownPath(dir), hunt.PageFile))
}

// skipsItself concludes a test whose assumption has failed in each run, or that has failed as expected in any.
// It warns if only some runs were skipped.
func (r *testResult) skipsItself() bool {
	passed, skip := false, ""
	for _, a := range r.Declared.Assertions() {
		passed = passed || a.Name == passAssertion
		if strings.HasPrefix(a.Name, skipAssertion) {
			skip = a.Name
		}
		if strings.HasPrefix(a.Name, expectedAssertion) {
			r.ExpectedFailure = a.Name
		}
	}
	switch {
	case r.ExpectedFailure != "":
		r.conclude(testSkipped, "%s", r.ExpectedFailure)
	case skip != "" && passed:
		r.warn(warnings.ProgramSkipped, "", "in some runs or cases, %s", skip)
	case skip != "":
		r.conclude(testSkipped, "in the simulator, %s", skip)
	}
	return r.Verdict == testSkipped
}
