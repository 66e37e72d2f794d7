package main

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/isolation"
	models "github.com/zoobreak/zoobreak/checkers/jepsenmodels"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
)

// checkFlags are the options of check.
type checkFlags struct {
	models    []string
	keys      *bool // nil: guess
	initial   string
	isolation string
	out       string
}

const checkHelp = `Check checks a recorded history: a finding's directory, JSON lines as this project writes them, or a Jepsen
history (EDN, JSON, history.txt, a log, or a store directory). A history that is only partly understood gets no verdict.

Elle's list-append histories of transactions are checked against an --isolation level. Without one, check names the strongest
level that holds, and exits as for strict-serializable.

A --model is a checker (zoobreak list checkers), a scenario, or one of the models for Jepsen histories:
  `

func checkCommand() *cobra.Command {
	var f checkFlags
	var keys bool
	c := &cobra.Command{
		Use: "check FILE", Short: "Check a recorded history of any system", Args: cobra.ExactArgs(1),
		Long: checkHelp + strings.Join(models.Names(), ", "),
		RunE: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("keys") {
				f.keys = &keys
			}
			return runCheck(c, args[0], f)
		},
	}
	c.Flags().StringArrayVar(&f.models, "model", nil, "check against this `model` only (repeatable); default: guess from the operations")
	c.Flags().BoolVar(&keys, "keys", false, "values of a Jepsen history are [key value], with independent keys; default: guess")
	c.Flags().StringVar(&f.initial, "initial", "", "the initial `value` in a Jepsen history, as EDN, or any")
	c.Flags().StringVar(&f.isolation, "isolation", "", "the `level` that a list-append history must keep: "+strings.Join(levelsOfFiles(), ", "))
	c.Flags().StringVar(&f.out, "out", "", "also write the history to this `file`: EDN if it ends in .edn, else JSON lines")
	return c
}

func runCheck(c *cobra.Command, path string, f checkFlags) error {
	r, err := loadRecorded(path)
	if err != nil {
		return err
	}
	if done, err := r.checkIfTransactions(c, f); done {
		return err
	}
	if err := r.parse(); err != nil {
		return r.refuse(f, err)
	}
	if r.jepsen == nil && (f.keys != nil || f.initial != "") {
		return usage("--keys and --initial apply to Jepsen histories; --out FILE.edn converts %s to one", r.file)
	}
	if f.out != "" && r.jepsen != nil {
		err = r.convertJepsen(f)
	}
	if f.out != "" && err == nil {
		err = r.convert(c, f.out)
	}
	switch {
	case err != nil:
		return err
	case r.saved != nil:
		return r.checkSaved(c, f.models)
	case r.jepsen != nil:
		return r.checkJepsen(c, f)
	}
	return r.checkLines(c, f.models)
}

// judges returns the named checkers, or else those that need no scenario.
func (r *recorded) judges(names []string) (all []checkers.Checker, err error) {
	if len(names) == 0 && hasInjectedDataLoss(r.log) {
		return []checkers.Checker{undecided("servers", "a fault erased committed data, so the rules of servers and locks do not apply")}, nil
	}
	if len(names) == 0 {
		return forEverybody(r.log), nil
	}
	for _, name := range names {
		if c := namedChecker(name); c != nil {
			all = append(all, c)
			continue
		}
		s, err := find(name)
		if err != nil && models.Has(name) {
			return nil, usage("--model %s applies to Jepsen histories, and cannot be combined with checkers", name)
		}
		if err != nil {
			return nil, usage("--model %q is neither a checker nor a scenario; see: zoobreak list checkers. Models for Jepsen histories: %s", name, strings.Join(models.Names(), ", "))
		}
		all = append(all, s.Checkers...)
	}
	return all, nil
}

// undecided returns a checker that keeps a history from passing, and says why.
func undecided(name, reason string) checkers.Checker {
	return checkers.New(name, nil, func(_ *checkers.Evidence, result *checkers.Result) { result.Undecided(reason) })
}

// namedChecker returns nil if no checker has the name.
func namedChecker(name string) checkers.Checker {
	for _, c := range rulebook.Checkers() {
		if c.Name() == name {
			return c
		}
	}
	return nil
}

// notUnderstood reports a history that no checker may examine, because it would ignore a part.
func (r *recorded) notUnderstood(c *cobra.Command, reason string) error {
	return r.noVerdict(c, reason, r.operations())
}

// check prints what the judges say who had something to look at.
func (r *recorded) check(c *cobra.Command, judges []checkers.Checker) error {
	o := &outcome.Outcome{Checks: []outcome.Check{}, Ops: len(r.log.Ops), History: r.log}
	for _, j := range judges {
		if x := j.Check(r.log); x.Verdict != outcome.Vacuous {
			o.Checks = append(o.Checks, x)
		}
	}
	judge.Settle(o, judge.Needs{})
	if o.Verdict == outcome.Vacuous {
		o.Reason = "it contains nothing that " + asked(judges) + " can check"
	}
	return r.report(c, o)
}

// report prints the outcome and returns the error that sets the exit code.
func (r *recorded) report(c *cobra.Command, o *outcome.Outcome) error {
	if asJSON(c) {
		if err := printJSON(c, checkLine{"check", r.file, o.Verdict, o.Reason, o.Ops, o.Checks, r.notes, r.strongest}); err != nil {
			return internal(err)
		}
		return exitWithRun(o)
	}
	if err := r.print(c.OutOrStdout(), o); err != nil {
		return internal(err)
	}
	return exitWithRun(o)
}

func asked(judges []checkers.Checker) string {
	if len(judges) == 1 {
		return judges[0].Name()
	}
	return fmt.Sprintf("any of %d checkers", len(judges))
}

// checkLine is the JSON line of a history that was judged.
type checkLine struct {
	Type    string          `json:"type"`
	File    string          `json:"file"`
	Verdict outcome.Verdict `json:"verdict"`
	Reason  string          `json:"reason,omitempty"`
	Ops     int             `json:"ops"`
	Checks  []outcome.Check `json:"checks"`
	Notes   []string        `json:"notes,omitempty"`
	// Strongest is the strongest isolation level that a list-append history keeps, or "none".
	Strongest isolation.Level `json:"strongest,omitempty"`
}

// print tells the verdict, how much was looked at, and each finding with its story.
func (r *recorded) print(w io.Writer, o *outcome.Outcome) error {
	var b strings.Builder
	printable.Fprintf(&b, "%s  %s, %s\n", strings.ToUpper(o.Verdict.String()), r.file, count(o.Ops, "operation"))
	if o.Reason != "" {
		printable.Fprintf(&b, "  because %s\n", o.Reason)
	}
	for _, x := range o.Checks {
		printable.Fprintf(&b, "  check  %-16s  %-7s  %d examined", x.Name, x.Verdict, x.Examined)
		if x.Reason != "" {
			printable.Fprintf(&b, " (%s)", x.Reason)
		}
		b.WriteString("\n")
	}
	for _, note := range r.notes {
		printable.Fprintf(&b, "  note   %s\n", note)
	}
	for _, f := range o.Findings() {
		printable.Fprintf(&b, "\n%s: %s\n  Guarantee: %q\n", reports.Finding{Record: reports.Record{Finding: f}}.Label(), f.Message, f.Quote)
		b.WriteString(reports.Finding{Record: reports.Record{Finding: f}}.Transactions(2))
		if o.History != nil {
			tell(&b, reports.Story(reports.Finding{Outcome: o, Record: reports.Record{Finding: f}}))
		} else if r.jepsen != nil {
			r.listJepsen(&b, f)
		}
	}
	if r.jepsen != nil && o.History != nil && len(o.Findings()) > 0 {
		b.WriteString("\nClient A is process 0, client B process 1, and so on.\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func tell(b *strings.Builder, story []reports.Step) {
	width := 0
	for _, s := range story {
		width = max(width, len(s.At.String()))
	}
	for i, s := range story {
		line := fmt.Sprintf("%4d. %*s  %s", i+1, width, s.At, s.Sentence())
		if mark := reports.Mark(s, story); s.Contradiction && mark != "" {
			line = fmt.Sprintf("%-78s <- %s", line, mark)
		}
		b.WriteString(line + "\n")
	}
}
