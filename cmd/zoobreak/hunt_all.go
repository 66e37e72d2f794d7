package main

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// allScenarios is the argument of hunt that stands for every scenario that should pass.
const allScenarios = "all"

// hungAfter is the processor time after which hunt all reports a run as hung. Its longest runs take about a second.
const hungAfter = 15 * time.Second

// defaultsOfAll sets the flags that hunt all implies and the user has not given.
func (f *huntFlags) defaultsOfAll(c *cobra.Command) {
	f.set.Strategy = cmp.Or(f.set.Strategy, search.Portfolio)
	if f.set.Seeds == "" && f.set.Origin("for").Name == "" {
		f.set.For = time.Minute
	}
	if f.set.Origin("cover").Name == "" && !c.Flags().Changed("cover") {
		f.set.Cover = true
	}
}

// choose returns the scenarios that the arguments name, or the test that a plan is from.
func (f huntFlags) choose(args []string) ([]*scenarios.Scenario, *usertest.Test, error) {
	if !f.all {
		return chooseOrTest(args)
	}
	more, err := choose(slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return arg == allScenarios }))
	all := distinct(append(library.Passing(), more...))
	for _, s := range all {
		err = cmp.Or(err, configure(s))
	}
	return all, nil, err
}

func budgetOf(cfg hunt.Config) string {
	if cfg.For > 0 {
		return fmt.Sprint("for ", cfg.For)
	}
	return "in " + count(int(cfg.Runs()), "run")
}
