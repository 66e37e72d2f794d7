package settings

import (
	"errors"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/internal/lib/spelling"
)

const variablePrefix = "ZOOBREAK_"

// VariableOf returns the environment variable for the name of a setting or flag.
func VariableOf(name string) string {
	return variablePrefix + strings.ToUpper(strings.ReplaceAll(name, "-", "_"))
}

// ownVariables are close to the name of a setting, and mean something else to zoobreak.
var ownVariables = []string{"ZOOBREAK_WORKER"}

// seedVariable belongs to a flag of Go tests. One job may set it for those, and run other tests too.
const seedVariable = "ZOOBREAK_SEED"

// FromVariables returns an entry for each variable that is a setting, or nearly one. An empty variable is not set.
func FromVariables(environ []string) (all []Entry) {
	for _, line := range environ {
		variable, text, _ := strings.Cut(line, "=")
		if strings.TrimSpace(text) == "" || slices.Contains(ownVariables, variable) || nearestVariable(variable) == "" {
			continue
		}
		all = append(all, Entry{Name: nameOf(strings.TrimPrefix(variable, variablePrefix)), Value: text, Source: Variable, Spelling: variable})
	}
	return all
}

func nameOf(variable string) string { return strings.ToLower(strings.ReplaceAll(variable, "_", "-")) }

// nearestVariable is Nearest for a variable. If the prefix is misspelled, the rest must be exactly a setting.
func nearestVariable(variable string) string {
	if rest, isOurs := strings.CutPrefix(variable, variablePrefix); isOurs {
		near := Nearest(nameOf(rest))
		if near == "" {
			return ""
		}
		name, _, _ := strings.Cut(near, "=")
		return VariableOf(name) + near[len(name):]
	}
	name := nameOf(variable)
	for _, r := range Rows {
		if prefix, ends := strings.CutSuffix(name, r.Name); ends && spelling.Distance(prefix, nameOf(variablePrefix)) <= 1 {
			return VariableOf(r.Name)
		}
	}
	return ""
}

// Typos returns the likely misspellings of the variables: each setting's with one letter wrong, and those of modes and synonyms.
func Typos() (all []string) {
	for _, name := range slices.Concat(ModeNames(), sorting.Keys(synonyms)) {
		all = append(all, VariableOf(name))
	}
	for _, r := range Rows {
		for _, typo := range oneEditFrom(r.Name) {
			all = append(all, VariableOf(typo))
		}
	}
	return all
}

// checkNames refuses an unknown name. Builds use the prefix zoobreak for their own variables and properties too, so one of
// those is refused only if it is close to a setting.
func (x *Resolved) checkNames(entries []Entry) error {
	for _, e := range entries {
		if _, known := Find(e.Name); known {
			continue
		}
		near := Nearest(e.Name)
		if e.Source == Variable {
			near = nearestVariable(e.Spelling)
		}
		switch {
		case e.Spelling == seedVariable:
			x.Warnings = append(x.Warnings, e.Ignored("it goes with a Go test; did you mean "+near+"?"))
		case near != "":
			return e.invalid(errors.New("there is no such setting; did you mean " + near + "?"))
		case !e.Source.IsShared():
			return e.invalid(errors.New("there is no such setting; see: zoobreak list settings"))
		}
	}
	return nil
}
