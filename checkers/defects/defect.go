package defects

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Defect is a row of Table.
type Defect struct {
	Name string // users accept it, so it cannot change
	Library
	Effect string // what happens in production, in sentences
	Remedy
	// NoRemedy says, in a clause, why the Remedy is empty.
	NoRemedy string
	// Note is the kind of its note, if it only delays a client or leaves a goroutine. Any other defect is a finding.
	Note history.WarningKind

	// recognize returns the request that went wrong, if the defect explains a symptom. It is nil for a defect that is excused.
	recognize func(*symptom) *history.Op
	// recipe has the ends of the names of files, one of which must have sent that request. It is empty if the history alone shows
	// that the library sent it.
	recipe []string
	// blocks says that the call of the recipe never returns.
	blocks bool
}

// Remedy is a workaround that has passed thorough hunts.
type Remedy struct {
	Workaround string // in the imperative
	Example    string // the file with its code
}

// Library is a client library.
type Library struct {
	Title    string
	Releases string // that were tried
}

// Find returns the defect with a name.
func Find(name string) (Defect, bool) {
	if i := slices.IndexFunc(Table, func(d Defect) bool { return d.Name == name }); i >= 0 {
		return Table[i], true
	}
	return Defect{}, false
}

// Blame says whose fault a finding is.
func (d Defect) Blame() string {
	return fmt.Sprintf("This is %s, a known defect of %s %s.", d.Name, d.Title, d.Releases)
}

// Advice says what a user of the library can do.
func (d Defect) Advice() string {
	if d.Workaround == "" {
		return "There is no workaround, because " + d.NoRemedy + "."
	}
	return fmt.Sprintf("Workaround: %s (see zoobreak's %s).", d.Workaround, d.Example)
}

// Describe returns all that a report says about the defect with a name, or "" if there is none.
func Describe(name string) string {
	d, known := Find(name)
	if !known {
		return ""
	}
	return d.Blame() + " " + d.Effect + " " + d.Advice()
}

// Warning returns that for an excused violation of a rule.
func (d Defect) Warning(rule, violation string) history.Warning {
	remedy := fmt.Sprintf("there is no workaround, because %s; to tolerate only this defect, accept %q", d.NoRemedy, d.Name)
	if d.Workaround != "" {
		remedy = fmt.Sprintf("%s (see zoobreak's %s), or accept %q", d.Workaround, d.Example, d.Name)
	}
	message := fmt.Sprintf("%s, a known defect of %s: %s", d.Name, d.Title, violation)
	return history.Warning{Kind: cmp.Or(d.Note, warnings.LibraryDefect), Subject: d.Name, Message: message, Remedy: remedy, Rule: rule}
}
