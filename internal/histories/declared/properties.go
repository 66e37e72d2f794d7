package declared

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/histories/recorded"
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
			s.Longest, s.Elapsed = max(s.Longest, p.Longest), max(s.Elapsed, p.Elapsed)
		}
	}
	return sum
}

// Untested describes each property that was never judged, or whose deadlines were in part ignored.
func Untested(n *recorded.Recipes) []string {
	if n == nil {
		return nil
	}
	return describeProperties(slices.DeleteFunc(slices.Clone(recorded.Items(n.Properties)), func(p recorded.Property) bool { return p.Judged > 0 && p.Reused == 0 }))
}

func describeProperties(all []recorded.Property) (lines []string) {
	for i, p := range all {
		if i == shownProperties {
			return append(lines, fmt.Sprintf("and %d more", len(all)-i))
		}
		lines = append(lines, fmt.Sprintf("%s %q: %s", p.Kind, p.Name, howTested(p)))
	}
	return lines
}

func howTested(p recorded.Property) string {
	switch {
	case p.Judged == 0 && p.Empty == 0:
		return "tested nothing, because the programs did not run on after the faults"
	case p.Judged == 0 && p.Kind != recorded.Within:
		return "tested nothing, because it read only missing nodes"
	case p.Judged == 0:
		return "tested nothing, because it never came due"
	case p.Kind == recorded.Always:
		return "judged on " + count(p.Judged, "state", "states") + " of the tree"
	case p.Kind == recorded.Eventually:
		return "judged " + count(p.Judged, "time", "times") + " after the faults"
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

// HasProperty reports whether a test has one of a kind.
func HasProperty(n *recorded.Recipes, kind recorded.PropertyKind) bool {
	return n != nil && slices.ContainsFunc(recorded.Items(n.Properties), func(p recorded.Property) bool { return p.Kind == kind })
}
