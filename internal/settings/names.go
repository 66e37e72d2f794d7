package settings

import (
	"errors"
	"slices"
	"strings"
)

const variablePrefix = "ZOOBREAK_"

// VariableOf returns the environment variable for the name of a setting or flag.
func VariableOf(name string) string {
	return variablePrefix + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
}

// internalVariables are set by zoobreak itself, and look like misspelled settings.
var internalVariables = []string{"ZOOBREAK_WORKER"}

// FromVariables returns an entry for each variable that is a setting, or nearly one. An empty variable is not set.
func FromVariables(environ []string) (all []Entry) {
	for _, line := range environ {
		variable, text, _ := strings.Cut(line, "=")
		rest, isOurs := strings.CutPrefix(variable, variablePrefix)
		if !isOurs || text == "" || slices.Contains(internalVariables, variable) {
			continue
		}
		if name := strings.ToLower(strings.ReplaceAll(rest, "_", "-")); Nearest(name) != "" {
			all = append(all, Entry{name, text, Variable, variable})
		}
	}
	return all
}

// checkNames refuses an unknown name. Builds use the prefix zoobreak for their own variables and properties too, so one of
// those gets a warning, and only if it is close to a setting.
func (x *Resolved) checkNames(entries []Entry) error {
	for _, e := range entries {
		if _, known := Find(e.Name); known {
			continue
		}
		near := Nearest(e.Name)
		if e.Source == Variable && near != "" {
			name, _, _ := strings.Cut(near, "=")
			near = VariableOf(name) + near[len(name):]
		}
		switch why := "there is no such setting; did you mean " + near + "?"; {
		case near != "" && e.Source.IsShared():
			x.Warnings = append(x.Warnings, e.Ignored(why))
		case near != "":
			return e.invalid(errors.New(why))
		case !e.Source.IsShared():
			return e.invalid(errors.New("there is no such setting; see: zoobreak list settings"))
		}
	}
	return nil
}

// synonyms are what some front end calls a setting.
var synonyms = map[string]string{"servers": "ensemble", "faults": "with", "session": "session-timeout", "all-checks": "checks=all"}

// Nearest returns the setting that a name probably means, such as "seeds" or "with=kills", or "" if none is close.
func Nearest(name string) (near string) {
	name = strings.ToLower(name)
	if meant := synonyms[name]; meant != "" {
		return meant
	}
	least := min(len(name)/6+1, 2) + 1
	try := func(candidate, answer string) {
		if d := distance(name, candidate); d < least {
			least, near = d, answer
		}
	}
	for _, r := range Rows {
		try(r.Name, r.Name)
	}
	for _, m := range Modes {
		try(m.Name, "with="+m.Name)
	}
	return near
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
