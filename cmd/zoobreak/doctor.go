package main

import (
	"fmt"
	"iter"
	"slices"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/divergence"
)

func doctorCommand() *cobra.Command {
	var f doctorFlags
	c := &cobra.Command{
		Use: "doctor [SCENARIO...|PLAN]", Short: "Check that runs are deterministic on this machine",
		Long: `Doctor runs each seed in separate processes, with one CPU and with two, and compares the digests of the runs.
If they differ, it shows the first event that does, and the likely source. Without arguments it checks every
deterministic scenario. A PLAN is a file, a finding's directory or a zb1: line, also of a go test in this module.
It is run 10 times in new processes; with --seeds, the seeds of its scenario or test are run in its place.
Real processes run both afresh and from snapshots. On the stock Go runtime, differences are counted and are not an error.`,
		RunE: func(c *cobra.Command, args []string) error { return doctor(c, args, f) },
	}
	c.Flags().BoolVar(&f.race, "race", false, "also compare with a race-detector build; needs the source and a C compiler")
	c.Flags().StringArrayVar(&f.against, "against", nil, "also compare with this `command`, such as another build or \"qemu-aarch64 FILE\"; repeatable")
	c.Flags().BoolVar(&f.host, "host", false, "only test what real processes need of this machine, and describe it for a bug report")
	addTier(c)
	c.Flags().StringVar(&f.seeds, "seeds", "1..100", "the `seeds` to run: FIRST..LAST, or one branching seed such as 42@1500:7")
	return c
}

// doctorFlags are the command's flags as given.
type doctorFlags struct {
	seeds      string
	race, host bool
	against    []string
}

// doctorLine is the JSON line of a scenario.
type doctorLine struct {
	Type       string   `json:"type"`
	Scenario   string   `json:"scenario"`
	Exact      bool     `json:"exact"`
	Runs       int      `json:"runs"` // seeds or replays, each of which was run in every way
	Mismatches int      `json:"mismatches"`
	Ways       []string `json:"ways"`
	// Restored is how many of the runs in the second way began from a snapshot.
	Restored int `json:"restored,omitempty"`
	// NotRun is why no run reached its end, if none did. Equal digests then show nothing.
	NotRun string `json:"not_run,omitempty"`
}

// planRuns is how often doctor runs a plan in each way.
const planRuns = 10

func doctor(c *cobra.Command, args []string, f doctorFlags) error {
	if f.host {
		return doctorHost(c, args)
	}
	seeds, err := parseSeeds(f.seeds)
	if err != nil {
		return err
	}
	d := &examiner{c: c}
	chosen, err := d.choose(args)
	if err != nil {
		return err
	}
	if err := exactly(c, chosen...); err != nil {
		return err
	}
	defer d.close()
	if err := d.add(f); err != nil {
		return err
	}
	broken, notRun := 0, false
	for _, s := range chosen {
		line, err := d.examine(s, d.requests(s, seeds))
		if err != nil {
			return internal(err)
		}
		if notRun = notRun || line.NotRun != ""; s.Exact() {
			broken += line.Mismatches
		}
	}
	if broken > 0 {
		return exit{exitInternal, fmt.Sprintf("%d seeds of deterministic scenarios ran differently", broken)}
	}
	if notRun {
		return exit{code: exitUnknown}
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

// choose returns the scenarios that are named, that of a plan, or all deterministic ones.
func (d *examiner) choose(args []string) (chosen []*scenarios.Scenario, err error) {
	if len(args) != 1 {
		return patients(args)
	}
	r, err := hunt.LoadRepro(args[0])
	if err != nil && hunt.IsLine(args[0]) {
		return nil, usage("%v", err)
	}
	if err != nil {
		return patients(args)
	}
	if !d.c.Flags().Changed("seeds") {
		d.plan = r.Plan
	}
	if r.Package != "" {
		chosen, d.test, err = chooseOrTest(args)
		return chosen, err
	}
	if _, _, err := loadPlan(args[0]); err != nil { // which finds the scenario file beside it
		return nil, err
	}
	s, err := find(r.Plan.Scenario)
	return []*scenarios.Scenario{s}, err
}

// requests are the runs to compare: those of the plan, or else those of the seeds.
func (d *examiner) requests(s *scenarios.Scenario, seeds scenarios.Seeds) iter.Seq[trial.Trial] {
	if d.plan != nil {
		return slices.Values(slices.Repeat([]trial.Trial{trial.New(s.Name, trial.Source{Plan: d.plan.Compact()}, 0)}, planRuns))
	}
	return func(yield func(trial.Trial) bool) {
		for seed := range seeds.All() {
			if !yield(trial.New(s.Name, trial.Source{Seed: seed}, 0)) {
				return
			}
		}
	}
}

func (d *examiner) examine(s *scenarios.Scenario, requests iter.Seq[trial.Trial]) (doctorLine, error) {
	line := doctorLine{Type: "doctor", Scenario: s.Name, Exact: s.Exact(), Ways: d.names()}
	restored := func() int { return d.ways[restoringWay].pool.Starts().Restored }
	before := restored()
	for q := range requests {
		outs, err := d.all(s, q)
		if err != nil {
			return line, err
		}
		if why := whyNotRun(outs[0]); line.Runs == 0 || why == "" {
			line.NotRun = why
		}
		line.Runs++
		odd := slices.IndexFunc(outs, func(o *outcome.Outcome) bool { return o.Digest != outs[0].Digest })
		if odd < 0 {
			continue
		}
		line.Mismatches++
		if line.Mismatches == 1 {
			if err := d.locate(s, q, outs[0].Seed, odd); err != nil {
				return line, err
			}
		}
	}
	line.Restored = restored() - before
	return line, d.tell(line)
}

// whyNotRun returns the limit of the simulator that ended a run, or that a real process died of. It returns "" if there is none.
func whyNotRun(o *outcome.Outcome) string {
	l, undecided := o.Undecided()
	crashed := slices.ContainsFunc(o.Doubts, func(d outcome.Doubt) bool { return d.Finding.Rule == string(history.Crashed) })
	if undecided && (o.EndedBy != nil || crashed) {
		return l.Error()
	}
	return ""
}

// locate shows where the runs of the first way and of another differ. They may not differ again.
func (d *examiner) locate(s *scenarios.Scenario, q trial.Trial, seed string, odd int) error {
	if asJSON(d.c) {
		return nil
	}
	in := func(w way) divergence.Run {
		return func(look divergence.Window) (*outcome.Outcome, error) {
			q.Look, q.Keep = &look, q.Keep|trial.History
			return w.run(s, q)
		}
	}
	out := d.c.OutOrStdout()
	printable.Fprintf(out, "%s, seed %s, run 1 %s and run 2 %s: ", q.Of.Name, seed, d.ways[0].name, d.ways[odd].name)
	return divergence.Explain(printable.NewWriter(out), in(d.ways[0]), in(d.ways[odd]))
}

func (d *examiner) tell(l doctorLine) error {
	if asJSON(d.c) {
		return printJSON(d.c, l)
	}
	promise := "deterministic"
	switch {
	case !l.Exact:
		promise = "stock Go runtime, where runs may differ"
	case l.Mismatches > 0:
		promise = "not deterministic"
	case l.NotRun != "":
		promise = "undecided, because no run reached its end: " + l.NotRun
	}
	what := count(l.Runs, "seed")
	if d.plan != nil {
		what = count(l.Runs, "replay") + " of the plan"
	}
	ways := enumerate(l.Ways)
	if l.Restored > 0 {
		ways += fmt.Sprintf(", there %d of them from a snapshot", l.Restored)
	}
	_, err := printable.Fprintf(d.c.OutOrStdout(), "%s: %s, each run in separate processes %s: %s (%s)\n",
		l.Scenario, what, ways, count(l.Mismatches, "mismatch"), promise)
	return err
}
