package settings

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Source says where a value comes from. A later source overrides an earlier one.
type Source int

// The sources.
const (
	File          Source = iota // a scenario file
	Test                        // a Go option, an annotation or a marker
	Configuration               // JUnit's configuration
	Variable
	Option // of go test, Maven, Gradle or pytest
	Flag   // of the command
)

// IsShared reports whether the source speaks to many tests at once. A valid value then never fails a test to which it does not apply.
func (s Source) IsShared() bool { return Configuration <= s && s <= Option }

// Entry is one value as the user has written it.
type Entry struct {
	Name, Value string
	Source      Source
	Spelling    string // of the name, for messages
	Reason      string // for an acceptance, if the user has given one
}

// Ignored returns the warning for an entry that has no effect.
func (e Entry) Ignored(why string) history.Warning {
	return history.Warning{Kind: warnings.SettingIgnored, Subject: e.Name, Message: e.Spelling + " is ignored: " + why}
}

// Error is an entry that is invalid, or that does not apply to its test.
type Error struct {
	Entry
	Message string
}

func (e *Error) Error() string { return e.Message }

func (e Entry) invalid(err error) error {
	if errors.As(err, new(mustBe)) {
		return &Error{e, fmt.Sprintf("%s is %.60q; %v", e.Spelling, e.Value, err)}
	}
	return &Error{e, e.Spelling + ": " + err.Error()}
}

// RequestEnv is the variable in which the command gives its Request to workers and Go tests, as JSON.
const RequestEnv = "ZOOBREAK_REQUEST"

// FrontEnd says who has collected a request.
type FrontEnd int

// The front ends.
const (
	Command FrontEnd = iota // also on behalf of pytest
	GoTest
	JUnit
)

// Request is what a front end has collected.
type Request struct {
	From    FrontEnd
	Entries []Entry
	Has     Needs
	Lacks   Needs // whatever Has says
	Expects bool  // a scenario file expects a finding

	warnings []history.Warning
}

// With returns the request with more facts and entries.
func (r Request) With(has Needs, entries ...Entry) Request {
	r.Has, r.Entries = r.Has|has, slices.Concat(r.Entries, entries)
	return r
}

// ignore takes an entry out of the request, with a warning.
func (r Request) ignore(e Entry, why string) Request {
	r.Entries = slices.DeleteFunc(slices.Clone(r.Entries), func(other Entry) bool { return other == e })
	r.warnings = append(slices.Clip(r.warnings), e.Ignored(why))
	return r
}

// Resolve lays the entries over what a front end's typed fields have set. Its error is an *Error.
func (r Request) Resolve(base Settings) (x Resolved, err error) {
	x = Resolved{Settings: base, Facts: r.Has &^ r.Lacks}
	if r.Entries, err = validElements(r.Entries); err != nil {
		return x, err
	}
	r = r.sparingExpectation()
	x.Warnings = slices.Clone(r.warnings)
	if err := x.checkNames(r.Entries); err != nil {
		return x, err
	}
	for _, row := range Rows {
		for _, e := range r.entriesOf(row) {
			taken, err := x.take(row, e)
			if err != nil {
				return x, err
			}
			if taken && !row.IsList() {
				break
			}
		}
	}
	x.AddIf(x.thorough, Thorough)
	x.thorough = false
	x.reconcileModes(base)
	if x.For != 0 && x.Origin("seeds").Source <= x.Origin("for").Source {
		x.Seeds = ""
	} else {
		x.For = 0
	}
	return x, nil
}

// validElements returns an entry for each value or element of a list, in its canonical spelling. It checks all values, also
// those that are overridden or do not apply, so that a typing error fails the first test that meets it.
func validElements(entries []Entry) (all []Entry, err error) {
	for _, e := range entries {
		row, known := Find(e.Name)
		if !known { // for checkNames
			all = append(all, e)
			continue
		}
		values, err := row.values(e)
		if err != nil {
			return nil, e.invalid(err)
		}
		for _, e.Value = range values {
			if err := row.field(new(Settings)).set(e.Value); err != nil {
				return nil, e.invalid(err)
			}
			all = append(all, e)
		}
	}
	return all, nil
}

// entriesOf returns the elements of a list, or else the values of a setting with the one that counts first.
func (r Request) entriesOf(row Row) []Entry {
	all := slices.DeleteFunc(slices.Clone(r.Entries), func(e Entry) bool { return e.Name != row.Name })
	sorting.Stable(all, func(a, b Entry) int { return cmp.Compare(a.Source, b.Source) })
	if !row.IsList() {
		slices.Reverse(all)
	}
	return all
}

// take sets a valid value if it applies to the test.
func (x *Resolved) take(row Row, e Entry) (bool, error) {
	if e.Source == File && row.NotInFiles != "" {
		return false, e.invalid(errors.New(row.NotInFiles))
	}
	alone := row.parsed(e.Value)
	lacking := row.Needs &^ x.Facts
	if row.needsOf != nil {
		lacking |= row.needsOf(alone.String()) &^ x.Facts
	}
	if lacking != 0 && alone.String() != "" {
		return false, x.reject(row, e, lacking)
	}
	before := row.Text(x.Settings)
	err := row.field(&x.Settings).set(e.Value)
	if _, isRelease := alone.(release); isRelease {
		x.Warnings = append(x.Warnings, NoteUnknownRelease(e.Value)...)
	}
	if row.Name == "with" && ModeOf(e.Value).Verdict {
		row.Affects |= Verdict
	}
	isIdle := row.Name == "without" && ModeOf(alone.String()).canBeOmitted() && x.Facts&Programs == 0
	x.taken = append(x.taken, taken{e, row.Affects, row.Text(x.Settings) != before && !isIdle})
	return true, err
}

// reject refuses an entry that was written for this test, and warns of any other.
func (x *Resolved) reject(row Row, e Entry, lacking Needs) error {
	if row.needsOf != nil {
		e.Spelling += "=" + e.Value
	}
	if required := lacking &^ desired; required != 0 && !e.Source.IsShared() {
		return &Error{e, e.Spelling + " goes with " + required.Texts()[0]}
	}
	x.Warnings = append(x.Warnings, e.Ignored("it goes with "+lacking.Texts()[0]))
	return nil
}

// Fit calls build with the request. A shared value can be valid and still contradict one test, as a duration does that ends
// before the test's faults. Fit then leaves it out, with a warning. The last call of build counts.
func (r Request) Fit(build func(Request) error) error {
	isOptional := func(e Entry) bool {
		row, _ := Find(e.Name)
		return e.Source.IsShared() && row.Affects&Runs != 0
	}
	first := build(r)
	if first == nil || errors.As(first, new(*Error)) || !slices.ContainsFunc(r.Entries, isOptional) {
		return first
	}
	fitting := r
	fitting.Entries = slices.DeleteFunc(slices.Clone(r.Entries), isOptional)
	if err := build(fitting); err != nil {
		return err
	}
	for _, e := range r.Entries {
		if !isOptional(e) {
			continue
		}
		if err := build(fitting.With(0, e)); err != nil {
			fitting = fitting.ignore(e, "it does not fit this test: "+err.Error())
		} else {
			fitting = fitting.With(0, e)
		}
	}
	return build(fitting)
}
