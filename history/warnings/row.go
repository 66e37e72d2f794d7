package warnings

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Group says how much a warning matters. Its values appear in JSON.
type Group string

// The groups.
const (
	// MayBeBug: the program did something that may be wrong.
	MayBeBug Group = "may-be-a-bug"
	// Weakens: the test proves less than it seems to.
	Weakens Group = "weakens-the-test"
	// Note: usually nothing needs to change. It shows only in verbose output and in reports.
	Note Group = "note"
)

// Phrase returns the group as it reads in a sentence.
func (g Group) Phrase() string { return strings.ReplaceAll(string(g), "-", " ") }

// Row describes one kind of warning.
type Row struct {
	Kind    history.WarningKind
	Group   Group
	FailsAt Level  // the least level of strict that fails on it, or Lax if none does
	Title   string // a few words, which also head the finding that a strict test makes of it
	Meaning string
	Remedy  string // for the kind as a whole; each warning has a more specific one
}

// Rows returns the table, with the group that matters most first.
func Rows() []Row { return slices.Concat(possibleBugs, weaknesses, notes) }

// Find returns the row of a kind.
func Find(kind history.WarningKind) (Row, bool) {
	for _, rows := range [][]Row{possibleBugs, weaknesses, notes} {
		if i := slices.IndexFunc(rows, func(r Row) bool { return r.Kind == kind }); i >= 0 {
			return rows[i], true
		}
	}
	return Row{}, false
}

// GroupOf returns the group of a kind. A kind without a row, such as a user's own, is shown and fails nothing.
func GroupOf(kind history.WarningKind) Group {
	if row, ok := Find(kind); ok {
		return row.Group
	}
	return Weakens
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
	subject, sameKind := strings.CutPrefix(pattern, string(w.Kind)+": ")
	switch {
	case outcome.Matches(pattern, string(w.Kind), Signature(w)), sameKind && w.Aliases.InFamily(subject):
		return true
	case w.Rule != "":
		return outcome.Matches(pattern, w.Rule, w.Subject) || w.Aliases.Match(pattern, w.Rule)
	}
	return (w.Kind == LibraryDefect || w.Kind == SlowFailover) && w.Subject != "" && pattern == w.Subject
}
