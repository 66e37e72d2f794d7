package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func checkCommand() *cobra.Command {
	var models []string
	var out string
	c := &cobra.Command{
		Use: "check FILE", Short: "Judge a recorded history of any system", Args: cobra.ExactArgs(1),
		Long: "Check judges a history that is in a file: JSON lines as this project writes them, a history.edn of Jepsen's, or\nthat of a finding, by its directory. What is recorded of registers and locks is judged by itself; a --model is one of\nlist checkers, or a scenario, whose judges are then asked.",
		RunE: func(c *cobra.Command, args []string) error {
			r, err := openRecorded(args[0])
			if err != nil {
				return err
			}
			if out != "" {
				if err := r.convert(c, out); err != nil {
					return err
				}
			}
			if r.saved != nil {
				return r.checkSaved(c, models)
			}
			judges, err := r.judges(models)
			if err != nil {
				return err
			}
			return r.check(c, judges)
		},
	}
	c.Flags().StringArrayVar(&models, "model", nil, "ask this `judge`, and no other but those named as well")
	c.Flags().StringVar(&out, "out", "", "also write the history to this `file`: .edn for Jepsen's notation, or else JSON lines")
	return c
}

// judges are the checkers that are named, or else those that hold for everybody.
func (r *recorded) judges(models []string) (all []checkers.Checker, err error) {
	if len(models) == 0 {
		return forEverybody(r.log), nil
	}
	for _, name := range models {
		if i := slices.IndexFunc(rulebook.Checkers(), func(c checkers.Checker) bool { return c.Name() == name }); i >= 0 {
			all = append(all, rulebook.Checkers()[i])
			continue
		}
		s, err := find(name)
		if err != nil {
			return nil, usage("--model %q is neither a checker nor a scenario; see: zoobreak list checkers", name)
		}
		all = append(all, s.Checkers...)
	}
	return all, nil
}

// check prints what the judges say who had something to look at.
func (r *recorded) check(c *cobra.Command, judges []checkers.Checker) error {
	o := &outcome.Outcome{Checks: []outcome.Check{}, Ops: len(r.log.Ops), History: r.log}
	for _, j := range judges {
		if x := j.Check(r.log); x.Verdict != outcome.Vacuous {
			o.Checks = append(o.Checks, x)
		}
	}
	o.Settle(0)
	if o.Verdict == outcome.Vacuous {
		o.Reason = "nothing in it is what " + asked(judges) + " could judge"
	}
	return r.report(c, o)
}

// report prints the outcome and returns the error that sets the exit code.
func (r *recorded) report(c *cobra.Command, o *outcome.Outcome) error {
	if asJSON(c) {
		if err := printJSON(c, checkLine{"check", r.file, o.Verdict, o.Reason, o.Ops, o.Checks}); err != nil {
			return internal(err)
		}
		return verdictError(o.Verdict)
	}
	if err := r.print(c.OutOrStdout(), o); err != nil {
		return internal(err)
	}
	return verdictError(o.Verdict)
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
}

// print tells the verdict, how much was looked at, and each finding with its story.
func (r *recorded) print(w io.Writer, o *outcome.Outcome) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s  %s, %s\n", strings.ToUpper(o.Verdict.String()), r.file, count(o.Ops, "operation"))
	if o.Reason != "" {
		fmt.Fprintf(&b, "  because %s\n", o.Reason)
	}
	for _, x := range o.Checks {
		fmt.Fprintf(&b, "  check  %-16s  %-7s  %d examined", x.Name, x.Verdict, x.Examined)
		if x.Reason != "" {
			fmt.Fprintf(&b, " (%s)", x.Reason)
		}
		b.WriteString("\n")
	}
	for _, f := range o.Findings() {
		fmt.Fprintf(&b, "\n%s [%s]: %s\n  Broken: %q\n", f.Rule, f.Class, f.Message, f.Quote)
		tell(&b, reports.Story(reports.Finding{Outcome: o, Finding: f}))
	}
	if r.jepsen && len(o.Findings()) > 0 {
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
		if s.Contradiction {
			line = fmt.Sprintf("%-78s <- contradiction", line)
		}
		b.WriteString(line + "\n")
	}
}
