package card

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Card is a tally with what a hunt has made of it.
type Card struct {
	Covers string // the failures that the runs could show, if those are few: "a crash or hang"

	Tally    Tally
	Accepted map[string]int // rules that may be broken, and in how many runs they were
	Links    []Link
	Runs     int // that say something
	Findings int

	Seeds bool // Runs counts seeds, of which some had several runs
}

// Link is a finding that was shrunk: what is left of its plan says under which class the guarantee
// breaks already.
type Link struct {
	Rule    string
	Hardest Class
	ID      string // by which it is found
}

// Write prints the results matrix: a row for each rule that was exercised, a column for each class of fault
// that a run had, and the bound below. It fits 120 characters.
func (c *Card) Write(w io.Writer) error {
	columns := c.columns()
	if len(columns) == 0 {
		return nil
	}
	lines := [][]string{{"hardest fault in a run:"}, {"failure looked for"}}
	for _, class := range columns {
		lines[0], lines[1] = append(lines[0], names[class].top), append(lines[1], names[class].bottom)
	}
	for _, r := range c.rows(columns) {
		line := []string{printable.Line(r.name())}
		for _, cell := range r.cells {
			line = append(line, cell.brief())
		}
		lines = append(lines, line)
	}
	_, err := io.WriteString(w, table(lines)+strings.Join(c.notes(columns), "\n")+"\n")
	return err
}

// Grid returns the matrix for a report, cell by cell, and the notes below it.
func (c *Card) Grid() (head []string, cells [][]string, legend []string) {
	columns := c.columns()
	if len(columns) == 0 {
		return nil, nil, nil
	}
	head = []string{"failure looked for"}
	for _, class := range columns {
		head = append(head, strings.TrimSpace(names[class].top+" "+names[class].bottom))
	}
	for _, r := range c.rows(columns) {
		row := make([]string, 1+len(columns))
		row[0] = r.name()
		for i, cell := range r.cells {
			row[1+i] = cell.String()
		}
		cells = append(cells, row)
	}
	for _, note := range c.notes(columns) {
		legend = append(legend, strings.ReplaceAll(note, "\n", " "))
	}
	return head, cells, legend
}

const terminalWidth = 120

// table aligns the cells. A name that leaves no room for them gets a line of its own.
func table(lines [][]string) string {
	widths := make([]int, len(lines[0]))
	for _, l := range lines {
		for i, cell := range l {
			widths[i] = max(widths[i], utf8.RuneCountInString(cell))
		}
	}
	room := terminalWidth
	for _, width := range widths[1:] {
		room -= 2 + width
	}
	widths[0] = max(0, min(widths[0], room))
	var b strings.Builder
	for _, l := range lines {
		name := l[0]
		if utf8.RuneCountInString(name) > widths[0] {
			fmt.Fprintln(&b, name)
			name = ""
		}
		text := fmt.Sprintf("%-*s", widths[0], name)
		for i, cell := range l[1:] {
			text += fmt.Sprintf("  %-*s", widths[1+i], cell)
		}
		fmt.Fprintln(&b, strings.TrimRight(text, " "))
	}
	return b.String()
}

// columns are the classes that runs were of, and those that findings were shrunk to.
func (c *Card) columns() (all []Class) {
	for class := None; class < classes; class++ {
		if slices.ContainsFunc(c.Links, func(l Link) bool { return l.Hardest == class }) || c.Tally.has(class) {
			all = append(all, class)
		}
	}
	return all
}

func (t Tally) has(class Class) bool {
	for _, row := range t { //tidy:order-free any one of them is enough
		if row.Classes[class].Runs > 0 {
			return true
		}
	}
	return false
}

// line is a row of the matrix.
type line struct {
	rule, checker string
	breaks        Class // 0: the rule held
	cells         []result
	joined        int // further rules with the same results
}

func (l line) name() string {
	switch l.joined {
	case 0:
		return correct.Name(l.rule)
	case 1:
		return correct.Name(l.rule) + " and 1 related rule"
	}
	return fmt.Sprintf("%s and %d related rules", correct.Name(l.rule), l.joined)
}

// result is what the runs of one class say about a rule.
type result struct {
	runs               int
	violated, accepted bool
	finding            string // its id, if it was saved
}

func (r result) String() string {
	switch {
	case r.accepted:
		return "found, and accepted"
	case r.violated && r.finding != "":
		return "FOUND (finding " + r.finding + ")"
	case r.violated:
		return "FOUND"
	case r.runs == 0:
		return "not checked"
	case r.runs == 1:
		return "1 run clean"
	}
	return short(r.runs) + " runs clean"
}

// brief is String for a terminal.
func (r result) brief() string {
	switch {
	case r.accepted:
		return "accepted"
	case r.violated:
		return strings.TrimSpace("FOUND " + r.finding)
	case r.runs == 0:
		return "unchecked"
	}
	return short(r.runs) + " clean"
}

// rows lists violated rules first, by the mildest fault that violates them. Rules of one checker that held in the
// same runs share a row.
func (c *Card) rows(columns []Class) (rows []line) {
	for _, rule := range c.Tally.order() {
		if c.untested(rule) {
			continue
		}
		r := c.row(rule, columns)
		same := func(x line) bool {
			return x.breaks == 0 && r.breaks == 0 && x.checker == r.checker && slices.Equal(x.cells, r.cells)
		}
		if i := slices.IndexFunc(rows, same); i >= 0 {
			rows[i].joined++
			continue
		}
		rows = append(rows, r)
	}
	sorting.Stable(rows, func(a, b line) int { return cmp.Compare(a.breaks-1, b.breaks-1) }) // 0 becomes the greatest
	return rows
}

// untested reports whether no run reached the precondition of a rule, so that its clean runs say nothing.
func (c *Card) untested(rule string) bool {
	return Threat(rule) != "" && !slices.ContainsFunc(c.Tally[rule].Classes[:], func(cell Cell) bool { return cell.Threatened > 0 || cell.Broken > 0 })
}

// row ends at the class under which the rule is violated: harder classes add nothing.
func (c *Card) row(rule string, columns []Class) line {
	row := c.Tally[rule]
	breaks, id := c.breaks(rule)
	accepted := c.Accepted[rule] > 0 && !slices.ContainsFunc(c.Links, func(l Link) bool { return l.Rule == rule })
	r := line{rule: rule, checker: row.Checker, breaks: breaks}
	for _, class := range columns {
		switch {
		case breaks == 0 || class < breaks:
			r.cells = append(r.cells, result{runs: row.Classes[class].Runs})
		case class == breaks:
			r.cells = append(r.cells, result{violated: true, accepted: accepted, finding: id})
		}
	}
	return r
}

// breaks returns the easiest class under which a guarantee was seen to break, and which finding shows it; 0
// if it holds.
func (c *Card) breaks(rule string) (breaks Class, id string) {
	for class := classes - 1; class > Unclassified; class-- {
		if c.Tally[rule].Classes[class].Broken > 0 {
			breaks = class
		}
	}
	for _, l := range c.Links {
		if l.Rule == rule && (id == "" || l.Hardest < breaks) {
			breaks, id = min(l.Hardest, breaks), l.ID
		}
	}
	return breaks, id
}

// short is a number in at most four characters.
func short(n int) string {
	switch {
	case n >= 10_000_000:
		return fmt.Sprintf("%dM", n/1_000_000)
	case n >= 10_000:
		return fmt.Sprintf("%dk", n/1000)
	}
	return fmt.Sprint(n)
}

// notes say what the matrix does not cover.
func (c *Card) notes(columns []Class) (notes []string) {
	var missing []string
	for class := LostReplies; class < Beyond; class++ {
		if !slices.Contains(columns, class) && (class != SessionExpiry || c.hasSessions()) {
			missing = append(missing, strings.TrimSpace(names[class].top+" "+names[class].bottom))
		}
	}
	if len(missing) > 0 {
		notes = append(notes, "faults not shown, because they were never the hardest in a run: "+strings.Join(missing, ", "))
	}
	if n := len(slices.DeleteFunc(c.Tally.order(), func(rule string) bool { return !c.untested(rule) })); n > 0 {
		notes = append(notes, fmt.Sprintf("rules not shown, because no run reached their precondition: %d", n))
	}
	return append(notes, c.Bound())
}

// hasSessions reports whether the runs had ZooKeeper servers, whose rules about sessions were then checked.
func (c *Card) hasSessions() bool { return c.Tally["session-once"] != nil }

// Bound says how far a clean result reaches.
func (c *Card) Bound() string {
	reach := "would have been seen with 95 % confidence,\nfor these faults and this workload only"
	if c.Covers != "" {
		reach += ", and only if it shows as " + c.Covers
	}
	unit := "run"
	if c.Seeds {
		unit = "seed"
	}
	switch {
	case c.Findings > 0:
		return fmt.Sprintf("where n %ss are clean, a bug with a probability above 3/n per %s %s", unit, unit, reach)
	case c.Runs == 1:
		return fmt.Sprintf("0 violations in 1 %s: too few to bound the probability of a bug", unit)
	case RuleOfThree(c.Runs) >= 1:
		return fmt.Sprintf("0 violations in %d %ss: too few to bound the probability of a bug", c.Runs, unit)
	}
	return fmt.Sprintf("0 violations in %d %ss: a bug with a probability above %.2g per %s %s", c.Runs, unit, RuleOfThree(c.Runs), unit, reach)
}

// RuleOfThree is the probability above which something would have shown in so many runs, with 95 % confidence. Three runs or
// fewer rule out nothing.
func RuleOfThree(runs int) float64 { return 3 / float64(max(runs, 3)) }
