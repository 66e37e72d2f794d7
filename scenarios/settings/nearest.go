package settings

import "strings"

// synonyms are what some front end calls a setting.
var synonyms = map[string]string{"servers": "ensemble", "faults": "with", "session": "session-timeout", "all-checks": "checks=all"}

// Nearest returns the setting that a name probably means, such as "seeds" or "with=kills", or "" if none is close.
// The limit is tight, because a close name is an error, and builds have variables of their own with our prefix.
func Nearest(name string) string {
	name = strings.ToLower(name)
	if meant := synonyms[name]; meant != "" {
		return meant
	}
	var all []string
	for _, r := range Rows {
		all = append(all, r.Name)
	}
	near := closest(name, append(all, ModeNames()...), min(len(name)/6+1, 2))
	if _, isRow := Find(near); near != "" && !isRow {
		return "with=" + near
	}
	return near
}

// suggestion returns the end of an error about an invalid keyword. It is empty if no valid one is close.
func suggestion(word string, valid []string) string {
	if near := closest(word, valid, (len(word)+2)/3); near != "" {
		return "; did you mean " + near + "?"
	}
	return ""
}

// closest returns the first candidate with the least distance from a word, or "" if that distance is above the limit.
func closest(word string, candidates []string, limit int) (near string) {
	for _, candidate := range candidates {
		if d := distance(word, candidate); d <= limit {
			limit, near = d-1, candidate
		}
	}
	return near
}

// oneEditFrom returns the names whose distance from a name is at most 1.
func oneEditFrom(name string) (all []string) {
	for i := range len(name) + 1 {
		before, after := name[:i], name[min(i+1, len(name)):]
		for _, letter := range "abcdefghijklmnopqrstuvwxyz-" {
			all = append(all, before+string(letter)+name[i:], before+string(letter)+after)
		}
		all = append(all, before+after)
		if after != "" {
			all = append(all, before+after[:1]+name[i:i+1]+after[1:])
		}
	}
	return all
}

// distance counts the letters to add, remove, replace or swap, to make one word of the other.
func distance(a, b string) int {
	d := make([][]int, len(a)+1)
	for i := range d {
		d[i] = make([]int, len(b)+1)
		for j := range d[i] {
			switch {
			case i == 0 || j == 0:
				d[i][j] = i + j
			case a[i-1] == b[j-1]:
				d[i][j] = d[i-1][j-1]
			case i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1]:
				d[i][j] = 1 + min(d[i-2][j-2], d[i-1][j], d[i][j-1])
			default:
				d[i][j] = 1 + min(d[i-1][j-1], d[i-1][j], d[i][j-1])
			}
		}
	}
	return d[len(a)][len(b)]
}
