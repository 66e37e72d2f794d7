package main

import (
	"cmp"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// runFlags are the flags of run that do not choose the plan.
type runFlags struct {
	out              string
	noFaults, output bool
}

func runCommand() *cobra.Command {
	var seed scenarios.Seed
	var planFile string
	var f runFlags
	c := &cobra.Command{
		Use: "run SCENARIO|FILE.json --seed S", Short: "Run and check one seed or one plan of a scenario", Args: cobra.ExactArgs(1),
		Long: `Run runs one plan, drawn from a seed or read from a file, and prints the verdict of each checker.
The scenario is a built-in one or a scenario file. For a file or a program, the seed defaults to 1.
With --out it writes the report and the plots, even if the run passes.

Try a program with --no-faults first: it shows what the program prints, with virtual times.`,
		Example: `  zoobreak run --no-faults -- python3 worker.py
  zoobreak run servers --seed 42
  zoobreak run mine.json`,
		RunE: func(c *cobra.Command, args []string) error {
			s, err := find(args[0])
			if err == nil {
				err = exactly(c, s)
			}
			if err != nil {
				return err
			}
			describeCompose(c.ErrOrStderr(), s, false)
			q := trial.New(s.Name, trial.Source{Seed: seed}, trial.History.If(f.out != "" || !asJSON(c)))
			if planFile != "" {
				p, _, err := loadPlan(planFile)
				if err != nil {
					return err
				}
				if twins(p.Scenario, s.Name) {
					p.Scenario = s.Name
				}
				if err := s.Admit(p); err != nil {
					return usage("%v", hunt.Refused(planFile, err))
				}
				q.Plan = p.JSON()
			} else if !c.Flags().Changed("seed") {
				if _, fromUser := source(s); !fromUser {
					return usage("run needs --seed S or --plan FILE")
				}
				seed.Root, q.Seed.Root = 1, 1 // who writes a scenario wants to see it run
			}
			again := zoobreak("run")
			if d, ok := source(s); !ok || !d.runsPrograms() {
				again = again.With(cmdline.Path(args[0]))
			}
			if planFile != "" {
				again = again.With("--plan", planFile)
			} else {
				again = again.With("--seed", seed.String())
			}
			if f.noFaults {
				again = again.With("--no-faults")
			}
			if f.output && len(s.Commands()) == 0 {
				return usage("--output shows what real processes print, and %s has none; replay --trace shows the lines of other guests", s.Name)
			}
			q.Keep |= trial.Output.If(f.output || f.noFaults && !c.Flags().Changed("output"))
			return runOne(c, s, q, f, inTier(again, s.Tier()))
		},
	}
	c.Flags().TextVar(&seed, "seed", scenarios.Seed{}, "the `seed` that draws the plan; 42@1500:7 runs seed 42 up to event 1500, then seed 7")
	c.Flags().StringVar(&planFile, "plan", "", "run the plan in this `file` instead")
	c.Flags().StringVar(&f.out, "out", "", "save the plan, the outcome, the report and the plots under this `directory`")
	c.Flags().BoolVar(&f.noFaults, "no-faults", false, "leave out the plan's faults; implies --output")
	c.Flags().BoolVar(&f.output, "output", false, "show the output of real processes as it comes, with virtual times")
	c.MarkFlagsMutuallyExclusive("seed", "plan")
	addTier(c)
	return c
}

// twins reports whether two scenarios are one world with two programs in it, a mistake and the way
// around it: a plan of the one is a plan of the other.
func twins(a, b string) bool {
	return strings.TrimSuffix(a, "-fixed") == strings.TrimSuffix(b, "-fixed")
}

// loadPlan reads a plan for a command: a bad one is a mistake of the caller.
func loadPlan(path string) (*scenarios.Plan, *hunt.Saved, error) {
	if err := besidePlan(path); err != nil {
		return nil, nil, err
	}
	p, record, err := hunt.LoadPlan(path)
	if err != nil {
		return nil, nil, usage("%v", err)
	}
	return p, record, nil
}

// processTier is the tier of a scenario whose guests are real processes.
const processTier = "process"

// runOne adds the programs to the command that repeats the run only afterwards, because the run can reveal secrets in them.
func runOne(c *cobra.Command, s *scenarios.Scenario, q trial.Trial, f runFlags, again cmdline.Command) error {
	pool, err := newPool(1)
	if err != nil {
		return err
	}
	defer pool.Close()
	pool.Output = func(l history.OutputLine) { printOutput(c, l) }
	if f.noFaults {
		if q.Plan, err = withoutFaults(s, q); err != nil {
			return usage("%v", err)
		}
	}
	// The pool may repeat a run to compare the two, and makes a snapshot for later ones.
	q.Fresh = q.Keep.Has(trial.Output) || s.Tier() == processTier
	var o *outcome.Outcome
	if q.Plan == nil {
		o, err = runSeed(c, pool, s, &q)
	} else if o, err = pool.Run(q); err == nil {
		p, _ := scenarios.ParsePlan(q.Plan) // the worker has read it
		warnOfLateOps(c, p, o)
	}
	if err != nil {
		return internal(err)
	}
	again = withPrograms(again, s, o)
	if f.out != "" {
		if err := keepRun(s, o, f.out, again); err != nil {
			return internal(err)
		}
	}
	if err := pool.CheckSetup(q, o); err != nil {
		return internal(err)
	}
	if asJSON(c) {
		err = printRun(c, o)
	} else {
		reports.Run(c.OutOrStdout(), o)
		err = tellRun(c, s, o, again)
		if f.out != "" {
			printable.Fprintf(c.OutOrStdout(), "report:  %s\n", filepath.Join(runDir(o, f.out), hunt.PageFile))
		}
	}
	if err != nil {
		return internal(err)
	}
	return exitWithRun(o)
}

// runSeed makes the runs that a hunt makes for a seed. It returns the one that stands for the seed, and gives the trial its plan.
func runSeed(c *cobra.Command, pool *worker.Pool, s *scenarios.Scenario, q *trial.Trial) (*outcome.Outcome, error) {
	config := &hunt.Config{Pool: pool}
	run, err := config.RunSeed(s, *q)
	if err != nil {
		return nil, err
	}
	if run.Plan != nil {
		q.Plan = run.Plan.JSON()
	}
	if q.Keep.Has(trial.Output) && run.Nth == 1 && run.Pattern != "" { // it failed before the first run, which alone shows its output
		if run.Outcome, err = pool.Run(*q); err != nil {
			return nil, err
		}
	}
	switch {
	case run.Runs == 1 && run.Pattern == "" || asJSON(c):
	case run.Pattern == "":
		printable.Fprintf(c.OutOrStdout(), "seed %v has %d runs; the checks below are those of its first\n", q.Seed, run.Runs)
	default:
		printable.Fprintf(c.OutOrStdout(), "seed %v fails in its run %d, which is that of the pattern %s\n", q.Seed, run.Nth, run.Pattern)
	}
	return run.Outcome, nil
}

// withoutFaults returns the plan of a trial, without its faults.
func withoutFaults(s *scenarios.Scenario, q trial.Trial) ([]byte, error) {
	p, err := scenarios.ParsePlan(q.Plan)
	if q.Plan == nil {
		p, err = q.Draw(s)
	}
	if err != nil {
		return nil, err
	}
	p.Faults, p.Lasting = p.Faults[:0], nil
	return p.JSON(), nil
}

// outputLine is the JSON line of a line of output.
type outputLine struct {
	Type string `json:"type"`
	history.OutputLine
}

func printOutput(c *cobra.Command, l history.OutputLine) {
	if asJSON(c) {
		_ = printJSON(c, outputLine{"output", l}) // the line of the run reports the error
		return
	}
	printable.Fprintf(c.OutOrStdout(), "%11s  %-9s %s\n", l.At.String(), cmp.Or(l.Host, l.Process), strings.ReplaceAll(l.Text, "\t", "    "))
}

// tellRun tells what went wrong in a run, if anything has. Again repeats it.
func tellRun(c *cobra.Command, s *scenarios.Scenario, o *outcome.Outcome, again cmdline.Command) error {
	if len(o.Findings()) == 0 || o.Plan == nil {
		return nil
	}
	p, err := scenarios.ParsePlan(o.Plan)
	if err == nil {
		tellWorst(c.OutOrStdout(), s, p, o, again)
	}
	return err
}

func runDir(o *outcome.Outcome, out string) string {
	return filepath.Join(out, o.Scenario+"-seed-"+strings.ReplaceAll(o.Seed, ":", "-"))
}

// keepRun saves one run, with its reports. Again repeats it.
func keepRun(s *scenarios.Scenario, o *outcome.Outcome, out string, again cmdline.Command) error {
	if err := hunt.MakeOut(out); err != nil {
		return err
	}
	dir := runDir(o, out)
	if err := reportdir.Run(dir, s, o, again.String()); err != nil {
		return err
	}
	return cmp.Or(keepScenario(s, dir), saveOutput(o, dir))
}
