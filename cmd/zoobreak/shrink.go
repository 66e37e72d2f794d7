package main

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// shrinkFlags are the command's flags as given.
type shrinkFlags struct {
	out, test string
	runs      int
	analyse   bool
}

func shrinkCommand() *cobra.Command {
	var f shrinkFlags
	c := &cobra.Command{
		Use: "shrink FILE|DIR|zb1:...", Short: "Reduce a failing plan to the faults and operations that it needs", Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error { return shrink(c, args[0], f) },
	}
	c.Flags().StringVar(&f.out, "out", defaultOut, "`directory` for the shrunk finding")
	c.Flags().IntVar(&f.runs, "runs", regression.HuntCommand.Shrink, "the most runs to spend on shrinking")
	c.Flags().BoolVar(&f.analyse, "analyse", false, "also run analyse on the result")
	c.Flags().StringVar(&f.test, "test", "", "also write a Go test with the plan inline to this `file`")
	addTier(c)
	return c
}

func shrink(c *cobra.Command, path string, flags shrinkFlags) error {
	if usertest.IsHandwritten(flags.test) {
		return usage("--test: %s has text that zoobreak did not write, so it is not replaced", flags.test)
	}
	s, err := openSaved(c, path, runtime.NumCPU())
	if err != nil {
		return err
	}
	defer s.pool.Close()
	if _, fromFile := source(s.scenario); fromFile && flags.test != "" {
		return usage("--test: scenario %s is a file, which must go with the test; see: zoobreak help export", s.scenario.Name)
	}
	shown := &printer{c: c, out: c.OutOrStdout(), dir: flags.out, test: s.test, json: asJSON(c), started: time.Now(), status: newStatusLine()}
	t := hunt.Triager{Pool: s.pool, Runs: flags.runs, Replays: defaults.Confirmations, Progress: shown.shrinking(flags.runs)}
	t.Quick = isApache(s.scenario.Name) || settingsOf(s.scenario).Apache // each run takes seconds
	f, err := s.shrink(c, t)
	if err != nil {
		return err
	}
	var stored *neighbors.Stored
	if r, err := hunt.ReproOf(path); err == nil { // neighbors need the load of the plan that first failed
		stored, f.Original = r.Neighbors, cmp.Or(r.Neighbors.Unshrunk(), f.Original)
	}
	if err = shown.finding(f); err == nil && flags.test != "" {
		err = s.writeTest(f, flags.test)
	}
	if err == nil && s.test != nil && stored != nil && isSavedByTest(path) {
		err = s.offerReplacement(shown, f, path, stored)
	}
	if err != nil {
		return internal(err)
	}
	if flags.analyse {
		s.plan = f.Plan
		if err := s.analyse(c, filepath.Join(flags.out, f.Name())); err != nil {
			return err
		}
	}
	return exit{code: exitViolation}
}

// isSavedByTest reports whether a plan is in the folder from which a Go test runs its plans.
func isSavedByTest(path string) bool {
	file, err := filepath.Abs(path)
	return err == nil && strings.HasSuffix(filepath.ToSlash(filepath.Dir(file)), "/"+hunt.KeptDir)
}

// offerReplacement writes the shrunk plan as a Go test saves it, and prints the command that puts it in place of the old one.
// That is left to the user, because a smaller plan can be a weaker regression test.
func (s saved) offerReplacement(p *printer, f hunt.Found, old string, stored *neighbors.Stored) error {
	f.Tags = s.test.Tags
	r := f.Repro(s.test.Path)
	r.Neighbors = &neighbors.Stored{Limits: stored.Limits, Original: f.Original}
	err := r.Measure(p.c.Context(), s.pool, neighbors.Options{When: neighbors.Always, Effort: neighbors.OfTest})
	if err != nil && !errors.Is(err, trial.ErrInterrupted) { // after Ctrl-C, the plan is useful without a rate
		return err
	}
	file := filepath.Join(p.dir, f.Name(), "saved-plan.json")
	if err := ownfiles.WriteFile(file, r.JSON()); err != nil || p.json {
		return err
	}
	_, err = printable.Fprintf(p.out, "  %-14s %s\n", toKeep+":", cmdline.Program("cp").With(cmdline.Path(file), cmdline.Path(old)))
	return err
}

func (s saved) shrink(c *cobra.Command, t hunt.Triager) (f hunt.Found, err error) {
	signature, err := s.signature(c)
	if err != nil {
		return f, err
	}
	ctx, stop := untilInterrupt(s.pool)
	defer stop()
	if f, err = t.Triage(ctx, s.scenario, s.plan, signature); err != nil {
		return f, internal(err)
	}
	if interrupted := f.Of == 0; interrupted && f.Outcome == nil {
		return f, exit{exitUnknown, "interrupted before a smaller plan was found"}
	}
	if f.Unconfirmed() {
		return f, exit{exitUnknown, fmt.Sprintf("the shrunk plan does not show %q again", signature)}
	}
	f.Variants = 1
	return f, nil
}

func (s saved) writeTest(f hunt.Found, file string) error {
	if s.test == nil {
		return ownfiles.WriteNamed(file, usertest.InlineBuiltIn(f.Repro(""), f.ID()))
	}
	f.Tags = s.test.Tags
	text, err := s.test.Inline(f.Repro(s.test.Path), f.ID())
	if err != nil {
		return err
	}
	return ownfiles.WriteNamed(file, text)
}

// signature returns what the shrunk plan must show: what the saved finding says, or the
// most telling thing that the plan shows.
func (s *saved) signature(c *cobra.Command) (string, error) {
	out, fails := s.failsOnWorker()
	if !fails {
		x, err := s.replay(c, 0)
		if err != nil {
			return "", err
		}
		out = x.Outcome
	}
	if s.record != nil {
		return s.record.Finding.Signature, nil
	}
	all := out.Findings()
	if len(all) == 0 {
		return "", exit{exitNothing, "the plan does not fail: there is nothing to shrink"}
	}
	return hunt.Telling(all).Signature, nil
}

// failsOnWorker runs a plan with a root on a worker that keeps its snapshots for the candidates, which a replay's does not.
// Anything but the expected failure is left to a replay, which explains it.
func (s saved) failsOnWorker() (out *outcome.Outcome, fails bool) {
	if s.plan.Root == nil {
		return nil, false
	}
	out, err := s.pool.Run(trial.New(s.plan.Scenario, trial.Source{Plan: s.plan.JSON()}, 0))
	if err != nil || out.Setup != nil {
		return nil, false
	}
	if s.record == nil {
		return out, len(out.Findings()) > 0
	}
	_, fails = out.Find(s.record.Finding.Signature)
	return out, fails
}
