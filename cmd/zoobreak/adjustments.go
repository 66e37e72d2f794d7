package main

import (
	"encoding/json"
	"os"
	"sync"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/internal/histories/properties/external"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
)

// adjustmentsEnv has the adjustments as JSON, for the workers.
const adjustmentsEnv = "ZOOBREAK_ADJUSTMENTS"

// adjustments are what flags change in the scenario of a program or of a file.
type adjustments struct {
	Checker  []string `json:"checker,omitempty"`
	NoFaults bool     `json:"no_faults,omitempty"`
	InTest   bool     `json:"in_test,omitempty"` // the hunt has --plans
	Strict   bool     `json:"strict,omitempty"`  // known defects of client libraries are findings
}

func currentAdjustments() (a adjustments) {
	_ = json.Unmarshal([]byte(os.Getenv(adjustmentsEnv)), &a) // without the variable there are none
	return a
}

func (a adjustments) export() error {
	text, err := json.Marshal(a)
	if err != nil {
		return err
	}
	return os.Setenv(adjustmentsEnv, string(text))
}

func addCheckerFlag(c *cobra.Command) {
	var a adjustments
	c.Flags().Func("checker", "with a program or a scenario file: the next `word` of a command that has properties of the tree; repeatable", func(word string) error {
		a.Checker = append(a.Checker, word)
		return a.export()
	})
}

// checkerFlags returns the flags that name the same checker again.
func checkerFlags() (flags []string) {
	for _, word := range currentAdjustments().Checker {
		flags = append(flags, "--checker="+word)
	}
	return flags
}

// flagChecker is shared, because a program's scenario is read again for each saved plan.
var flagChecker = sync.OnceValue(func() *external.Checker { return external.New(currentAdjustments().Checker, "") })

// adjust changes a scenario that has just been read.
func adjust(d described) {
	a, s := currentAdjustments(), d.Scenario
	if len(a.Checker) > 0 && d.runsPrograms() {
		private.Of(s).Sources = append(private.Of(s).Sources, flagChecker())
	}
	for _, checker := range private.Of(s).Sources {
		if !a.InTest { // a test is neither resumed nor merged
			checker.WatchFiles()
		}
	}
	if a.NoFaults {
		private.Of(s).RemoveFaults(s)
	}
	s.GuestChecks.Strict = s.GuestChecks.Strict || a.Strict
}

// admitChecker refuses a checker that the scenario would ignore.
func admitChecker(s *scenarios.Scenario) error {
	if len(currentAdjustments().Checker) > 0 && len(private.Of(s).Sources) == 0 {
		return usage("--checker goes with a program, or a scenario file that has roles; %s is neither", s.Name)
	}
	return nil
}
