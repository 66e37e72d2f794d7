package declared

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// A program that puts ids into its names has any number of properties. These bound what a hunt keeps and shows.
const maxProperties, shownProperties = 1000, 20

// SumProperties returns one entry for each property, sorted by kind and name.
func SumProperties(lists ...[]recorded.Property) (sum []recorded.Property) {
	order := func(a, b recorded.Property) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name))
	}
	for _, list := range lists {
		for _, p := range list {
			i, found := slices.BinarySearchFunc(sum, p, order)
			if !found {
				sum = slices.Insert(sum, i, p)
				sum = sum[:min(len(sum), maxProperties)]
				continue
			}
			s := &sum[i]
			s.Judged, s.Empty, s.Reused = s.Judged+p.Judged, s.Empty+p.Empty, s.Reused+p.Reused
			s.Blank += p.Blank
			if s.Similar == "" || p.Similar != "" && p.Similar < s.Similar {
				s.Similar = p.Similar
			}
			s.Failed, s.Excusable = s.Failed+p.Failed, s.Excusable+p.Excusable
			s.EndedFalse, s.Unreadable = s.EndedFalse+p.EndedFalse, s.Unreadable+p.Unreadable
			s.Paths = recorded.ListOf(SumPaths(recorded.Items(s.Paths), recorded.Items(p.Paths)))
			s.Longest, s.Elapsed = max(s.Longest, p.Longest), max(s.Elapsed, p.Elapsed)
		}
	}
	return sum
}

// maxPaths bounds the shapes of paths that are kept for a property, and shownPaths the missing ones in its warning.
const maxPaths, shownPaths = 100, 5

var number = regexp.MustCompile(`[0-9a-f]*[0-9][0-9a-f-]*`)

// WithoutNumbers returns a path or a name with * for its numbers and ids.
func WithoutNumbers(path string) string { return number.ReplaceAllLiteralString(path, "*") }

// SumPaths returns one entry for each shape, sorted. A shape is missing only if it is in every list that has it.
func SumPaths(lists ...[]recorded.NamedPath) (sum []recorded.NamedPath) {
	all := slices.Concat(lists...)
	sorting.Func(all, func(a, b recorded.NamedPath) int {
		return cmp.Or(cmp.Compare(a.Shape, b.Shape), cmp.Compare(a.Missing, b.Missing))
	})
	for _, named := range all {
		if len(sum) == 0 || sum[len(sum)-1].Shape != named.Shape {
			sum = append(sum, recorded.NamedPath{Shape: named.Shape, Missing: named.Missing})
		}
		last := &sum[len(sum)-1]
		existed := slices.Compact(sorting.Sorted(slices.Values(slices.Concat(last.Existed, named.Existed))))
		last.Existed = existed[:min(len(existed), maxPaths)]
	}
	return sum[:min(len(sum), maxPaths)]
}

// missingPaths returns those that a property names and that never existed, without the ones below another.
func missingPaths(p recorded.Property) (all []string) {
	for _, named := range recorded.Items(p.Paths) {
		covers := func(other string) bool { return strings.HasPrefix(named.Missing+"/", other+"/") }
		hadIt := func(other recorded.NamedPath) bool {
			return slices.Contains(other.Existed, WithoutNumbers(named.Missing))
		}
		if named.Missing != "" && !slices.ContainsFunc(all, covers) && !slices.ContainsFunc(recorded.Items(p.Paths), hadIt) {
			all = append(all, named.Missing)
		}
	}
	return all[:min(len(all), shownPaths)]
}

// Untested returns those warnings, for the sum of all runs.
func Untested(n *recorded.Recipes) (all []history.Warning) {
	if n == nil {
		return nil
	}
	for _, p := range recorded.Items(n.Properties) {
		if remedy := remedyFor(p); remedy != "" {
			all = append(all, history.Warning{Kind: kindFor(p), Subject: fmt.Sprintf("%s: %s", p.Kind, p.Name), Message: describeProperty(p), Remedy: remedy})
		}
	}
	if more := len(all) - shownProperties; more > 0 {
		kind := warnings.PartlyTested
		if slices.ContainsFunc(all[shownProperties:], func(w history.Warning) bool { return w.Kind == warnings.PropertyUntested }) {
			kind = warnings.PropertyUntested
		}
		all = append(all[:shownProperties], history.Warning{Kind: kind, Subject: "~", Message: fmt.Sprintf("%d more properties were not fully tested", more)})
	}
	return all
}

// IsUntested reports whether a warning about a hunt may be one of those.
func IsUntested(w history.Warning) bool {
	kind, _, isNamed := strings.Cut(w.Subject, ": ")
	ofProperty := isNamed && slices.Contains(propertyKinds, recorded.PropertyKind(kind)) || w.Subject == "~"
	return ofProperty && (w.Kind == warnings.PropertyUntested || w.Kind == warnings.PartlyTested)
}

var propertyKinds = []recorded.PropertyKind{recorded.Always, recorded.Eventually, recorded.Within, recorded.Attempt}

// kindFor gives no verdict for a property that no run has judged. One that read only missing nodes may be right, as "no dead
// letters" is, unless its path looks mistyped or the programs wrote nothing.
func kindFor(p recorded.Property) history.WarningKind {
	readNothing := p.Empty > 0 && p.Kind != recorded.Within
	if p.Judged > 0 || readNothing && p.Similar == "" && p.Blank < p.Empty {
		return warnings.PartlyTested
	}
	return warnings.PropertyUntested
}

// remedyFor returns "" for a property that was fully tested.
func remedyFor(p recorded.Property) string {
	switch {
	case p.Unreadable > 0:
		return "log each statement as a message of its own, with double quotes around a name that has blanks"
	case p.EndedFalse > 0:
		return "let the program run on until the condition is true; if it is meant to be false at the end, do not state that"
	case p.Judged == 0 && p.Similar != "":
		return fmt.Sprintf("correct the path, if it means %s; if it must never exist, accept this warning", p.Similar)
	case len(missingPaths(p)) > 0:
		return "see whether the program gets far enough to create it; if it does, check the path and the chroot; if it must never exist, accept this warning"
	case p.Reused > 0:
		return "give each deadline its own id"
	case p.Judged > 0:
		return ""
	case p.Kind == recorded.Attempt:
		return "see whether the call succeeds without faults, and repeat it until the program is told to stop"
	case p.Empty == 0:
		return "state it from the start, and let the program run until it is told to stop"
	case p.Kind == recorded.Within:
		return "state within and happened with the same name"
	}
	return "check its paths, and include the client's chroot"
}

func describeProperty(p recorded.Property) string {
	text := fmt.Sprintf("%s %q: %s", p.Kind, p.Name, howTested(p))
	if p.Excusable > 0 {
		text += fmt.Sprintf("; %d fell into a time that faults excuse", p.Excusable)
	}
	if p.EndedFalse > 0 {
		text += fmt.Sprintf("; %s ended while it was false, before its time was up", count(p.EndedFalse, "program", "programs"))
	}
	if p.Unreadable > 0 {
		text += fmt.Sprintf("; %s about it could not be read", count(p.Unreadable, "statement", "statements"))
	}
	if missing := missingPaths(p); len(missing) > 0 {
		text += fmt.Sprintf("; it names %s, which never existed", strings.Join(missing, " and "))
	}
	return text
}

func describeProperties(all []recorded.Property) (lines []string) {
	for i, p := range all {
		if i == shownProperties {
			return append(lines, fmt.Sprintf("and %d more", len(all)-i))
		}
		lines = append(lines, describeProperty(p))
	}
	return lines
}

func howTested(p recorded.Property) string {
	switch {
	case p.Kind == recorded.Attempt:
		return describeAttempts(p)
	case p.Judged == 0 && p.EndedFalse+p.Unreadable > 0:
		return "tested nothing"
	case p.Judged == 0 && p.Empty == 0:
		return "tested nothing, because the programs did not run on after the faults"
	case p.Judged == 0 && p.Kind != recorded.Within:
		return "tested nothing, because it read only missing nodes"
	case p.Judged == 0:
		return "tested nothing, because it never came due"
	case p.Kind == recorded.Always:
		return "judged on " + count(p.Judged, "state", "states") + " of the tree"
	case p.Kind == recorded.Eventually:
		return "judged " + count(p.Judged, "time", "times") + " after the faults (a seed can have several runs)"
	}
	text := fmt.Sprintf("%s judged; the longest took %s", count(p.Judged, "deadline", "deadlines"), p.Longest.Round(time.Millisecond))
	if p.Elapsed > p.Longest {
		text += fmt.Sprintf(", or %s with faults and recovery", p.Elapsed.Round(time.Millisecond))
	}
	if p.Reused > 0 {
		text += fmt.Sprintf("; %d more reused an id, and tested nothing", p.Reused)
	}
	return text
}

func describeAttempts(p recorded.Property) string {
	return fmt.Sprintf("%d of %s succeeded", p.Judged, count(p.Judged+p.Failed, "call", "calls"))
}

// sumAttempts adds up the attempts of all names, and counts the other properties.
func sumAttempts(all []recorded.Property) (sum recorded.Property, others int) {
	for _, p := range all {
		if p.Kind == recorded.Attempt {
			sum.Judged, sum.Failed = sum.Judged+p.Judged, sum.Failed+p.Failed
		} else {
			others++
		}
	}
	return sum, others
}

// HasProperty reports whether a test has one of a kind.
func HasProperty(n *recorded.Recipes, kind recorded.PropertyKind) bool {
	return n != nil && slices.ContainsFunc(recorded.Items(n.Properties), func(p recorded.Property) bool { return p.Kind == kind })
}
