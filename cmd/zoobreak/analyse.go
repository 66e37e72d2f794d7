package main

import (
	"fmt"
	"path/filepath"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

func analyseCommand() *cobra.Command {
	workers := runtime.NumCPU()
	c := &cobra.Command{
		Use: "analyse DIR", Short: "Find the faults and operations that a failure depends on", Args: cobra.ExactArgs(1),
		Long: `Analyse runs variants of a finding's plan: with other timings, without each of its parts, with its faults
moved, and with the fixed recipe if the finding is of a naive one. It also replays the plan in new processes.
It adds the results to the finding's reports, and saves Porcupine's view of the history as porcupine.html.`,
		RunE: func(c *cobra.Command, args []string) error { return analyse(c, filepath.Clean(args[0]), workers) },
	}
	c.Flags().IntVar(&workers, "workers", workers, "number of worker processes")
	addTier(c)
	return c
}

func analyse(c *cobra.Command, dir string, workers int) error {
	if workers < 1 {
		return usage("--workers is %d; it must be at least 1", workers)
	}
	if _, err := hunt.Open(dir); err != nil { // before anything is built
		return usage("%v", err)
	}
	s, err := openSaved(c, dir, workers)
	if err != nil {
		return err
	}
	defer s.pool.Close()
	return s.analyse(c, dir)
}

// analyse is for the directory of the plan's finding.
func (s saved) analyse(c *cobra.Command, dir string) error {
	f, err := hunt.Open(dir)
	if err != nil {
		return usage("%v", err)
	}
	a, err := (&hunt.Subject{Pool: s.pool, Scenario: s.scenario, Around: around(s.plan.Scenario), Plan: s.plan, Finding: f}).Analyse()
	if err == nil {
		err = hunt.SaveAnalysis(dir, a)
	}
	if err == nil {
		_, err = render(dir)
	}
	if err != nil {
		return internal(err)
	}
	return tellAnalysis(c, dir, a)
}

func tellAnalysis(c *cobra.Command, dir string, a *reports.Analysis) error {
	if asJSON(c) {
		return printJSON(c, analysisLine{"analysis", dir, a})
	}
	for _, s := range a.Sentences() {
		fmt.Fprintln(c.OutOrStdout(), printable.Line(s))
	}
	printable.Fprintf(c.OutOrStdout(), "%s\nreport:  %s\n", count(a.Runs, "run"), filepath.Join(dir, hunt.PageFile))
	return nil
}

// analysisLine is the JSON line of an analysis.
type analysisLine struct {
	Type string `json:"type"`
	Dir  string `json:"dir"`
	*reports.Analysis
}

// around is the scenario in which a mistake is not made, if the scenario is of one.
func around(scenario string) *scenarios.Scenario {
	for _, p := range catalogue.Pairs() {
		if p.Naive.Name == scenario {
			return p.Fixed
		}
	}
	return nil
}
