package card

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/printable"
)

// Card is a tally with what a hunt has made of it.
type Card struct {
	Tally    Tally
	Accepted map[string]int // rules that may be broken, and in how many runs they were
	Links    []Link
	Runs     int // that say something
	Findings int
}

// Link is a finding that was shrunk: what is left of its plan says under which class the guarantee
// breaks already.
type Link struct {
	Rule    string
	Hardest Class
	ID      string // by which it is found
}

// Write prints the card: a row for each guarantee, a column for each class that any run was of, and the
// bound below. It fits 120 characters.
func (c *Card) Write(w io.Writer) error {
	columns := c.columns()
	if len(columns) == 0 {
		return nil
	}
	rows := c.rows(columns)
	top, bottom := line{name: "guarantee"}, line{}
	for _, c := range columns {
		top.cells, bottom.cells = append(top.cells, names[c].top), append(bottom.cells, names[c].bottom)
	}
	_, err := io.WriteString(w, table(append([]line{top, bottom}, rows...))+c.legend(columns, rows))
	return err
}

// Grid returns what Write prints, cell by cell, and the sentences of its legend.
func (c *Card) Grid() (head []string, cells [][]string, legend []string) {
	columns := c.columns()
	if len(columns) == 0 {
		return nil, nil, nil
	}
	head = []string{"guarantee"}
	for _, class := range columns {
		head = append(head, class.String())
	}
	rows := c.rows(columns)
	for _, r := range rows {
		cells = append(cells, slices.Concat([]string{r.name}, r.cells, make([]string, len(columns)-len(r.cells))))
	}
	unwrapped := strings.ReplaceAll(c.legend(columns, rows), ",\n", ", ")
	return head, cells, strings.Split(strings.TrimSpace(unwrapped), "\n")
}

// table aligns the cells. One that says where a guarantee breaks is the last of its row, and needs no room.
func table(lines []line) string {
	name, wide := 0, make([]int, len(lines[0].cells))
	for _, l := range lines {
		name = max(name, len(l.name))
		for i, cell := range l.cells {
			if l.breaks == 0 || i < len(l.cells)-1 {
				wide[i] = max(wide[i], len(cell))
			}
		}
	}
	var b strings.Builder
	for _, l := range lines {
		text := fmt.Sprintf("%-*s", name, printable.Line(l.name))
		for i, cell := range l.cells {
			text += fmt.Sprintf("  %-*s", wide[i], cell)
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

// line is a row as it is printed.
type line struct {
	name          string
	rule, checker string
	breaks        Class // 0: it holds
	cells         []string
	joined        int // how many more guarantees it is
}

// rows returns what breaks first, and that soonest first. Guarantees of one checker that read alike share a
// row: there is no more to say of seventeen than of one.
func (c *Card) rows(columns []Class) (rows []line) {
	for _, rule := range c.Tally.order() {
		r := c.row(rule, columns)
		same := func(x line) bool {
			return x.breaks == 0 && r.breaks == 0 && x.checker == r.checker && slices.Equal(x.cells, r.cells)
		}
		if i := slices.IndexFunc(rows, same); i >= 0 {
			rows[i].joined++
			rows[i].name = fmt.Sprintf("%s +%d", rows[i].rule, rows[i].joined)
			continue
		}
		rows = append(rows, r)
	}
	slices.SortStableFunc(rows, func(a, b line) int { return cmp.Compare(a.breaks-1, b.breaks-1) }) // 0 becomes the greatest
	return rows
}

func (c *Card) row(rule string, columns []Class) line {
	row := c.Tally[rule]
	breaks, id := c.breaks(rule)
	r := line{name: rule, rule: rule, checker: row.Checker, breaks: breaks}
	for _, class := range columns {
		cell := row.Classes[class]
		switch {
		case breaks != 0 && class > breaks:
			return r
		case class == breaks && c.Accepted[rule] > 0 && !slices.ContainsFunc(c.Links, func(l Link) bool { return l.Rule == rule }):
			r.cells = append(r.cells, "accepted")
		case class == breaks:
			r.cells = append(r.cells, strings.TrimRight("breaks "+id, " "))
		case cell.Runs == 0:
			r.cells = append(r.cells, "-")
		default:
			r.cells = append(r.cells, short(cell.Runs)+"/"+short(cell.Threatened))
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

func (c *Card) legend(columns []Class, rows []line) string {
	var missing []string
	for class := None; class < classes; class++ {
		if !slices.Contains(columns, class) {
			missing = append(missing, class.String())
		}
	}
	text := "n/m: held in n runs in which nothing harder happened than that, in m of them under threat; -: not exercised\n"
	if slices.ContainsFunc(rows, func(r line) bool { return r.joined > 0 }) {
		text += "+k: and k more rules of the same checker, of which the same is to be said\n"
	}
	if slices.ContainsFunc(c.Links, func(l Link) bool { return l.ID != "" }) {
		text += "breaks ID: from there on; the finding is in the directory with that ID\n"
	}
	if len(missing) > 0 {
		text += "not exercised by any run: " + strings.Join(missing, ", ") + "\n"
	}
	return text + c.Bound() + "\n"
}

// Bound says how far a clean result reaches.
func (c *Card) Bound() string {
	const reach = "would have been seen with 95 % confidence,\nfor these faults and this workload only"
	switch {
	case c.Findings > 0:
		return "what held in n runs: a bug with probability above 3/n a run " + reach
	case RuleOfThree(c.Runs) >= 1:
		return fmt.Sprintf("0 violations in %d runs: too few to bound the probability of a bug", c.Runs)
	}
	return fmt.Sprintf("0 violations in %d runs: a bug with probability above %.2g a run %s", c.Runs, RuleOfThree(c.Runs), reach)
}

// RuleOfThree is the probability above which something would have shown in so many runs, with 95 % confidence. Three runs or
// fewer rule out nothing.
func RuleOfThree(runs int) float64 { return 3 / float64(max(runs, 3)) }
