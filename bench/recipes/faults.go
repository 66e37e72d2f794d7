package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/bench/recipes/coord"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// countsAttribute matches the attribute that a verbose pass gives its test.
var countsAttribute = regexp.MustCompile(`(?m)^=== ATTR +\S+ zoobreak\.pattern_faults (.*)$`)

// faultCounts has the totals of each pattern, with those of its variants.
type faultCounts map[string]outcome.Totals

// measureFaults prints a Markdown table with the share of each pattern's faults that fire, and that have an effect.
func measureFaults(columns []*hunter, tests string) error {
	counts := faultCounts{}
	for _, h := range columns {
		if err := h.countFaults(tests, counts); err != nil {
			return err
		}
	}
	if len(counts) == 0 {
		return errors.New("-faults: no test with that name has planned a fault")
	}
	fmt.Print("| pattern | planned | fired | had an effect |\n|---|---|---|---|\n")
	var all outcome.Totals
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		printShares(name, counts[name])
		all = plus(all, counts[name])
	}
	printShares("all", all)
	return nil
}

func printShares(name string, t outcome.Totals) {
	fmt.Printf("| %s | %d | %d %% | %d %% |\n", name, t.Armed, 100*t.Fired/t.Armed, 100*t.Mattered/t.Armed)
}

// countFaults runs tests without a mistake. All must pass, because a finding ends a hunt.
func (h *hunter) countFaults(tests string, counts faultCounts) error {
	dir, err := os.MkdirTemp("", "recipes")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	seeds := fmt.Sprintf("-zoobreak.seeds=1..%d", h.seeds)
	output, err := h.test(dir, coord.Mistake{Test: "(" + tests + ")"}, "-test.v", "-zoobreak.verbose", "-zoobreak.workers=1", "-zoobreak.shrink=0", seeds)
	if err != nil {
		return fmt.Errorf("%s: %w\n%s", h.binary, err, output)
	}
	return counts.addFrom(output)
}

// addFrom adds the counts in the output of a test binary.
func (counts faultCounts) addFrom(output []byte) error {
	for _, match := range countsAttribute.FindAllSubmatch(output, -1) {
		var ofTest faultCounts
		if err := json.Unmarshal(match[1], &ofTest); err != nil {
			return fmt.Errorf("the attribute pattern_faults: %w", err)
		}
		for name, t := range ofTest {
			pattern, _, _ := strings.Cut(name, "/")
			counts[pattern] = plus(counts[pattern], t)
		}
	}
	return nil
}

func plus(a, b outcome.Totals) outcome.Totals {
	return outcome.Totals{Armed: a.Armed + b.Armed, Fired: a.Fired + b.Fired, Mattered: a.Mattered + b.Mattered}
}
