package warnings

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Result is what a kind of warning does to the verdict of its test. Its values appear in JSON.
type Result string

// The results.
const (
	Finding   Result = "finding"    // there is evidence that the program did wrong
	NoVerdict Result = "no-verdict" // the test did not look at what it declared or asked for
	Note      Result = "note"       // the test passes
)

// Phrase returns the result as it reads in a sentence.
func (r Result) Phrase() string { return strings.ReplaceAll(string(r), "-", " ") }

// Row describes one kind of warning.
type Row struct {
	Kind   history.WarningKind
	Result Result
	// OfProgram says that it is about what the program did, and not about the test. A strict test makes a finding of it.
	OfProgram bool
	Title     string // a few words, which also head a finding of this kind
	Meaning   string
	Remedy    string // for the kind as a whole; each warning has a more specific one
	// Formerly has the kinds that these warnings have in stored results. Those names accept them too.
	Formerly []history.WarningKind
}

var table = slices.Concat(findings, blindSpots, notes)

// Rows returns the table, with the result that matters most first.
func Rows() []Row { return slices.Clone(table) }

// Find returns the row of a kind, or of one that it replaces. An unknown kind, such as a user's own, is a note about the test.
func Find(kind history.WarningKind) (row Row, known bool) {
	i := slices.IndexFunc(table, func(r Row) bool { return r.Kind == kind })
	if i < 0 {
		i = slices.IndexFunc(table, func(r Row) bool { return slices.Contains(r.Formerly, kind) })
	}
	if i < 0 {
		return Row{Kind: kind, Result: Note}, false
	}
	return table[i], true
}

// ResultOf returns the result of a kind in a test that is not strict.
func ResultOf(kind history.WarningKind) Result {
	row, _ := Find(kind)
	return row.Result
}

// IsOfProgram reports whether a warning is about what the program did.
func IsOfProgram(w history.Warning) bool {
	row, _ := Find(w.Kind)
	return row.OfProgram
}

// Fails reports whether a warning is a finding in a test.
func Fails(w history.Warning, strict bool) bool {
	return ResultOf(w.Kind) == Finding || strict && IsOfProgram(w)
}

// Names returns the kinds whose names accept a warning of that kind.
func Names(kind history.WarningKind) []history.WarningKind {
	row, _ := Find(kind)
	if row.Kind != kind { // of a stored result
		return []history.WarningKind{kind, row.Kind}
	}
	return append([]history.WarningKind{kind}, row.Formerly...)
}

// Signature returns "kind: subject", the narrowest pattern that accepts a warning.
func Signature(w history.Warning) string {
	if w.Subject == "" {
		return string(w.Kind)
	}
	return string(w.Kind) + ": " + w.Subject
}

// Accepts reports whether a pattern names a warning: by its kind, by its signature, or as it would name the finding or the
// defect that the warning stands for.
func Accepts(pattern string, w history.Warning) bool {
	for _, kind := range Names(w.Kind) {
		subject, sameKind := strings.CutPrefix(pattern, string(kind)+": ")
		signature := Signature(history.Warning{Kind: kind, Subject: w.Subject})
		if outcome.Matches(pattern, string(kind), signature) || sameKind && w.Aliases.InFamily(subject) {
			return true
		}
	}
	if w.Rule != "" && (outcome.Matches(pattern, w.Rule, w.Subject) || w.Aliases.Match(pattern, w.Rule)) {
		return true
	}
	return (w.Kind == LibraryDefect || w.Kind == SlowFailover) && w.Subject != "" && pattern == w.Subject
}
