package settings

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Row describes one setting.
type Row struct {
	Name    string // as a flag has it
	Short   string // its flag of one letter, if it has one
	Help    string
	Default string // set if it is the same for all tests
	Affects Effects
	Needs   Needs
	// MoreIsHarsher says that a plan which passes with some value also passes with a smaller one.
	MoreIsHarsher bool
	// NotInFiles is the reason why a scenario file cannot have the setting.
	NotInFiles string

	field   func(*Settings) value
	needsOf func(text string) Needs // what one value needs beyond Needs
	sample  string                  // for Sample, if the form and the limits do not give a valid value
}

// Effects say what depends on a setting.
type Effects uint

// The effects.
const (
	Draws   Effects = 1 << iota // the plans of seeds
	Verdict                     // the verdict of a given plan, so findings store the setting
	Reports                     // what a run records for its report
	Hunt                        // only which runs are made, and what is made of their results
	Shape                       // the front end builds the scenario from it; it comes with another effect

	// Runs selects what workers, printed commands, and the keys of resumes and shards must have.
	Runs = Draws | Verdict | Reports
)

// Find returns the row with a name.
func Find(name string) (Row, bool) {
	i := slices.IndexFunc(Rows, func(r Row) bool { return r.Name == name })
	if i < 0 {
		return Row{}, false
	}
	return Rows[i], true
}

// Key returns the setting's name in a scenario file and in pytest's marker.
func (r Row) Key() string { return strings.ReplaceAll(r.Name, "-", "_") }

// Form names what a value is, such as "time". It is empty for a switch.
func (r Row) Form() string { return r.field(new(Settings)).form() }

// Sample returns a valid value, with which tests take the row through every front end.
func (r Row) Sample() string {
	if r.sample != "" {
		return r.sample
	}
	switch v := r.field(new(Settings)).(type) {
	case toggle:
		return "true"
	case choice:
		return v.on
	case span:
		return within(17*time.Second, v.least, v.most).String()
	case number:
		return strconv.Itoa(within(5, v.least, v.most))
	case count, seeds:
		return "5"
	case date:
		return "2030-01-02"
	}
	return r.Form()
}

// within returns the value nearest to x between two limits. If most is 0, there is no upper one.
func within[T int | time.Duration](x, least, most T) T { return max(least, min(x, cmp.Or(most, x))) }

// IsSwitch reports whether the name alone turns the setting on.
func (r Row) IsSwitch() bool { return r.Form() == "" }

// Levels returns the numbers that a switch takes, if it has several. Each turns it on.
func (r Row) Levels() []int {
	if _, has := r.field(new(Settings)).(strictness); has {
		return []int{1, 2}
	}
	return nil
}

// IsList reports whether values add up, instead of replacing each other.
func (r Row) IsList() bool {
	_, isList := r.field(new(Settings)).(list)
	return isList
}

// elements splits the value of a list. Any other value is one element.
func (r Row) elements(text string) []string {
	if l, isList := r.field(new(Settings)).(list); isList {
		return l.split(text)
	}
	return []string{text}
}

// values returns what an entry gives the setting: nothing, one value, or the elements of a list. Keywords lose their
// spaces and capitals, while patterns stay exact.
func (r Row) values(e Entry) ([]string, error) {
	trimmed := strings.TrimSpace(e.Value)
	switch {
	case trimmed == "" && r.IsSwitch():
		return []string{"true"}, nil
	case trimmed == "" && e.Source.IsShared():
		return nil, nil
	}
	switch v := r.field(new(Settings)).(type) {
	case patterns:
		if e.Source > Test {
			return unpackPatterns(e.Value)
		}
		return []string{e.Value}, nil
	case text:
		return []string{e.Value}, nil
	case names:
		return v.split(trimmed), nil
	case strategies:
		return []string{strings.Join(words(strings.ToLower(trimmed)), ",")}, nil
	case date: // it reads any case, and printed commands repeat it
		return []string{trimmed}, nil
	}
	return []string{Keyword(trimmed)}, nil
}

// Usage returns the help with the default.
func (r Row) Usage() string {
	if r.Default == "" {
		return r.Help
	}
	return r.Help + " (" + r.Default + ")"
}

// Text returns the setting's value, or "" if it has none.
func (r Row) Text(s Settings) string { return r.field(&s).String() }

// Texts returns the settings that have a value, by name.
func (s Settings) Texts() map[string]string {
	all := map[string]string{}
	for _, r := range Rows {
		if text := r.Text(s); text != "" {
			all[r.Name] = text
		}
	}
	return all
}

// Key returns a text that differs if a setting differs on which runs depend.
func (s Settings) Key() (key string) {
	for _, r := range Rows {
		if text := r.Text(s); text != "" && r.Affects&Runs != 0 {
			key += r.Name + "=" + text + "\n"
		}
	}
	return key
}
