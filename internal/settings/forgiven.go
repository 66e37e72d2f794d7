package settings

import "slices"

// FrontEnd says who has collected a request, as far as that matters for an invalid value.
type FrontEnd int

// The front ends.
const (
	Command FrontEnd = iota // also on behalf of pytest
	GoTest
	JUnit
)

// alwaysRead names the variables that each front end has always checked. Released programs may set any other variable, or Java
// property, to any value, so these lists must not grow.
var alwaysRead = map[FrontEnd][]string{
	Command: {"thorough"},
	GoTest:  {"seeds", "for", "strategy", "shrink", "workers", "no-faults", "thorough", "keep-going", "no-neighbors", "verbose"},
	JUnit:   {"seeds", "for", "shrink", "workers"},
}

// Forgives reports whether an entry with an invalid value is ignored with a warning. Otherwise that is an error.
func (f FrontEnd) Forgives(e Entry) bool {
	isAmbient := e.Source == Variable || f == JUnit && e.Source.IsShared()
	return isAmbient && !slices.Contains(alwaysRead[f], e.Name)
}

// Ignore takes an entry out of the request, with a warning.
func (r Request) Ignore(e Entry, why string) Request {
	r.Entries = slices.DeleteFunc(slices.Clone(r.Entries), func(other Entry) bool { return other == e })
	r.warnings = append(slices.Clip(r.warnings), e.Ignored(why))
	return r
}
