package reports

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// What fits on one screen.
const (
	briefLines  = 12  // of another tool's text, such as a traceback or a diff
	briefNodes  = 4   // lines about the nodes that a property read
	briefBlock  = 5   // lines below a step that is not evidence
	briefLogged = 3   // the same for a logged stack
	briefWords  = 150 // beyond these, only the steps that the story needs are added
	briefCalls  = 3   // of the stack to look at first
	leastSteps  = 5
)

// Screen is what a reader sees first, in the terminal, on the page and in report.md. The plot numbers the same steps.
type Screen struct {
	Heading string   // what broke
	Needs   []string // sentences
	Lead    string   // the lines to look at, if the history blames some
	Detail  string   // such as a traceback
	Steps   []Row    // with the numbers that they have in the whole timeline
	Library string   // which calls of a library have sent their requests
}

// Screen returns the first screen of the finding.
func (f Finding) Screen() Screen { return tell(f).screen(f) }

func (t timeline) screen(f Finding) Screen {
	s := Screen{Heading: f.Heading(), Needs: f.needs(), Lead: t.briefLead(f), Detail: abridged(f.Finding.Detail, briefLines)}
	room := t.room()
	if lines := strings.SplitAfter(s.Detail, "\n"); f.Finding.Property != nil && len(lines) > briefNodes+1 { // what changed comes first
		s.Detail = strings.Join(lines[:briefNodes], "") + "  ..."
	}
	if f.Finding.NoticedAt != nil { // the two stacks of a data race say more than any step
		s.Detail, room = f.Finding.Detail, briefFaults+room-briefSteps
	}
	if cycle := f.Transactions(0); cycle != "" {
		s.Detail = indented(s.Detail, 0) + cycle
	}
	s.Steps = t.brief(f, room, briefWords-len(strings.Fields(s.Heading+" "+s.Lead+" "+s.Detail)))
	s.Library = t.libraryCalls(f, s.Steps, briefLibraryCalls, t.briefLeadsWay(f))
	return s
}

// Brief writes the first screen for a terminal, and how to reproduce the finding.
func Brief(w io.Writer, f Finding) error {
	var b strings.Builder
	s := f.Screen()
	b.WriteString(s.Heading + "\n" + indented(strings.Join(s.Needs, "\n"), 2) + indented(s.Lead, 2) + indented(s.Detail, 2))
	writeSteps(&b, f, s.Steps)
	b.WriteString(indented(s.Library, 2))

	var end strings.Builder // has signatures and commands, which must stay as they are
	for _, line := range Aftermath(f.Finding, f.Outcome) {
		fmt.Fprintf(&end, "  %s\n", Printable(line))
	}
	writeNotes(&end, f)
	fmt.Fprintf(&end, "  Seed %s: %s.\n", oneLine(f.Outcome.Seed), f.Confirmed())
	writeCommands(&end, f)
	_, err := io.WriteString(w, abbreviated(b.String())+end.String())
	return err
}

// Preview returns the lead and the steps of the first screen, for a finding whose hunt goes on. Each line is printable.
func Preview(f Finding) []string {
	var b strings.Builder
	s := f.Screen()
	b.WriteString(indented(s.Lead, 2))
	writeSteps(&b, f, s.Steps)
	return strings.Split(strings.TrimSuffix(abbreviated(b.String()), "\n"), "\n")
}

// room is how many steps one screen has. The faults beyond their share take no room from other steps.
func (t timeline) room() int {
	faults := 0
	for _, e := range t.events {
		if e.rank == chiefFault {
			faults++
		}
	}
	return briefSteps + max(0, faults-briefFaults)
}

// brief returns the rows of the steps that matter most: the evidence and the chief faults, and others while words are left.
// Where no step points into the user's code, or a disk has lost data, the steps are all that a reader has, so they fill the room.
func (t timeline) brief(f Finding, room, words int) (rows []Row) {
	all, lines, blocks := t.rows(), briefLines+briefBlock, []string{f.Finding.Detail}
	fillsRoom := !f.hasSites() || slices.ContainsFunc(t.events, func(e event) bool { return e.diskLoss })
	for _, i := range t.chief(room) {
		e, most := t.events[i], briefBlock
		if e.rank <= course {
			most = briefLines
		} else if e.entry != nil {
			most = briefLogged
		}
		r, whole := e.briefRow(all[i], f.Outcome.History.Annotations), all[i].Block
		r.Block = abridged(whole, min(most, lines))
		if e.entry != nil && slices.Contains(blocks, whole) {
			r.Block = "" // a stack that is logged twice
		}
		left := words - len(strings.Fields(r.line(0)+" "+r.Block))
		switch {
		case fillsRoom:
		case e.overdue && len(all) > leastSteps: // the heading says the same
			continue
		case left < 0 && len(rows) >= leastSteps && !e.isNeeded():
			words = 0
			continue
		}
		if rows, words, blocks = append(rows, r), left, append(blocks, whole); r.Block != "" {
			lines -= strings.Count(r.Block, "\n") + 1
		}
	}
	sorting.Func(rows, func(a, b Row) int { return a.Number - b.Number })
	return rows
}

// isNeeded reports whether a story makes no sense without the event. An expiry is often all that a fault has done.
func (e event) isNeeded() bool { return e.rank <= course || e.expiry && e.rank <= direct }

// briefRow lets the beginning of a fault stand for its end, and shortens the call site.
func (e event) briefRow(r Row, a *recorded.Annotations) Row {
	if e.endsAt > 0 {
		r.Text += ", until " + e.endsAt.String()
	}
	r.Site = briefSiteText(a, e.Stack)
	if e.op != nil {
		r.Site += libraryText(a, e.op)
	}
	return r
}

// chief returns the indexes of the events for one screen, by rank. The beginning of a fault stands for its end there.
func (t timeline) chief(room int) (chosen []int) {
	for i, e := range t.events {
		if isEnd := e.Fault && e.Nth == 0 && !e.Contradiction; e.rank < aside && !isEnd {
			chosen = append(chosen, i)
		}
	}
	sorting.Func(chosen, func(i, j int) int { return t.events[i].standing - t.events[j].standing })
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
