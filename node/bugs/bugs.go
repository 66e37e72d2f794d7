package bugs

import "fmt"

// Bug is one switchable bug, by what the wrong server does.
type Bug string

// Info says what a bug is.
type Info struct {
	Bug     Bug
	Jira    string // who had it; empty: nobody that we know of
	Summary string
	Breaks  string // the rule that names it; empty: no hunt has found it yet
	// Scenario is where it shows within few seeds.
	Scenario string
}

// Found reports whether a hunt has found the bug, and a plan is kept that shows it.
func (i Info) Found() bool { return i.Breaks != "" }

// String is the summary, with who had it and how to see it.
func (i Info) String() string {
	text := i.Summary + "; not found yet"
	if i.Found() {
		text = fmt.Sprintf("%s; hunt %s shows it as %s", i.Summary, i.Scenario, i.Breaks)
	}
	if i.Jira != "" {
		text = i.Jira + ": " + text
	}
	return text
}

// Set is the bugs that are on. The zero value is none.
type Set struct {
	on    map[Bug]bool
	asked map[string]bool // nil: nobody wants to know
}

// Parse returns the set of the named bugs.
func Parse(names ...string) (Set, error) {
	s := Set{on: map[Bug]bool{}}
	for _, name := range names {
		if !known(Bug(name)) {
			return Set{}, fmt.Errorf("bugs: no bug is called %q; see: zoobreak list bugs", name)
		}
		for _, b := range Bug(name).Switches() {
			s.on[b] = true
		}
	}
	return s, nil
}

func known(b Bug) bool {
	for _, i := range All() {
		if i.Bug == b {
			return true
		}
	}
	return false
}

// Has reports whether b is on.
func (s Set) Has(b Bug) bool {
	if s.asked != nil {
		s.asked[string(b)] = true
	}
	return len(s.on) > 0 && s.on[b]
}

// Noting returns the same set, which adds to asked whatever Has is asked for. With a bug that is not among them a run would be
// the same.
func (s Set) Noting(asked map[string]bool) Set {
	s.asked = asked
	return s
}
