package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
)

// subject is what one line of the result measures.
type subject struct {
	row, scenario string
	seeds         int    // runs, digests: how many
	rule          string // finding, shrink: that of the finding, if the scenario has others
}

const (
	curator = "examples/curator/mutex.yaml"
	kazoo   = "examples/kazoo/lock.yaml"
	patroni = "examples/clusters/patroni/patroni.yaml"

	lostWrite = "acked-write-durable"
)

var subjects = []subject{
	{row: "runs", scenario: curator, seeds: 200},
	{row: "runs", scenario: kazoo, seeds: 200},
	{row: "runs", scenario: "apache", seeds: 48},
	{row: "runs", scenario: patroni, seeds: 6},

	{row: "finding", scenario: "examples/kazoo/semaphore.yaml"},
	{row: "finding", scenario: "examples/kazoo/host_names.yaml"},
	{row: "finding", scenario: "examples/curator/safe_queue.yaml"},
	{row: "finding", scenario: "apache", rule: lostWrite},
	{row: "finding", scenario: "examples/clusters/blind/paho.yaml"},

	{row: "shrink", scenario: curator},
	{row: "shrink", scenario: "apache", rule: lostWrite},

	{row: "digests", scenario: curator, seeds: 26},
	{row: "digests", scenario: kazoo, seeds: 26},
	{row: "digests", scenario: "apache", seeds: 12},
	{row: "digests", scenario: patroni, seeds: 4},
}

func main() {
	var b bench
	before, after := flag.String("before", "", "the `binary` to compare with"), flag.String("after", "bin/zoobreak", "the `binary` to measure")
	rows := flag.String("rows", "runs,finding,shrink,digests", "what to measure; arguments select the scenarios whose names contain one of them")
	seeds := flag.Int("seeds", 0, "runs, digests: how many seeds (default: by scenario)")
	flag.IntVar(&b.first, "first", 400001, "the first seed")
	flag.IntVar(&b.workers, "workers", 1, "of each hunt")
	flag.IntVar(&b.ranges, "ranges", 2, "finding: how many ranges of seeds")
	flag.IntVar(&b.runs, "runs", 20, "shrink: the most runs")
	flag.Parse()
	b.builds = [2]build{build(*before), build(*after)}
	chosen, err := choose(strings.Split(*rows, ","), flag.Args(), *seeds)
	if err == nil {
		err = b.measure(chosen)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "snapshots:", err)
		os.Exit(1)
	}
}

// choose returns the subjects of some rows. If there are names, a scenario must contain one.
func choose(rows, names []string, seeds int) (chosen []subject, err error) {
	for _, row := range rows {
		if measures[row] == nil {
			return nil, fmt.Errorf("there is no row %q; there are runs, finding, shrink and digests", row)
		}
	}
	for _, s := range subjects {
		named := len(names) == 0 || slices.ContainsFunc(names, func(name string) bool { return strings.Contains(s.scenario, name) })
		if s.seeds = cmp.Or(seeds, s.seeds); named && slices.Contains(rows, s.row) {
			chosen = append(chosen, s)
		}
	}
	if len(chosen) == 0 {
		return nil, errors.New("no scenario of these rows has such a name")
	}
	return chosen, nil
}
