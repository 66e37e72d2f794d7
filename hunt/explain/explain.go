package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/course"
)

// Entry is what there is to tell of one name.
type Entry struct {
	Kind    string `json:"kind"`
	Name    string `json:"name"`
	Summary string `json:"summary"`
	// Text is paragraphs. One that begins with a tab is shown as it is.
	Text []string `json:"text,omitempty"`
	// Steps is what happens, one after the other. StepsOf names the entry whose story they are, if
	// it is another one that shows what this is about.
	Steps    []string  `json:"steps"`
	StepsOf  string    `json:"steps_of,omitempty"`
	Details  []Detail  `json:"details,omitempty"`
	Commands []Command `json:"commands"`
	// Fix is a diff, from the code of a mistake to that of the recipe which avoids it.
	Fix string `json:"fix,omitempty"`

	aliases []string
}

// Label is the entry's kind and name as people read them: "naive recipe B13".
func (e *Entry) Label() string { return Readable(e.Kind + " " + e.Name) }

// Readable rewrites a kind and name, such as those in StepsOf, in the terms of the manual. Kinds are values in JSON, and
// cannot change.
func Readable(kindAndName string) string {
	if name, ok := strings.CutPrefix(kindAndName, mistake+" "); ok {
		return "naive recipe " + name
	}
	return kindAndName
}

// Detail is one more thing to know.
type Detail struct {
	Label string `json:"label"`
	Text  string `json:"text"`
}

// Command is something to try.
type Command struct {
	Line string `json:"line"`
	Does string `json:"does"`
}

// detail adds one, unless there is nothing to say.
func (e *Entry) detail(label string, text ...string) {
	text = slices.DeleteFunc(text, func(s string) bool { return s == "" })
	if len(text) > 0 {
		e.Details = append(e.Details, Detail{label, strings.Join(text, ", ")})
	}
}

// Book is all that can be explained.
type Book struct {
	plainest map[string]string // see plainestScenarios; nil until it is needed
	said     map[string]string // see guarantees; likewise
	library  []*scenarios.Scenario
	lessons  []course.Lesson
	entries  []*Entry
}

// Open returns the book. The library is the scenarios that commands may name, besides those of
// recipes and mistakes.
func Open(library []*scenarios.Scenario) *Book {
	b := &Book{library: library, lessons: course.Lessons()}
	b.addMistakes() // which others borrow their steps from
	b.addBugs()
	b.addRules()
	b.addInvariants()
	b.addLessons()
	b.addOfRegister()
	b.addOfRecorded() // which borrow steps from all of these
	b.addOfModels()
	b.addRecipes()
	b.addHazards()
	b.addFaults()
	b.addTriggers()
	b.addPatterns()
	b.addWarnings()
	b.addSettings()
	b.addDefects()
	return b
}

// Entries returns everything.
func (b *Book) Entries() []*Entry { return b.entries }

// Of returns everything of one kind.
func (b *Book) Of(kind string) (all []*Entry) {
	for _, e := range b.entries {
		if e.Kind == kind {
			all = append(all, e)
		}
	}
	return all
}

// Find returns what has the name, or else what is also called so: naive-b13 is mistake B13, and the
// name of a checker stands for its rules. Case, dashes and spaces do not matter.
func (b *Book) Find(name string) []*Entry {
	named, called, wanted := []*Entry(nil), []*Entry(nil), letters(name)
	for _, e := range b.entries {
		switch {
		case hasLetters(e.Name, wanted):
			named = append(named, e)
		case slices.ContainsFunc(e.aliases, func(a string) bool { return hasLetters(a, wanted) }):
			called = append(called, e)
		}
	}
	if slices.ContainsFunc(named, func(e *Entry) bool { return e.Kind != pattern && e.Kind != setting }) {
		return named
	}
	return append(called, named...) // patterns and settings have everyday names, which must not hide a recipe or a checker
}

// letters is what counts of a name.
func letters(name string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, name)
}

// hasLetters reports whether letters(name) is wanted, without allocating: opening a book compares every pair of names.
func hasLetters(name, wanted string) bool {
	for _, r := range name {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			continue
		}
		next, size := utf8.DecodeRuneInString(wanted)
		if next != unicode.ToLower(r) {
			return false
		}
		wanted = wanted[size:]
	}
	return wanted == ""
}

// add finishes an entry: its steps are those that are told of it, or else of the first of the
// others, which it then also takes its commands from.
func (b *Book) add(e *Entry, others ...*Entry) {
	if e.Steps == nil {
		e.Steps = steps[key(e.Kind, e.Name)]
	}
	for _, other := range others {
		if e.Steps == nil {
			e.Steps, e.StepsOf = other.Steps, cmp.Or(other.StepsOf, other.Kind+" "+other.Name)
		}
		if e.Commands == nil {
			e.Commands = other.Commands
		}
	}
	b.entries = append(b.entries, e)
}
