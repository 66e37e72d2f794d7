package settings

import (
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/spelling"
)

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
	near := spelling.Closest(name, append(all, ModeNames()...), min(len(name)/6+1, 2))
	if _, isRow := Find(near); near != "" && !isRow {
		return "with=" + near
	}
	return near
}

// suggestion returns the end of an error about an invalid keyword. It is empty if no valid one is close.
func suggestion(word string, valid []string) string {
	if near := spelling.Closest(word, valid, (len(word)+2)/3); near != "" {
		return "; did you mean " + near + "?"
	}
	return ""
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
