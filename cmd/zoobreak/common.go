package main

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// planted are scenarios that tests add, to see that what is wrong with them is found.
var planted []*scenarios.Scenario

// listed are the scenarios that a list names: those of recipes, of mistakes and of the course have lists of their own.
func listed() []*scenarios.Scenario {
	return append(slices.DeleteFunc(library.Main(), func(s *scenarios.Scenario) bool { return s.FoldedInto != "" }), planted...)
}

// everything is every scenario that this program has.
func everything() []*scenarios.Scenario {
	return slices.Concat(builtInScenarios(), planted, fromFiles())
}

// builtInScenarios constructs the library once: a worker of hunt all looks up every scenario in it.
var builtInScenarios = sync.OnceValue(library.All)

// find returns a built-in scenario, or that of a file.
func find(name string) (*scenarios.Scenario, error) {
	s, err := lookUp(name)
	if err != nil {
		return nil, err
	}
	return s, configure(s)
}

func lookUp(name string) (*scenarios.Scenario, error) {
	if isScenarioFile(name) {
		return readScenario(name)
	}
	for _, s := range everything() {
		if s.Name == name {
			return s, nil
		}
	}
	for _, s := range fromFiles() {
		if scenarios.Owns(s, name) {
			return s, nil
		}
	}
	if isApache(name) {
		return findApache(name)
	}
	if _, err := exec.LookPath(name); err == nil {
		return nil, usage("no scenario is called %q; to run it as a program, put -- before it", name)
	}
	var names []string
	for _, s := range listed() {
		names = append(names, s.Name)
	}
	return nil, usage("no scenario is called %q; there are %s, and those under \"list recipes\" and \"list lessons\"; to run the plan of a go test: go test -run '^Name$' PACKAGE -zoobreak.plan=FILE", name, strings.Join(names, ", "))
}

// choose returns the scenarios with these names, each of which may be a pattern, such as
// recipe-*. One that is named twice is there once.
func choose(names []string) (chosen []*scenarios.Scenario, err error) {
	files := map[string]string{} // by the name of their scenario
	for _, name := range names {
		before := len(chosen)
		for _, s := range everything() {
			if fits, _ := path.Match(name, s.Name); fits && strings.ContainsAny(name, "*?[") {
				if err := configure(s); err != nil {
					return nil, err
				}
				chosen = append(chosen, s)
			}
		}
		if len(chosen) > before {
			continue
		}
		s, err := find(name)
		if err != nil {
			return nil, err
		}
		if isScenarioFile(name) {
			if other := files[s.Name]; other != "" && !slices.Contains(chosen, s) {
				return nil, usage("the scenarios of %s and %s are both called %s; give one of them another \"name\"", other, name, s.Name)
			}
			files[s.Name] = name
		}
		chosen = append(chosen, s)
	}
	return distinct(chosen), nil
}

func distinct(all []*scenarios.Scenario) (first []*scenarios.Scenario) {
	for _, s := range all {
		if !slices.ContainsFunc(first, func(other *scenarios.Scenario) bool { return other.Name == s.Name }) {
			first = append(first, s)
		}
	}
	return first
}

// newPool makes workers out of this very program, with additions to their environment.
func newPool(n int, env ...string) (*worker.Pool, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, internal(err)
	}
	return poolOf(program, n, env...), nil
}

func poolOf(program string, n int, env ...string) *worker.Pool {
	return worker.NewPool(n, func() *exec.Cmd {
		c := exec.Command(program)
		c.Env = env
		return c
	})
}

func asJSON(c *cobra.Command) bool {
	on, _ := c.Flags().GetBool("json")
	return on
}

func printJSON(c *cobra.Command, v any) error {
	e := json.NewEncoder(c.OutOrStdout())
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// runLine is the JSON line of a run.
type runLine struct {
	Type string `json:"type"`
	*outcome.Outcome
	Scope *reports.Scope `json:"scope,omitempty"`
}

func printRun(c *cobra.Command, o *outcome.Outcome) error {
	short := *o
	short.Plan, short.History, short.Trace, short.Records, short.Samples = nil, nil, nil, nil, nil
	return printJSON(c, runLine{"run", &short, reports.ScopeOfRun(o)})
}

// parseShard reads "I/N".
func parseShard(s string) (shard hunt.Shard, err error) {
	if n, e := fmt.Sscanf(s, "%d/%d", &shard.Index, &shard.Of); n != 2 || e != nil || fmt.Sprintf("%d/%d", shard.Index, shard.Of) != s {
		return shard, usage("--shard %q is not a shard such as 2/4", s)
	}
	if shard.Index < 1 || shard.Index > shard.Of {
		return shard, usage("--shard %q: the shards are 1/%d to %d/%d", s, shard.Of, shard.Of, shard.Of)
	}
	return shard, nil
}

// parseSeeds reads what --seeds is given.
func parseSeeds(s string) (scenarios.Seeds, error) {
	seeds, err := scenarios.ParseSeeds(s)
	if err != nil {
		return seeds, usage("--seeds %v", err)
	}
	return seeds, nil
}
