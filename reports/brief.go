package reports

import (
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"github.com/zoobreak/zoobreak/reports/internal/aftermath"
)

// What fits on one screen.
const (
	briefSteps    = 12
	briefEvidence = 5  // of those steps, unless there is room left
	briefFaults   = 3  // likewise
	briefLines    = 12 // of another tool's text, such as a traceback or a diff
	briefNodes    = 6  // lines about the nodes that a property read
	briefBlock    = 5  // lines below a step that is not evidence
)

// Brief writes the finding on one screen: what broke, at most twelve steps, and how to reproduce it. The steps keep
// the numbers that they have in Text and in the other reports.
func Brief(w io.Writer, f Finding) error {
	var b strings.Builder
	b.WriteString(f.Heading() + "\n")
	detail, room := abridged(f.Finding.Detail, briefLines), briefSteps
	if lines := strings.SplitAfter(detail, "\n"); f.Finding.Property != nil && len(lines) > briefNodes+1 { // what changed comes first
		detail = strings.Join(lines[:briefNodes], "") + "(more in the report)"
	}
	if f.Finding.NoticedAt != nil { // the two stacks of a data race say more than any step
		detail, room = f.Finding.Detail, briefFaults
	}
	b.WriteString(indented(detail, 2) + f.Transactions(2))
	t := tell(f)
	writeSteps(&b, f, t.brief(room))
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
		if t.events[i].weight == evidence {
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

// chief returns the indexes of so many events, the most important first. Evidence and faults have their shares, so
// that neither crowds out the other, or what the programs did.
func (t timeline) chief(room int) []int {
	var proof, faults, rest []int
	for i, e := range slices.Backward(t.events) {
		switch {
		case e.Contradiction || e.Remark == causeMark:
			proof = append(proof, i)
		case e.aside:
		case e.Fault && e.Nth > 0:
			faults = append(faults, i)
		case !e.Fault && e.rank <= briefRank:
			rest = append(rest, i)
		}
	}
	if len(proof) > briefEvidence { // its beginning and its cause say more than its middle
		first, isKey := proof[len(proof)-1], map[bool]int{true: -1}
		key := func(i int) int { return isKey[i == first || t.events[i].Remark == causeMark] }
		slices.SortStableFunc(proof[1:], func(i, j int) int { return key(i) - key(j) })
	}
	byWeight := func(i, j int) int { return compareWeights(t.events[i], t.events[j]) }
	slices.SortStableFunc(faults, byWeight)
	p, f := min(len(proof), briefEvidence), min(len(faults), briefFaults)
	slices.SortStableFunc(rest, byWeight)
	major := sort.Search(len(rest), func(i int) bool { return t.events[rest[i]].weight < faultStart })
	all := slices.Concat(proof[:p], faults[:f], rest[:major], proof[p:], faults[f:], rest[major:])
	return all[:min(len(all), room)]
}

// abridged leaves out the middle of a text with too many lines: a stack has its point at the top, and a traceback at the bottom.
func abridged(text string, most int) string {
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	switch {
	case len(lines) <= most:
		return text
	case most < 2:
		return ""
	}
	gap := fmt.Sprintf("(%d more lines in the report)", len(lines)-most+1)
	return strings.Join(slices.Concat(lines[:most/2], []string{gap}, tail(lines, (most-1)/2)), "\n")
}
