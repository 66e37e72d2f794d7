package main

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/divergence"
)

func doctorCommand() *cobra.Command {
	var f doctorFlags
	c := &cobra.Command{
		Use: "doctor [SCENARIO...]", Short: "Check that runs are deterministic on this machine",
		Long: `Doctor runs each seed in separate processes, with one CPU and with two, and compares the digests of the runs.
If they differ, it shows the first event that does. Without arguments it checks every deterministic scenario.
In tier A, differences are counted and are not an error.`,
		RunE: func(c *cobra.Command, args []string) error { return doctor(c, args, f) },
	}
	c.Flags().BoolVar(&f.race, "race", false, "also compare with a race-detector build; needs the source and a C compiler")
	c.Flags().StringArrayVar(&f.against, "against", nil, "also compare with this `command`, such as another build or \"qemu-aarch64 FILE\"; repeatable")
	addTier(c)
	c.Flags().StringVar(&f.seeds, "seeds", "1..100", "the `seeds` to run: FIRST..LAST, or one branching seed such as 42@1500:7")
	return c
}

// doctorFlags are the command's flags as given.
type doctorFlags struct {
	seeds   string
	race    bool
	against []string
}

// doctorLine is the JSON line of a scenario.
type doctorLine struct {
	Type       string   `json:"type"`
	Scenario   string   `json:"scenario"`
	Exact      bool     `json:"exact"`
	Runs       int      `json:"runs"` // seeds, each of which was run in every way
	Mismatches int      `json:"mismatches"`
	Ways       []string `json:"ways"`
}

func doctor(c *cobra.Command, args []string, f doctorFlags) error {
	seeds, err := parseSeeds(f.seeds)
	if err != nil {
		return err
	}
	chosen, err := patients(args)
	if err != nil {
		return err
	}
	if err := exactly(c, chosen...); err != nil {
		return err
	}
	d := &examiner{c: c}
	defer d.close()
	if err := d.add(f); err != nil {
		return err
	}
	broken := 0
	for _, s := range chosen {
		line, err := d.examine(s, seeds)
		if err != nil {
			return internal(err)
		}
		if s.Exact() {
			broken += line.Mismatches
		}
	}
	if broken > 0 {
		return exit{exitInternal, fmt.Sprintf("%d seeds of deterministic scenarios ran differently", broken)}
	}
	return nil
}

// patients are the scenarios named, or all exact ones.
func patients(args []string) (chosen []*scenarios.Scenario, err error) {
	if chosen, err = choose(args); err != nil {
		return nil, err
	}
	for _, s := range listed() {
		if len(args) == 0 && s.Exact() {
			chosen = append(chosen, s)
		}
	}
	return chosen, nil
}

func (d *examiner) examine(s *scenarios.Scenario, seeds scenarios.Seeds) (doctorLine, error) {
	line := doctorLine{Type: "doctor", Scenario: s.Name, Exact: s.Exact(), Ways: d.names()}
	for seed := range seeds.All() {
		outs, err := d.all(s, seed)
		if err != nil {
			return line, err
		}
		line.Runs++
		odd := slices.IndexFunc(outs, func(o *outcome.Outcome) bool { return o.Digest != outs[0].Digest })
		if odd < 0 {
			continue
		}
		line.Mismatches++
		if line.Mismatches == 1 {
			if err := d.locate(s, seed, odd); err != nil {
				return line, err
			}
		}
	}
	return line, d.tell(line)
}

// locate shows where the first way and another part. They may not part again.
func (d *examiner) locate(s *scenarios.Scenario, seed scenarios.Seed, odd int) error {
	if asJSON(d.c) {
		return nil
	}
	runs := [2]divergence.Run{}
	for i, w := range []way{d.ways[0], d.ways[odd]} {
		runs[i] = func(look divergence.Window) (*outcome.Outcome, error) {
			return w.run(worker.Request{Scenario: s.Name, Seed: seed, Look: &look})
		}
	}
	out := d.c.OutOrStdout()
	p, err := divergence.Find(runs[0], runs[1])
	var unsteady *divergence.UnsteadyError
	switch {
	case errors.As(err, &unsteady):
		printable.Fprintf(out, "%s, seed %v: %v\n", s.Name, seed, unsteady)
	case err != nil:
		return err
	case p == nil:
		printable.Fprintf(out, "%s, seed %v: two runs differed, but two more were equal\n", s.Name, seed)
	default:
		printable.Fprintf(out, "%s, seed %v, run 1 %s and run 2 %s: ", s.Name, seed, d.ways[0].name, d.ways[odd].name)
		p.Write(out)
	}
	return nil
}

func (d *examiner) tell(l doctorLine) error {
	if asJSON(d.c) {
		return printJSON(d.c, l)
	}
	promise := "deterministic"
	switch {
	case !l.Exact:
		promise = "tier A, where runs may differ"
	case l.Mismatches > 0:
		promise = "not deterministic"
	}
	_, err := printable.Fprintf(d.c.OutOrStdout(), "%s: %s, each run in separate processes %s: %s (%s)\n",
		l.Scenario, count(l.Runs, "seed"), enumerate(l.Ways), count(l.Mismatches, "mismatch"), promise)
	return err
}
