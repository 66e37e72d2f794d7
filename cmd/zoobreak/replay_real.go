package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/realrun"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

const notIsolated = "the programs run as ordinary processes: they are not isolated, and their effects are real"

// realRuns is the default of --runs for a plan.
const realRuns = 3

// realFlags go with --real, in replay and in a test.
type realFlags struct {
	runs  int
	debug realrun.Debug
}

// isReal reports whether the command has --real.
func isReal() bool { return trap.OnlyPlain }

func (f *realFlags) addTo(c *cobra.Command, what string) {
	c.Flags().BoolVar(&trap.OnlyPlain, "real", false, what+" on ordinary processes in real time, without isolation")
	c.Flags().IntVar(&f.runs, "runs", 0, "with --real: the `number` of runs (default 3; 1 with --debug, or without a plan)")
	c.Flags().Func("debug", "with --real: this `client[:port]` waits for a debugger of Java (port 5005) or Python (5678)", func(text string) (err error) {
		f.debug, err = realrun.ParseDebug(text)
		return err
	})
}

func (f realFlags) check(c *cobra.Command, excluded ...string) error {
	changed := c.Flags().Changed
	switch i := slices.IndexFunc(excluded, changed); {
	case !isReal() && (changed("runs") || changed("debug")):
		return usage("--runs and --debug go with --real")
	case isReal() && i >= 0:
		return usage("--%s does not go with --real", excluded[i])
	case changed("runs") && f.runs < 1:
		return usage("--runs is %d; it must be at least 1", f.runs)
	}
	return nil
}

// replayOf returns the admitted replay of a plan. Without one it is a run without faults.
func (f realFlags) replayOf(s *scenarios.Scenario, r *hunt.Repro) (*realrun.Replay, error) {
	x := &realrun.Replay{Scenario: s, Runs: max(1, f.runs), Apache: settingsOf(s).Apache, Debug: f.debug}
	if r == nil {
		scenarios.RemoveFaults(s)
		x.Plan = s.Draw(1)
	} else {
		x.Plan, x.Unshrunk, x.Signature = r.Plan, r.Neighbors.Unshrunk(), r.Signature
	}
	if r != nil && f.runs == 0 && f.debug.Client == 0 {
		x.Runs = realRuns
	}
	if err := x.Admit(); err != nil {
		return nil, usage("%v", err)
	}
	return x, nil
}

// realLine is the JSON line of a real replay.
type realLine struct {
	Type       string `json:"type"`
	Runs       int    `json:"runs"`
	Reproduced int    `json:"reproduced"`
	Signature  string `json:"signature,omitempty"`
	Text       string `json:"text"`

	found hunt.Found
}

// sayNow prints a line of progress.
func sayNow(c *cobra.Command, text string) {
	if text = printable.Line(text); asJSON(c) {
		_ = printJSON(c, progressLine{"progress", text}) // the result will meet the same error
	} else {
		fmt.Fprintln(c.ErrOrStderr(), "zoobreak:", text)
	}
}

func runReal(c *cobra.Command, x *realrun.Replay) (l realLine, _ error) {
	ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	x.Say = func(text string) { sayNow(c, text) }
	r, err := x.Run(ctx)
	if errors.Is(ctx.Err(), context.Canceled) {
		if r.Shown == 0 {
			return l, exit{exitUnknown, "interrupted"}
		}
	} else if err != nil {
		return l, internal(err)
	}
	for _, w := range r.Warnings {
		sayNow(c, "warning: "+w.Message+" ("+string(w.Kind)+")")
	}
	l = realLine{Type: "real", Runs: r.Runs, Reproduced: r.Shown, Signature: r.Finding.Signature}
	verb, runs := "reproduced", count(r.Runs, "run")+" on real processes"
	if x.Apache {
		runs += ", with Apache's server"
	}
	if x.Debug.Client > 0 {
		runs += ", under a debugger"
	}
	switch {
	case r.Shown == 0 && x.Signature == "":
		l.Text = "nothing found in " + runs + ", which proves nothing"
		return l, nil
	case r.Shown == 0:
		l.Text = "not reproduced in " + runs + ", which proves nothing"
		return l, nil
	case x.Signature == "":
		verb = "failed"
	}
	l.Text, l.found = fmt.Sprintf("%s in %d of %s", verb, r.Shown, runs), hunt.Seen(x.Scenario, r.Plan, r.Outcome, r.Finding)
	return l, nil
}

// open takes a plan, or the scenario that follows "--" if there is no plan.
func (f realFlags) open(c *cobra.Command, path string) (*realrun.Replay, error) {
	if c.ArgsLenAtDash() == 0 {
		s, err := find(path)
		if err != nil {
			return nil, err
		}
		return f.replayOf(s, nil)
	}
	r, err := hunt.ReproOf(path)
	if err != nil {
		return nil, usage("%v", err)
	}
	s, err := find(r.Plan.Scenario)
	switch {
	case s == nil:
		return nil, usage("--real needs the program or the scenario file of %s after \"--\"; no stored command is executed", r.Plan.Scenario)
	case err != nil:
		return nil, err
	}
	return f.replayOf(s, r)
}

func replayReal(c *cobra.Command, path string, flags replayFlags) error {
	x, err := flags.real.open(c, path)
	if err != nil {
		return err
	}
	if flags.trace {
		x.Print = func(l history.OutputLine) { printOutput(c, l) }
	}
	sayNow(c, notIsolated)
	l, err := runReal(c, x)
	if err != nil {
		return err
	}
	if l.Reproduced > 0 && !asJSON(c) {
		shown := l.found.Report(zoobreak(os.Args[1:]...).String())
		reports.Text(c.OutOrStdout(), shown)
	}
	if l.Reproduced > 0 && flags.out != "" {
		if err := (saved{}).keep(c, l.found, flags.out); err != nil {
			return internal(err)
		}
	}
	if !asJSON(c) {
		fmt.Fprintln(c.OutOrStdout(), l.Text)
	} else if err := printJSON(c, l); err != nil {
		return internal(err)
	}
	if l.Reproduced == 0 {
		return exit{code: exitUnknown}
	}
	return exit{code: exitViolation}
}
