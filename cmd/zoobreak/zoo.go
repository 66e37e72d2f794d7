package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/zoo"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
)

// zooFlags are the command's flags as given.
type zooFlags struct {
	bugs       []string
	strategies []string
	budget     time.Duration
	hunts      int
	shrink     int
	workers    int
	results    string
	plot       string
	out        string
}

func zooCommand() *cobra.Command {
	var f zooFlags
	c := &cobra.Command{
		Use: "zoo", Short: "Measure how quickly hunts find the built-in server bugs", Args: cobra.NoArgs,
		Long: `Zoo enables each server bug in turn and hunts it several times, always in the same scenarios, until a
failure is found or the budget is spent. It prints the rule that caught the bug, and the median, minimum
and maximum of the runs and CPU time that this took.`,
		RunE: func(c *cobra.Command, _ []string) error { return runZoo(c, f) },
	}
	c.Flags().StringArrayVar(&f.bugs, "bug", nil, "hunt only the bug with this `name`; repeatable; list bugs names them")
	c.Flags().StringArrayVar(&f.strategies, "strategy", []string{search.Portfolio}, "`name` of a search strategy, repeatable: "+strings.Join(search.Names(), ", "))
	c.Flags().DurationVar(&f.budget, "budget", 10*time.Second, "CPU time for one hunt")
	c.Flags().IntVar(&f.hunts, "hunts", 5, "hunts per bug")
	c.Flags().IntVar(&f.shrink, "shrink", 0, "runs to spend on shrinking the first finding of each bug")
	c.Flags().IntVar(&f.workers, "workers", runtime.NumCPU(), "number of worker processes")
	c.Flags().StringVar(&f.results, "results", "", "save the results in this `file`, replacing those of the same bugs")
	c.Flags().StringVar(&f.plot, "plot", "", "plot bugs found over time to this .svg or .png `file`, including those in --results")
	c.Flags().StringVar(&f.out, "out", defaultOut, "`directory` for shrunk plans, and for any plan that fails without a bug")
	return c
}

func runZoo(c *cobra.Command, f zooFlags) error {
	chosen, err := f.check()
	if err != nil {
		return err
	}
	var all zoo.Results
	if f.results != "" {
		if all, err = zoo.Load(f.results); err != nil {
			return usage("%v", err)
		}
	}
	pool, err := newPool(f.workers)
	if err != nil {
		return err
	}
	defer pool.Close()
	ctx, stop := untilInterrupt(pool)
	defer stop()
	bench := zoo.NewBench(pool, f.budget, f.hunts, f.shrink)
	p := newZooPrinter(c)
	at := commit()
	var alarm error
	for _, bug := range chosen {
		for _, strategy := range f.strategies {
			r, err := bench.Measure(ctx, bug, strategy)
			if errors.As(err, new(*zoo.FalseAlarmError)) { // it says nothing about the other bugs
				alarm = f.failed(err)
				fmt.Fprintln(c.ErrOrStderr(), alarm)
				continue
			}
			if err != nil && !errors.Is(err, trial.ErrInterrupted) {
				return internal(err)
			}
			if ctx.Err() != nil {
				return cmp.Or(alarm, p.end())
			}
			r.Date, r.Commit = time.Now().UTC().Format(time.DateOnly), at
			p.result(r)
			all = all.With(r)
			if err := f.keep(all, r); err != nil {
				return internal(err)
			}
		}
	}
	if f.plot != "" {
		if err := plotZoo(f.plot, all); err != nil {
			return internal(err)
		}
	}
	return cmp.Or(alarm, p.end())
}

func (f zooFlags) check() (chosen []bugs.Bug, err error) {
	for _, name := range f.bugs {
		if _, err := bugs.Parse(name); err != nil {
			return nil, usage("%v", err)
		}
		chosen = append(chosen, bugs.Bug(name))
	}
	for _, i := range bugs.All() {
		if len(f.bugs) == 0 {
			chosen = append(chosen, i.Bug)
		}
	}
	for _, name := range f.strategies {
		if !slices.Contains(search.Names(), name) {
			_, err := search.New(name, nil, 1)
			return nil, usage("--strategy: %v", err)
		}
	}
	if ext := filepath.Ext(f.plot); f.plot != "" && ext != ".svg" && ext != ".png" {
		return nil, usage("--plot %s: it must be an .svg or .png file", f.plot)
	}
	if f.budget <= 0 || f.hunts < 1 || f.workers < 1 || f.shrink < 0 {
		return nil, usage("--budget, --hunts and --workers must be positive, and --shrink must not be negative")
	}
	return chosen, nil
}

// keep saves all results, and the plan of the last, as far as that is asked for.
func (f zooFlags) keep(all zoo.Results, last zoo.Result) (err error) {
	if last.Plan != nil {
		_, err = f.keepPlan(string(last.Bug), last.Plan)
	}
	if f.results != "" {
		err = errors.Join(err, all.Save(f.results))
	}
	return err
}

func (f zooFlags) keepPlan(name string, p *scenarios.Plan) (file string, err error) {
	if err := hunt.MakeOut(f.out); err != nil {
		return "", err
	}
	file = filepath.Join(f.out, name+".json")
	return file, ownfiles.Replace(file, p.JSON())
}

// failed keeps the plan of a false alarm: that is a finding about zoobreak.
func (f zooFlags) failed(err error) error {
	var alarm *zoo.FalseAlarmError
	errors.As(err, &alarm)
	file, cannot := f.keepPlan("false-alarm-"+alarm.Plan.Scenario+"-"+alarm.Plan.Seed, alarm.Plan)
	if cannot != nil {
		return internal(cannot)
	}
	return exit{exitInternal, fmt.Sprintf("%v; see: %s", err, zoobreak("replay", cmdline.Path(file)))}
}

// zooPrinter prints a row as soon as there is one.
type zooPrinter struct {
	c     *cobra.Command
	out   io.Writer
	all   zoo.Results
	wrote bool
}

func newZooPrinter(c *cobra.Command) *zooPrinter { return &zooPrinter{c: c, out: c.OutOrStdout()} }

// zooLine is the JSON line of a bug and a strategy.
type zooLine struct {
	Type string `json:"type"`
	zoo.Result
}

const zooRow = "%-27s %-10s %-7s %-20s %-22s %-7s %s\n"

func (p *zooPrinter) result(r zoo.Result) {
	p.all = append(p.all, r)
	if asJSON(p.c) {
		printJSON(p.c, zooLine{"zoo", r})
		return
	}
	if !p.wrote {
		fmt.Fprintf(p.out, zooRow, "bug", "strategy", "found", "runs", "CPU s", "size", "rule")
		p.wrote = true
	}
	fmt.Fprintf(p.out, zooRow, r.Bug, r.Strategy, fmt.Sprintf("%d of %d", r.Found(), len(r.Hunts)), r.Runs(), r.Seconds(), r.SizeText(), r.Rules())
}

// totalLine is the JSON line of a strategy.
type totalLine struct {
	Type string `json:"type"`
	zoo.Total
}

func (p *zooPrinter) end() error {
	t := tabwriter.NewWriter(p.out, 2, 0, 2, ' ', 0)
	if !asJSON(p.c) {
		fmt.Fprintf(p.out, "\n%s\n", p.all.Speed())
		fmt.Fprintln(t, "\nstrategy\tbugs\tfound\theld out of tuning\tmedian CPU s\tslowest\tfaster than uniform")
	}
	missed := false
	for _, x := range p.all.Totals() {
		missed = missed || x.Found < x.Bugs
		if asJSON(p.c) {
			printJSON(p.c, totalLine{"zoo-total", x})
			continue
		}
		fmt.Fprintf(t, "%s\t%d\t%d\t%d of %d\t%.2g\t%.2g\t%s\n", x.Strategy, x.Bugs, x.Found, x.KeptFound, x.KeptBugs, x.MedianCPU, x.SlowestCPU, x.Speedup())
	}
	t.Flush()
	if missed || len(p.all) == 0 {
		return exit{code: exitUnknown}
	}
	return nil
}
