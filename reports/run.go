package reports

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Run writes one run in a few lines: the verdict, what identifies and measures it, each
// check, each fault. An error of w is dropped: this is for a terminal.
func Run(w io.Writer, o *outcome.Outcome) {
	var b strings.Builder
	fmt.Fprintf(&b, "%s  %s, seed %s\n", strings.ToUpper(o.Verdict.String()), oneLine(o.Scenario), commaSeparated(oneLine(o.Seed), tier(o)))
	if o.Reason != "" {
		fmt.Fprintf(&b, "  because %s\n", oneLine(o.Reason))
	}
	if o.Recipes != nil && o.Verdict == outcome.Pass {
		fmt.Fprintf(&b, "  %s\n", declared.Seen(o.Recipes))
	}
	for _, x := range o.Warnings {
		fmt.Fprintf(&b, "  warning: %s\n", strings.Join(Warning{Warning: x}.Lines(), "\n  "))
	}
	fmt.Fprintf(&b, "  digest %s, %s, %s, %s of virtual time\n", oneLine(o.Digest),
		printable.Count(int(o.Events), "event"), printable.Count(o.Ops, "operation"), clock.Instant(o.VirtualNS))
	if o.Start.ReadyNS > 0 {
		fmt.Fprintf(&b, "  the system was ready at %s; the plan's times count from then\n", clock.Instant(o.Start.ReadyNS))
	}
	if o.Start.Note != "" {
		fmt.Fprintf(&b, "  note: %s\n", oneLine(o.Start.Note))
	}
	if o.Beyond {
		b.WriteString("  the faults are outside the fault model: only safety is checked\n")
	}
	runChecks(&b, o.Checks, len(o.Endings) > 0)
	for _, u := range o.Unchecked {
		fmt.Fprintf(&b, "  not checked: %s, because %s\n", oneLine(u.Name), oneLine(u.Reason))
	}
	runFaults(&b, o.Faults)
	if unmatched := UnmatchedSelectors(o); unmatched != "" {
		fmt.Fprintf(&b, "  note: %s\n", unmatched)
	}
	for _, line := range ScopeOfRun(o).Lines() {
		b.WriteString(line + "\n")
	}
	_, _ = io.WriteString(w, b.String())
}

// runChecks lists the checks. Explain adds what each is about, for users who have not chosen them.
func runChecks(b *strings.Builder, checks []outcome.Check, explain bool) {
	width := 0
	for _, c := range checks {
		width = max(width, utf8.RuneCountInString(oneLine(c.Name)))
	}
	for _, c := range checks {
		fmt.Fprintf(b, "  check  %-*s  %-7s  %d examined", width, oneLine(c.Name), c.Verdict, c.Examined)
		if c.Reason != "" {
			fmt.Fprintf(b, " (%s)", oneLine(c.Reason))
		}
		if purpose := correct.Purpose(c); explain && purpose != "" {
			b.WriteString(": " + purpose)
		}
		b.WriteString("\n")
		for _, e := range c.Excused {
			fmt.Fprintf(b, "         excused as %s: %s\n", oneLine(e.Name), oneLine(e.Message))
		}
		for _, f := range c.Findings {
			fmt.Fprintf(b, "         %s\n", oneLine(Finding{Record: Record{Finding: f}}.heading()))
			if f.Follows.Rule != "" {
				fmt.Fprintf(b, "           It follows from: %s\n", oneLine(f.Follows.Signature))
			}
		}
	}
}

func runFaults(b *strings.Builder, faults []outcome.FaultCount) {
	width := 0
	for _, f := range faults {
		width = max(width, utf8.RuneCountInString(oneLine(f.Clause)))
	}
	for _, f := range faults {
		fmt.Fprintf(b, "  fault  %-*s  planned %d, fired %d, events affected %d", width, oneLine(f.Clause), f.Armed, f.Fired, f.Mattered)
		if f.Refused > 0 {
			fmt.Fprintf(b, ", refused %d", f.Refused)
		}
		b.WriteString("\n")
	}
}
