package card

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Tally counts runs by guarantee and by the hardest that happened in them.
type Tally map[string]*Row

// Row is one guarantee.
type Row struct {
	Checker string `json:"checker"`
	Classes Cells  `json:"classes"`
}

// Cells are those of all classes; in JSON those that have runs, by name.
type Cells [classes]Cell

// Cell is what runs of one class say about one guarantee.
type Cell struct {
	Runs       int `json:"runs"`                 // in which it was judged
	Threatened int `json:"threatened,omitempty"` // in which what endangers it really happened
	Broken     int `json:"broken,omitempty"`
}

// MarshalJSON leaves out what is empty.
func (c Cells) MarshalJSON() ([]byte, error) {
	all := map[Class]Cell{}
	for class, cell := range c {
		if cell != (Cell{}) {
			all[Class(class)] = cell
		}
	}
	return json.Marshal(all)
}

// UnmarshalJSON reads it.
func (c *Cells) UnmarshalJSON(b []byte) error {
	var all map[Class]Cell
	err := json.Unmarshal(b, &all)
	for class, cell := range all { //tidy:order-free each has its own place
		c[class] = cell
	}
	return err
}

// Run is what a tally takes in of a run that was judged.
type Run struct {
	Hardest  Class
	Examined map[string]int // by check
	Threats  map[string]int
	Broken   []Breach
	// Endangered are the checks of others that have counted a threat.
	Endangered []string
	// Namesakes are the custom checks that have the name of a built-in one.
	Namesakes []string
}

// Breach is a guarantee that is broken.
type Breach struct{ Rule, Checker string }

// Add counts a run.
func (t Tally) Add(x Run) {
	for _, c := range claims {
		if x.Examined[c.checker] > 0 && !slices.Contains(x.Namesakes, c.checker) {
			t.count(c.rule, c.checker, x, x.Threats[c.threat] > 0 || c.threat == sessionLost && x.Threats[checkers.LeaseExpired] > 0)
		}
	}
	for check, n := range x.Examined { //tidy:order-free each has a row of its own; these are of who brings checkers along
		if n > 0 && (!judges[check] || slices.Contains(x.Namesakes, check)) {
			t.count(check, check, x, slices.Contains(x.Endangered, check))
		}
	}
	broken := map[string]bool{} // in several ways it is broken once
	for _, b := range x.Broken {
		if !broken[b.Rule] {
			broken[b.Rule] = true
			t.broken(b, x.Hardest)
		}
	}
}

func (t Tally) count(rule, checker string, x Run, threatened bool) {
	c := t.cell(rule, checker, x.Hardest)
	c.Runs++
	if threatened {
		c.Threatened++
	}
}

func (t Tally) broken(b Breach, hardest Class) {
	c := t.cell(b.Rule, b.Checker, hardest)
	c.Broken++
	c.Runs = max(c.Runs, c.Broken) // an assertion that fails is no check that was asked
}

func (t Tally) cell(rule, checker string, class Class) *Cell {
	row := t[rule]
	if row == nil {
		row = &Row{Checker: checker}
		t[rule] = row
	}
	return &row.Classes[class]
}

// ByRule returns the tally as it is shown. The rules of somebody else's check are known only once they break: until
// then it has a row under its own name, and from then on its runs are theirs, or it would be said to hold.
func (t Tally) ByRule() Tally {
	shown := maps.Clone(t)
	for rule, row := range t { //tidy:order-free each has a row of its own
		whole := t[row.Checker]
		if whole == nil || whole == row || Claims(row.Checker) {
			continue
		}
		own := *row
		for class, c := range whole.Classes {
			own.Classes[class].Runs, own.Classes[class].Threatened = max(c.Runs, row.Classes[class].Runs), c.Threatened
		}
		shown[rule] = &own
		if !slices.ContainsFunc(whole.Classes[:], func(c Cell) bool { return c.Broken > 0 }) { // a rule may have the name of its check
			delete(shown, row.Checker)
		}
	}
	return shown
}

// order returns the guarantees as they are listed: known ones as their checkers have them, and
// others by name.
func (t Tally) order() (rules []string) {
	for rule := range t { //tidy:order-free sorted below
		rules = append(rules, rule)
	}
	place := func(rule string) int {
		if i := slices.IndexFunc(claims, func(c claim) bool { return c.rule == rule }); i >= 0 {
			return i
		}
		return len(claims)
	}
	sorting.Func(rules, func(a, b string) int { return cmp.Or(place(a)-place(b), cmp.Compare(a, b)) })
	return rules
}
