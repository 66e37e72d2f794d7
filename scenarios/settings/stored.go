package settings

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Stored returns what a finding keeps: the settings on which a verdict depends, unless they have their default.
func (s Settings) Stored() map[string]string {
	stored := map[string]string{}
	for _, r := range Rows {
		if text := r.Text(s); r.Affects&Verdict != 0 && text != "" && text != r.parsed("").String() {
			stored[r.Name] = text
		}
	}
	if modes := slices.DeleteFunc(slices.Clone(s.With), func(name string) bool { return !ModeOf(name).Verdict }); len(modes) > 0 {
		stored["with"] = names{to: &modes}.String()
	}
	return stored
}

// parsed returns a stored value, or the default for "". It is nil if the text is invalid.
func (r Row) parsed(text string) value {
	v := r.field(new(Settings))
	for _, element := range r.elements(cmp.Or(text, r.Default)) {
		if element != "" && v.set(element) != nil {
			return nil
		}
	}
	return v
}

// Difference names the stored settings for which a pass now says nothing about a failure then. It is empty if there are none,
// or if those of the failure are not known.
func Difference(then, now map[string]string) string {
	if then == nil {
		return ""
	}
	keys := slices.Concat(sorting.Keys(then), sorting.Keys(now))
	sorting.Values(keys)
	var all []string
	for _, name := range slices.Compact(keys) {
		if row, known := Find(name); !known || !row.covers(now[name], then[name]) {
			const unset = "not set"
			all = append(all, fmt.Sprintf("%s was %s, and is %s now", name, cmp.Or(then[name], unset), cmp.Or(now[name], unset)))
		}
	}
	return strings.Join(all, "; ")
}

// covers reports whether a pass with one value implies a pass with the other.
func (r Row) covers(one, other string) bool {
	a, b := r.parsed(one), r.parsed(other)
	switch {
	case a == nil || b == nil:
		return false
	case r.MoreIsHarsher && r.IsList():
		return !slices.ContainsFunc(r.elements(other), func(e string) bool { return !slices.Contains(r.elements(one), e) })
	case r.MoreIsHarsher:
		return a.(ordered).size() >= b.(ordered).size()
	}
	return a.String() == b.String()
}
