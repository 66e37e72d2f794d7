package caveats

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// isRenamed reports whether no fault fired at a class, but some did at one that is a special case of it. Each run learns by itself
// which names vary, so a rare run can call create:/*/* what all others call create:/*/a and create:/*/b.
func (p Pairs) isRenamed(class string) bool {
	if p.fired(class) {
		return false
	}
	for other := range p { //tidy:order-free it looks for any
		if p.fired(other) && generalizes(class, other) {
			return true
		}
	}
	return false
}

func (p Pairs) fired(target string) bool {
	return slices.ContainsFunc(sorting.Keys(p[target]), func(caveat string) bool { return p[target][caveat] > 0 })
}

// generalizes reports whether the operations of two classes are the same, except that more of the first's paths may vary.
func generalizes(general, special string) bool {
	matches := func(pattern, name string) bool {
		matched, _ := path.Match(pattern, name) // the star is the only special character in a name
		return matched
	}
	patterns, names := operationsOf(general), operationsOf(special)
	unmatched := func(name string) bool {
		return !slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, name) })
	}
	unused := func(pattern string) bool {
		return !slices.ContainsFunc(names, func(name string) bool { return matches(pattern, name) })
	}
	return !slices.ContainsFunc(names, unmatched) && !slices.ContainsFunc(patterns, unused)
}

// operationsOf splits the name of a class. That of a multi begins with "multi".
func operationsOf(class string) []string {
	return strings.FieldsFunc(class, func(r rune) bool { return r == '(' || r == ',' || r == ')' })
}
