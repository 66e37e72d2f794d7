package reports

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/histories/frames"
	"github.com/zoobreak/zoobreak/reports/internal/aftermath"
)

// What fits on one screen.
const (
	briefLines = 12 // of another tool's text, such as a traceback or a diff
	briefNodes = 6  // lines about the nodes that a property read
	briefBlock = 5  // lines below a step that is not evidence
)

// Brief writes the finding on one screen: what broke, at most twelve steps, and how to reproduce it. The steps keep
// the numbers that they have in Text and in the other reports.
func Brief(w io.Writer, f Finding) error {
	var b strings.Builder
	t := tell(f)
	b.WriteString(f.Heading() + "\n" + indented(t.lead(f), 2))
	detail, room := abridged(f.Finding.Detail, briefLines), briefSteps
	if lines := strings.SplitAfter(detail, "\n"); f.Finding.Property != nil && len(lines) > briefNodes+1 { // what changed comes first
		detail = strings.Join(lines[:briefNodes], "") + "(more in the report)"
	}
	if f.Finding.NoticedAt != nil { // the two stacks of a data race say more than any step
		detail, room = f.Finding.Detail, briefFaults
	}
	b.WriteString(indented(detail, 2) + f.Transactions(2))
	writeSteps(&b, f, t.brief(room))
	b.WriteString(indented(t.libraryCalls(f, briefLibraryCalls)+t.faultsLeftOut(f), 2))
	for _, line := range aftermath.Lines(f.Finding, f.Outcome) {
		fmt.Fprintf(&b, "  %s\n", Printable(line))
	}
	writeNotes(&b, f)
	fmt.Fprintf(&b, "  %s: %s. %s\n", oneLine(f.Origin()), f.Confirmed(), f.Shrunk())
	writeCommands(&b, f)
	_, err := io.WriteString(w, b.String())
	return err
}

// brief returns the rows of the steps that matter most.
func (t timeline) brief(room int) (rows []row) {
	all, chosen := t.rows(), t.chief(room)
	lines := briefLines + briefBlock
	for _, i := range chosen {
		most := briefBlock
		if t.events[i].rank <= stuck {
			most = briefLines
		}
		if all[i].Block = abridged(all[i].Block, min(most, lines)); all[i].Block != "" {
			lines -= strings.Count(all[i].Block, "\n") + 1
		}
	}
	for _, i := range slices.Sorted(slices.Values(chosen)) {
		if end := t.events[i].endsAt; end > 0 {
			all[i].Text += ", until " + end.String()
		}
		rows = append(rows, all[i])
	}
	return rows
}

// chief returns the indexes of the events for one screen, by rank. The beginning of a fault stands for its end there.
func (t timeline) chief(room int) (chosen []int) {
	for i, e := range t.events {
		if isEnd := e.Fault && e.Nth == 0 && !e.Contradiction; e.rank < aside && !isEnd {
			chosen = append(chosen, i)
		}
	}
	slices.SortFunc(chosen, func(i, j int) int { return t.events[i].standing - t.events[j].standing })
	return chosen[:min(len(chosen), room)]
}

// abridged leaves out the middle of a text with too many lines: a stack has its point at the top, and a traceback at the bottom.
// A text that ends with a Java stack loses its end instead, because the outermost frames say least.
func abridged(text string, most int) string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	switch {
	case len(lines) <= most:
		return text
	case most < 2:
		return ""
	}
	gap := fmt.Sprintf("(%d more lines in the report)", len(lines)-most+1)
	last := tail(lines, (most-1)/2)
	if len(last) > 0 && isJavaFrame(last[0]) && !slices.ContainsFunc(last, isUnindented) {
		last = nil
	}
	return strings.Join(slices.Concat(lines[:most-1-len(last)], []string{gap}, last), "\n")
}

func isJavaFrame(line string) bool {
	f, _ := frames.Parse(line)
	return f.Format == frames.JavaTrace
}

// isUnindented holds for the line that begins another exception or thread.
func isUnindented(line string) bool { return line == strings.TrimLeft(line, " \t") }
