package reports

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

// maxNotes bounds the caveats that are printed under a test.
const maxNotes = 3

// Text writes the finding with its whole timeline and its caveats. Brief is the short form.
func Text(w io.Writer, f Finding) error {
	var b strings.Builder
	t := tell(f)
	b.WriteString(f.Heading() + "\n" + indented(strings.Join(f.needs(), "\n"), 2) + indented(t.lead(f), 2))
	if f.Finding.Quote != "" {
		fmt.Fprintf(&b, "  Guarantee: %q\n", oneLine(f.Finding.Quote))
	}
	if right := f.Correct(); right != "" {
		fmt.Fprintf(&b, "  Expected: %s\n", oneLine(right))
	}
	b.WriteString(indented(f.Finding.Detail, 2))
	b.WriteString(f.Transactions(2))
	if writeSteps(&b, f, t.rows()); t.leftOut > 0 {
		fmt.Fprintf(&b, "  (%s of less relevance omitted.)\n", printable.Count(t.leftOut, "event"))
	}
	b.WriteString(indented(t.libraryCalls(f, t.rows(), maxLibraryCalls), 2))
	for _, line := range Aftermath(f.Finding, f.Outcome) {
		fmt.Fprintf(&b, "  %s\n", Printable(line))
	}
	fmt.Fprintf(&b, "  %s\n", f.Shrunk())
	fmt.Fprintf(&b, "  %s: %s.\n", oneLine(f.Origin()), f.Confirmed())
	writeConditions(&b, f)
	writeNotes(&b, f)
	writeCommands(&b, f)
	if len(f.Files) > 0 && f.hasTraffic() {
		fmt.Fprintf(&b, "  For Wireshark: %s\n", Printable(filepath.Join(f.Dir, pcapng.File)))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// Heading is the first line of Text: the rule, and what violated it.
func (f Finding) Heading() string { return oneLine(f.heading()) }

func writeConditions(b *strings.Builder, f Finding) {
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
}

func writeNotes(b *strings.Builder, f Finding) {
	for _, n := range f.Notes[:min(len(f.Notes), maxNotes)] {
		fmt.Fprintf(b, "  Note: %s\n", oneLine(n))
	}
	if more := len(f.Notes) - maxNotes; more > 0 {
		fmt.Fprintf(b, "  (%s more in the full report.)\n", printable.Count(more, "note"))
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

func writeCommands(b *strings.Builder, f Finding) {
	fmt.Fprintf(b, "  To reproduce:  %s\n", Printable(f.Command))
	for _, c := range f.MoreCommands {
		fmt.Fprintf(b, "  %-14s %s\n", c.Label+":", Printable(c.Text))
	}
	if len(f.Files) > 0 {
		fmt.Fprintf(b, "  Whole output:  %s\n", Printable(filepath.Join(f.Dir, OutputDir)))
	}
}

// Row is a step with its number and its mark in the whole timeline.
type Row struct {
	Step
	Number int
	Mark   string
}

func (t timeline) rows() (rows []Row) {
	steps := t.steps()
	for i, s := range steps {
		rows = append(rows, Row{s, i + 1, Mark(s, steps)})
	}
	return rows
}

func writeSteps(b *strings.Builder, f Finding, rows []Row) {
	if len(rows) == 0 {
		b.WriteString(indented(f.Stack(), 6) + "  (No history was recorded, so there is no timeline.)\n")
		return
	}
	width := 0
	for _, r := range rows {
		width = max(width, len(r.At.String()))
	}
	for _, r := range rows {
		b.WriteString(r.line(width) + "\n" + indented(r.Block, width+10))
	}
}

// line takes the width of the column of times.
func (r Row) line(width int) string {
	line := fmt.Sprintf("%4d. %*s  %s", r.Number, width, r.At, oneLine(r.Sentence()))
	if r.Site != "" {
		line = fmt.Sprintf("%-77s  %s ", line, oneLine(r.Site))
	}
	if r.Mark != "" {
		line = fmt.Sprintf("%-78s <- %s", line, oneLine(r.Mark))
	}
	return strings.TrimSuffix(line, " ")
}

// Mark says that a step breaks the rule, if it is the last of the contradicting steps. For any other step it is its Remark.
func Mark(s Step, all []Step) string {
	isLater := func(t Step) bool { return t.Contradiction && t.Nth > s.Nth }
	if s.Contradiction && s.Nth > 0 && !slices.ContainsFunc(all, isLater) {
		return "breaks the rule here"
	}
	return s.Remark
}
