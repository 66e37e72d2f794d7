package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/internal/warnings"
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
const passAssertion, skipAssertion = "the test passes", "the test skips itself: "

// skipsItself concludes a test whose assumption has failed in each run. It warns if only some runs were skipped.
func (r *testResult) skipsItself() bool {
	passed, skip := false, ""
	for _, a := range r.Declared.Assertions() {
		passed = passed || a.Name == passAssertion
		if strings.HasPrefix(a.Name, skipAssertion) {
			skip = a.Name
		}
	}
	switch {
	case skip != "" && passed:
		r.warn(warnings.ProgramSkipped, "", "in some runs or cases, %s", skip)
	case skip != "":
		r.conclude(testSkipped, "in the simulator, %s", skip)
	}
	return r.Verdict == testSkipped
}
