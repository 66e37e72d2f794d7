package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// replayFlags are the command's flags as given.
type replayFlags struct {
	until uint64
	trace bool
	out   string
	at    string
	wait  bool

	real realFlags
}

func replayCommand() *cobra.Command {
	var f replayFlags
	c := &cobra.Command{
		Use: "replay FILE|DIR|zb1:...", Short: "Run a saved plan again", Args: cobra.ExactArgs(1),
		Long: `Replay runs a saved plan in a new process and says whether its failure occurs again. The plan is a file,
a finding's directory, or a zb1: line from a log. For the plan of a go test, run it in that test's module.
For the plan of a program, give the program or its scenario file after "--": no stored command is ever executed.
If the plan passes, replay runs its neighbors: plans near it, which find its failure again after the code has changed.
It exits with 1 if one of them shows the failure, and with 2 if neither the plan nor its neighbors test anything.

--at stops a run of real processes at a virtual time, or before a step of the finding's timeline. It saves the stacks,
the output and the changed files of each host under --out (default: zoobreak-out), and exits with 0.

--real runs a plan of ZooKeeper's clients on ordinary processes, in real time: on any Unix, and under a debugger.
It exits with 1 if the plan's finding shows, and otherwise with 2. Without a plan it makes one run without faults.`,
		RunE: func(c *cobra.Command, args []string) error { return replay(c, args[0], f) },
	}
	c.Flags().Uint64Var(&f.until, "until", 0, "stop after the event with this `number`")
	c.Flags().BoolVar(&f.trace, "trace", false, "print every event; with --real, the output of the clients")
	c.Flags().StringVar(&f.out, "out", "", "save the finding and its HTML report under this `directory`")
	c.Flags().StringVar(&f.at, "at", "", "stop real processes at this `time`, such as 12.5s, or before the step with this number")
	c.Flags().BoolVar(&f.wait, "wait", false, "with --at: print the real process ids, and hold still for a debugger until Ctrl-C")
	f.real.addTo(c, "run the plan")
	c.MarkFlagsMutuallyExclusive("until", "out")
	c.MarkFlagsMutuallyExclusive("at", "until")
	c.MarkFlagsMutuallyExclusive("at", "trace")
	addTier(c)
	return c
}

// saved is a plan from a file, with what it needs to be run.
type saved struct {
	plan     *scenarios.Plan
	record   *hunt.Saved // nil: there is no finding beside it
	scenario *scenarios.Scenario
	test     *usertest.Test // that the scenario stands for; nil: none
	pool     *worker.Pool
	// otherRule says that the run which is shown is a neighbor, and breaks another rule than the saved one.
	otherRule bool
}

func openSaved(c *cobra.Command, path string, workers int) (s saved, err error) {
	if s.plan, s.record, err = loadPlan(path); err != nil {
		return s, err
	}
	if s.scenario, err = find(s.plan.Scenario); err != nil && (s.scenario != nil || isApache(s.plan.Scenario)) {
		return s, err // the scenario is known, and cannot run here
	} else if err != nil {
		if err := needsProgram(path, s.plan, s.record); err != nil {
			return s, err
		}
		err = s.openTest(c, path, workers, err)
		return s, err
	}
	if r := s.record; r != nil {
		r.Finding.Signature = scenarios.MaskSignature(s.scenario, r.Finding.Signature)
	}
	for _, note := range changedPrograms(s.scenario, s.record) {
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: %s\n", note)
	}
	if err := exactly(c, s.scenario); err != nil {
		return s, err
	}
	if err := s.scenario.Admit(s.plan); err != nil {
		return s, usage("%v", hunt.Refused(path, err))
	}
	s.pool, err = newPool(workers)
	return s, err
}

// openTest opens a plan of a test in somebody's module. Of a plan that does not say that it is for one, what is wrong is that there
// is no such scenario, unless there is such a test.
func (s *saved) openTest(c *cobra.Command, path string, workers int, unknown error) error {
	t, r, err := findTest(path)
	if err != nil && r != nil && r.Package == "" {
		return unknown
	}
	if err != nil {
		return err
	}
	s.scenario, s.test = ofTest(r), t
	if err := exactly(c, s.scenario); err != nil {
		return err
	}
	s.pool, err = testPool(workers, t)
	return err
}

func replay(c *cobra.Command, path string, flags replayFlags) error {
	stops := c.Flags().Changed("at")
	if flags.wait && !stops {
		return usage("--wait goes with --at")
	}
	if flags.out != "" && !stops && isSavedIn(path, flags.out) {
		return usage("--out: the replay would replace the finding %s; choose another directory", path)
	}
	if err := flags.real.check(c, "until", "at"); err != nil {
		return err
	}
	if isReal() {
		return replayReal(c, path, flags)
	}
	s, err := openSaved(c, path, 1)
	if err != nil {
		return err
	}
	defer s.pool.Close()
	if stops {
		flags.out = cmp.Or(flags.out, defaultOut)
		return s.replayAt(c, path, flags)
	}
	x, evidence, err := s.replayWithNeighbors(c, path, flags)
	if err != nil {
		return err
	}
	o := x.Outcome
	if flags.trace {
		for _, line := range o.Trace {
			fmt.Fprintln(c.OutOrStdout(), printable.Line(line))
		}
	}
	if flags.until == 0 {
		warnOfLateOps(c, s.plan, o)
	}
	if err := cmp.Or(s.show(c, path, o, flags.out), printEvidence(c, x, evidence)); err != nil {
		return internal(err)
	}
	if x.State == engine.Foreign {
		return exitWith(hunt.Kept{State: x.State, Says: x.Says}.Result())
	}
	if r := s.record; r != nil && r.Inputs == nil && r.Exact && r.Mismatches == 0 && flags.until == 0 && x.Note == "" && (!settingsOf(s.scenario).Apache || len(r.Commands) > 0) && r.Digest != o.Digest && !hunt.Edited(s.plan, r.PlanSum) {
		if s.test == nil && len(r.Commands) == 0 {
			return exit{exitInternal, fmt.Sprintf("this replay has digest %s, the saved run had %s, and the scenario is deterministic: was the plan saved by another version?", o.Digest, r.Digest)}
		}
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: this replay has digest %s and the saved run had %s: %s\n",
			o.Digest, r.Digest, possibleChanges(o))
	}
	if evidence != nil && o.Verdict != outcome.Fail { // the neighbors decide
		return exitWith(hunt.Kept{State: x.State, Says: x.Says}.Result())
	}
	return exitWithRun(o)
}

// isSavedIn reports whether path is a finding's directory under out, or a file of one.
func isSavedIn(path, out string) bool {
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		path = filepath.Dir(path)
	}
	_, noFinding := os.Stat(filepath.Join(path, hunt.FindingFile))
	parent, noParent := os.Stat(filepath.Join(path, ".."))
	target, noTarget := os.Stat(out)
	return cmp.Or(noFinding, noParent, noTarget) == nil && os.SameFile(parent, target)
}

// replay runs the plan in a new process. If only a timing variant shows a finding of another engine, that variant becomes the plan.
func (s *saved) replay(c *cobra.Command, keep trial.Evidence) (hunt.Replayed, error) {
	x, err := hunt.Replay(c.Context(), s.pool, s.plan, s.record, keep)
	if err != nil {
		return x, internal(err)
	}
	s.adopt(c, x)
	return x, nil
}

// adopt makes the plan of a replay the one that is shown, and prints its note.
func (s *saved) adopt(c *cobra.Command, x hunt.Replayed) {
	if x.Note != "" {
		printable.Fprintf(c.ErrOrStderr(), "zoobreak: note: %s\n", x.Note)
	}
	s.plan = x.Plan
}

// warnOfLateOps names the first operation that the run did not get to. That is no reason to refuse a plan: operations may begin
// while the world settles, and shrinking shortens a run whatever is left behind its end.
func warnOfLateOps(c *cobra.Command, p *scenarios.Plan, o *outcome.Outcome) {
	end := time.Duration(o.VirtualNS)
	if i := slices.IndexFunc(p.Ops, func(op workloads.Op) bool { return op.At > p.Duration && time.Duration(op.At) > end }); i >= 0 {
		fmt.Fprintf(c.ErrOrStderr(), "zoobreak: ops[%d] at %v never begins: the run ends at %v; the plan's duration is %v\n", i, p.Ops[i].At, end, p.Duration)
	}
}

// show prints a replay and its finding. Unless out is empty, it saves the finding there.
func (s saved) show(c *cobra.Command, path string, o *outcome.Outcome, out string) error {
	w := c.OutOrStdout()
	if !asJSON(c) {
		reports.Run(w, o)
	} else if err := printRun(c, o); err != nil || out == "" {
		return err
	} else {
		w = io.Discard
	}
	found, shown := s.findingIn(o)
	missing := scenarios.MissingProperties(s.scenario, s.plan)
	switch {
	case !shown && missing != "":
		printable.Fprintf(w, "\nno verdict: %s\n", missing)
		return nil
	case !shown && s.record != nil:
		fmt.Fprintf(w, "\nnot reproduced: this run does not show %q\n", s.record.Finding.Signature)
		return nil
	case !shown:
		return nil
	case s.otherRule:
		found.FindCause(s.pool)
		printable.Fprintf(w, "\nnot the saved finding of %s, but another:", s.record.Finding.Rule)
	case s.record != nil:
		found.TakeLines(filepath.Dir(hunt.PlanPath(path)), s.record)
		found.FindCause(s.pool)
		fmt.Fprint(w, "\nreproduced:")
	case found.Finding.Defect != "": // the name may need call sites
		found.FindCause(s.pool)
	}
	fmt.Fprintln(w)
	shownAs := reportOf(found, filepath.Clean(path))
	shownAs.Files = nil // they are those of the saved run
	reports.Text(w, shownAs)
	if out == "" {
		return nil
	}
	return s.keep(c, found, out)
}

// findingIn returns the saved finding as a replay shows it. For a plan without one, it returns the most telling finding of the replay.
func (s saved) findingIn(o *outcome.Outcome) (hunt.Found, bool) {
	var f outcome.Finding
	var shown bool
	if s.record != nil {
		f, shown = o.Find(s.record.Finding.Signature)
	} else if all := o.Findings(); len(all) > 0 {
		f, shown = hunt.Telling(all), true
	}
	found := hunt.Seen(s.scenario, s.plan, o, f)
	if s.record != nil { // without a record there is no earlier run that this one agrees with
		found.Reproduced, found.Of = 1, 1
	}
	return found, shown
}

// keep saves a finding with its reports, and prints where they are.
func (s saved) keep(c *cobra.Command, f hunt.Found, out string) error {
	if f.Variants = 1; s.test != nil {
		f.Tags = s.test.Tags
	}
	dir, err := saveFound(f, out)
	if err != nil {
		return err
	}
	if asJSON(c) {
		return printJSON(c, locatedLineOf(f, dir))
	}
	_, err = printable.Fprintf(c.OutOrStdout(), "  Report:        %s\n", filepath.Join(dir, hunt.PageFile))
	return err
}

// tellWorst tells the finding that says most about a run, if it has any. Command repeats the run.
func tellWorst(w io.Writer, s *scenarios.Scenario, p *scenarios.Plan, o *outcome.Outcome, command cmdline.Command) {
	if all := o.Findings(); len(all) > 0 {
		found := hunt.Seen(s, p, o, hunt.Telling(all))
		fmt.Fprintln(w)
		reports.Text(w, found.Report(command.String()))
	}
}
