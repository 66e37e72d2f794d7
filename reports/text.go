package reports

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/internal/traffic/pcapng"
	"github.com/zoobreak/zoobreak/reports/internal/aftermath"
)

// maxNotes bounds the caveats that are printed under a test.
const maxNotes = 3

// Text writes the finding as a person wants to see it under a failed test.
func Text(w io.Writer, f Finding) error {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n", oneLine(f.heading()))
	if f.Finding.Quote != "" {
		fmt.Fprintf(&b, "  Guarantee: %q\n", oneLine(f.Finding.Quote))
	}
	if right := f.Correct(); right != "" {
		fmt.Fprintf(&b, "  Expected: %s\n", oneLine(right))
	}
	b.WriteString(indented(f.Finding.Detail, 2))
	b.WriteString(f.Transactions(2))
	writeStory(&b, f)
	for _, line := range aftermath.Lines(f.Finding, f.Outcome) {
		fmt.Fprintf(&b, "  %s\n", Printable(line))
	}
	fmt.Fprintf(&b, "  %s\n", f.Shrunk())
	fmt.Fprintf(&b, "  %s: %s.\n", oneLine(f.Origin()), f.Confirmed())
	writeCaveats(&b, f)
	fmt.Fprintf(&b, "  To reproduce:  %s\n", Printable(f.Command))
	for _, c := range f.Commands {
		fmt.Fprintf(&b, "  %-14s %s\n", c.Label+":", Printable(c.Text))
	}
	if len(f.Files) > 0 {
		fmt.Fprintf(&b, "  Whole output:  %s\n", Printable(filepath.Join(f.Dir, OutputDir)))
		if f.hasTraffic() {
			fmt.Fprintf(&b, "  For Wireshark: %s\n", Printable(filepath.Join(f.Dir, pcapng.File)))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// Heading is the first line of Text: the rule, and what violated it.
func (f Finding) Heading() string { return oneLine(f.heading()) }

func writeCaveats(b *strings.Builder, f Finding) {
	var conditions []string
	for _, c := range f.Conditions() {
		conditions = append(conditions, oneLine(c))
	}
	if len(conditions) > 0 {
		separator := "  "
		if f.hasTraffic() { // what is said of hosts and of their traffic is too long for one line
			separator = "\n  "
		}
		fmt.Fprintf(b, "  %s\n", strings.Join(conditions, separator))
	}
	for _, n := range f.Notes[:min(len(f.Notes), maxNotes)] {
		fmt.Fprintf(b, "  Note: %s\n", oneLine(n))
	}
	if more := len(f.Notes) - maxNotes; more > 0 {
		fmt.Fprintf(b, "  (%s more in the full report.)\n", count(more, "note"))
	}
}

func writeStory(b *strings.Builder, f Finding) {
	steps, leftOut := story(f)
	if len(steps) == 0 {
		b.WriteString(indented(f.Stack(), 6) + "  (No history was recorded, so there is no timeline.)\n")
		return
	}
	width := 0
	for _, s := range steps {
		width = max(width, len(s.At.String()))
	}
	for i, s := range steps {
		line := fmt.Sprintf("%4d. %*s  %s", i+1, width, s.At, oneLine(s.Sentence()))
		if m := Mark(s, steps); m != "" {
			line = fmt.Sprintf("%-78s <- %s", line, oneLine(m))
		}
		b.WriteString(line + "\n" + indented(s.Block, width+10))
	}
	if leftOut > 0 {
		fmt.Fprintf(b, "  (%s of less relevance omitted.)\n", count(leftOut, "event"))
	}
}

// indented returns the printable lines of a block, each after some spaces.
func indented(block string, spaces int) string {
	var b strings.Builder
	for line := range strings.Lines(block) {
		b.WriteString(strings.Repeat(" ", spaces) + Printable(strings.TrimSuffix(line, "\n")) + "\n")
	}
	return b.String()
}

// Mark says which fault or which contradicting event a step is. For any other step it is its Remark.
func Mark(s Step, all []Step) string {
	if s.Nth == 0 {
		return s.Remark
	}
	of := 0
	for _, t := range all {
		if t.Nth > 0 && t.Contradiction == s.Contradiction {
			of++
		}
	}
	if s.Contradiction {
		if s.Remark == causeMark {
			return fmt.Sprintf("contradiction, %d of %d, and %s", s.Nth, of, causeMark)
		}
		return fmt.Sprintf("contradiction, %d of %d", s.Nth, of)
	}
	return fmt.Sprintf("fault %d of %d", s.Nth, of)
}
