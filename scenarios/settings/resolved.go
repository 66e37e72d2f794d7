package settings

import (
	"cmp"
	"strings"

	"github.com/zoobreak/zoobreak/history"
)

// Resolved is the settings of one test, and where they came from.
type Resolved struct {
	Settings
	Facts    Needs
	Warnings []history.Warning

	taken []taken // in the order of the table
}

type taken struct {
	Entry
	affects Effects
	changes bool // the test did not have this value already
}

// Origin returns the entry that has set a setting, or the zero value.
func (x Resolved) Origin(name string) Entry {
	for _, t := range x.taken {
		if t.Name == name {
			return t.Entry
		}
	}
	return Entry{}
}

// ReasonFor returns why a pattern is accepted, or "".
func (x Resolved) ReasonFor(pattern string) string {
	for _, t := range x.taken {
		if t.Value == pattern && t.Reason != "" {
			return t.Reason
		}
	}
	return ""
}

// Changes returns the entries that have changed a setting with one of the effects, from the given source on. The names
// of a list are joined, and a switch is true, false or one of its levels.
func (x Resolved) Changes(effects Effects, from Source) (all []Entry) {
	for _, t := range x.taken {
		if !t.changes || t.affects&effects == 0 || t.Source < from {
			continue
		}
		row, _ := Find(t.Name)
		switch v := row.field(new(Settings)).(type) {
		case toggle, strictness:
			_ = v.set(t.Value) // it was taken
			t.Value = cmp.Or(v.String(), "false")
		case names:
			if last := len(all) - 1; last >= 0 && all[last].Name == t.Name {
				all[last].Value += "," + t.Value
				continue
			}
		}
		all = append(all, t.Entry)
	}
	return all
}

// Flags returns the arguments with which the command makes the same runs of the same program or file.
func (x Resolved) Flags() (words []string) {
	for _, e := range x.Changes(Runs, Test) {
		if row, _ := Find(e.Name); row.IsSwitch() {
			words = append(words, strings.TrimSuffix("--"+e.Name+"="+e.Value, "=true"))
		} else {
			words = append(words, "--"+e.Name, e.Value)
		}
	}
	return words
}

// ForReplay returns what a test's own command must be given again to replay one of its plans.
func (x Resolved) ForReplay() []Entry { return x.Changes(Verdict|Shape|Reports, Configuration) }
