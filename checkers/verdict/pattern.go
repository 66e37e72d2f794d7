package verdict

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Pattern selects findings, to accept or to expect them. It is a pattern of outcome.Matches, which a class may follow as reports
// print it: "ME-belief [limitation]". Or it is the name of a library's defect.
type Pattern string

// OfClass returns the pattern for the findings of a rule that have one class.
func OfClass(rule string, class outcome.Class) Pattern {
	return Pattern(rule + " [" + string(class) + "]")
}

func (p Pattern) split() (string, outcome.Class) {
	for _, class := range []outcome.Class{outcome.Limitation, outcome.Misuse, outcome.Bug} {
		if rest, ok := strings.CutSuffix(string(p), " ["+string(class)+"]"); ok {
			return rest, class
		}
	}
	return string(p), ""
}

// Rule returns the rule that the pattern begins with.
func (p Pattern) Rule() string {
	rest, _ := p.split()
	rule, _, _ := strings.Cut(rest, ": ")
	return rule
}

// Selects reports whether the pattern matches a finding. A signature that itself ends like a class still matches as a whole.
func (p Pattern) Selects(f outcome.Finding) bool {
	if f.Defect != "" && string(p) == f.Defect {
		return true
	}
	rest, class := p.split()
	matches := func(signature string) bool {
		return outcome.Matches(string(p), f.Rule, signature) || class == f.Class && outcome.Matches(rest, f.Rule, signature)
	}
	if f.Warning != "" && slices.ContainsFunc(warnings.Names(f.Warning), func(kind history.WarningKind) bool { return p.namesAs(kind, f) }) {
		return true
	}
	return matches(f.Signature) || f.Formerly != "" && matches(f.Formerly) || p.selectsAlias(f)
}

// namesAs reports whether the pattern would accept a finding if that were a warning of a kind.
func (p Pattern) namesAs(kind history.WarningKind, f outcome.Finding) bool {
	matches := func(subject string) bool { return outcome.Matches(string(p), string(kind), string(kind)+": "+subject) }
	return matches(f.Signature) || matches(strings.TrimPrefix(f.Signature, f.Rule+": "))
}

// selectsAlias is Selects for the other forms of a masked signature.
func (p Pattern) selectsAlias(f outcome.Finding) bool {
	rest, class := p.split()
	if subject, ok := strings.CutPrefix(string(p), string(f.Warning)+": "); ok && f.Warning != "" {
		return f.Aliases.InFamily(subject) || f.Aliases.InFamily(f.Rule+": "+subject)
	}
	return f.Aliases.Match(string(p), f.Rule) || class == f.Class && f.Aliases.Match(rest, f.Rule)
}

// propertyPanic is the rule of a property that panics or throws.
const propertyPanic = "property-panic"

// Decides reports whether a finding decides a test that expects the pattern. Such a test ignores other findings, but not a
// property that throws: that has stopped checking.
func (p Pattern) Decides(f outcome.Finding) bool { return p.Selects(f) || f.Rule == propertyPanic }

// Accepts reports whether any of the patterns selects a finding, or the one from which it follows.
func Accepts(patterns []string, f outcome.Finding) bool {
	cause := outcome.Finding{Rule: f.Follows.Rule, Signature: f.Follows.Signature, Aliases: f.Follows.Aliases, Class: outcome.Class(f.Follows.Class)}
	return selected(patterns, f) || cause.Rule != "" && selected(patterns, cause)
}

// BesideExpected returns the acceptances that count in a test with expectations. One that covers all that is expected does not,
// since the test could never pass. A narrower one, such as that of a limitation, still does.
func BesideExpected(accepted []string, expected ...string) []string {
	for _, e := range expected {
		text, class := Pattern(e).split()
		covers := func(p string) bool {
			return p == e || p == Pattern(p).Rule()+": "+e || Pattern(p).Selects(outcome.Finding{Rule: Pattern(e).Rule(), Signature: text, Class: class})
		}
		accepted = slices.DeleteFunc(slices.Clone(accepted), covers)
	}
	return accepted
}

// Reported reports whether a finding counts by itself. One that follows from another does only if the test expects it, and then
// even if its cause is accepted.
func Reported(accepted []string, f outcome.Finding, expected bool) bool {
	return !selected(accepted, f) && (f.Follows.Rule == "" || expected)
}

func selected(patterns []string, f outcome.Finding) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return Pattern(p).Selects(f) })
}

// HidesBug reports whether a finding is a bug that is accepted only because its whole rule is.
func HidesBug(patterns []string, f outcome.Finding) bool {
	names := func(p string) bool { return p != f.Rule && Pattern(p).Selects(f) }
	return f.Class == outcome.Bug && f.Warning == "" && slices.Contains(patterns, f.Rule) && !slices.ContainsFunc(patterns, names)
}

// HiddenBug returns the warning about such a finding.
func HiddenBug(f outcome.Finding) history.Warning {
	return history.Warning{
		Kind:    warnings.BugAccepted,
		Subject: f.Signature,
		Message: fmt.Sprintf("the acceptance of all of %s hides a bug: %q", f.Rule, f.Signature),
		Remedy:  fmt.Sprintf("if you mean to accept this bug, give its signature; to accept only limitations, write %q", OfClass(f.Rule, outcome.Limitation)),
	}
}
