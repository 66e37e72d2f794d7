package outcome

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Declared is what the real processes of each role declared, in one run or in many. It is sorted by role.
type Declared []RoleDeclared

// RoleDeclared is what the processes of one role declared. A role that declared nothing has only its name.
type RoleDeclared struct {
	Role   string `json:"role"`
	Server bool   `json:"server,omitempty"`
	// Kinds counts the declarations by their first word, such as "acquired". An assertion of an SDK counts as its kind.
	Kinds      map[string]int `json:"kinds,omitempty"`
	Ignored    []Ignored      `json:"ignored,omitempty"`    // one for each reason, sorted by it
	Assertions []Assertion    `json:"assertions,omitempty"` // sorted by name, then kind
}

// Ignored is the lines that looked like declarations, and did not count for one reason.
type Ignored struct {
	Reason  IgnoreReason `json:"reason"`
	Count   int          `json:"count"`
	Example string       `json:"example"`           // the least of the lines, so that the order of runs does not matter
	Problem string       `json:"problem,omitempty"` // what is wrong with the example, and what to write
}

// IgnoreReason is why a line did not count.
type IgnoreReason string

// The reasons. Source code that a traceback or a shell's trace quotes is not counted as ignored.
const (
	Unreadable  IgnoreReason = "unreadable"    // it is misspelled, or has the wrong arguments
	NotAMessage IgnoreReason = "not-a-message" // it is in the middle of other text, not the message of a logger
	Ambiguous   IgnoreReason = "ambiguous"     // its data cannot be told from a logger's fields
	TooMany     IgnoreReason = "too-many"      // its role has too many names of assertions
)

// AssertionKind is what an assertion demands.
type AssertionKind string

// The kinds of assertions.
const (
	Always      AssertionKind = "always"
	Sometimes   AssertionKind = "sometimes"
	Reachable   AssertionKind = "reachable"
	Unreachable AssertionKind = "unreachable"
)

// Assertion is the tally of one assertion. Both counts are 0 if it is only known, from a catalog or a pattern.
type Assertion struct {
	Kind  AssertionKind `json:"kind"`
	Name  string        `json:"name"`
	Place string        `json:"place,omitempty"` // FILE:LINE, if an SDK has reported it
	True  int           `json:"true,omitempty"`  // how often it held, or a Reachable was reached
	False int           `json:"false,omitempty"` // how often it did not, or an Unreachable was reached
	// Optional says that it need not be reached. An Unreachable always is optional.
	Optional bool `json:"optional,omitempty"`
}

// Add returns the sum of both. It changes neither.
func (d Declared) Add(more Declared) Declared {
	return sum(d, more, func(a, b RoleDeclared) int { return cmp.Compare(a.Role, b.Role) }, addRoles)
}

func addRoles(a, b RoleDeclared) RoleDeclared {
	total := RoleDeclared{Role: a.Role, Server: a.Server || b.Server, Kinds: map[string]int{}}
	for _, kinds := range []map[string]int{a.Kinds, b.Kinds} {
		for kind, n := range kinds { //tidy:order-free it only adds
			total.Kinds[kind] += n
		}
	}
	total.Ignored = sum(a.Ignored, b.Ignored, func(a, b Ignored) int { return cmp.Compare(a.Reason, b.Reason) }, addIgnored)
	total.Assertions = sum(a.Assertions, b.Assertions, compareAssertions, addAssertions)
	return total
}

func addIgnored(a, b Ignored) Ignored {
	if b.Example < a.Example {
		a, b = b, a
	}
	a.Count += b.Count
	return a
}

func compareAssertions(a, b Assertion) int {
	return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
}

func addAssertions(a, b Assertion) Assertion {
	a.True, a.False, a.Optional, a.Place = a.True+b.True, a.False+b.False, a.Optional && b.Optional, max(a.Place, b.Place)
	return a
}

// sum returns the elements of both lists in order, with those that compare equal added up.
func sum[T any](a, b []T, compare func(T, T) int, add func(T, T) T) (total []T) {
	all := slices.Concat(a, b)
	sorting.Stable(all, compare)
	for _, x := range all {
		if last := len(total) - 1; last >= 0 && compare(total[last], x) == 0 {
			total[last] = add(total[last], x)
		} else {
			total = append(total, x)
		}
	}
	return total
}

// Assertions returns the tallies of all roles together: an assertion in shared code may hold in any of them.
func (d Declared) Assertions() (all []Assertion) {
	for _, r := range d {
		all = sum(all, r.Assertions, compareAssertions, addAssertions)
	}
	return all
}

// NeverHeld returns the assertions that should have held at least once, and did not. An Always that failed is a finding,
// so it is not among them.
func (d Declared) NeverHeld() []Assertion {
	return slices.DeleteFunc(d.Assertions(), func(a Assertion) bool {
		return a.True > 0 || a.Optional || a.Kind == Always && a.False > 0
	})
}
