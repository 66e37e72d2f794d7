package lines

import (
	"cmp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// tally counts what all incarnations of a process declare.
type tally struct {
	kinds      map[string]int
	ignored    []outcome.Ignored
	assertions []outcome.Assertion
	index      map[assertionKey]int // into assertions

	unreadable *UnreadableAssertion // the first
	incomplete []*SDKStream         // the streams that are in the middle of a record
}

// UnreadableAssertion is output that may be a failed assertion.
type UnreadableAssertion struct {
	Text, Problem string
}

type assertionKey struct {
	kind outcome.AssertionKind
	name string
}

// maxAssertions bounds the tallies of a program that puts data into its names.
const maxAssertions = 5000

func newTally() *tally { return &tally{kinds: map[string]int{}, index: map[assertionKey]int{}} }

func (t *tally) ignore(reason outcome.IgnoreReason, line, problem string) {
	for i := range t.ignored {
		if t.ignored[i].Reason == reason {
			t.ignored[i].Count++
			return
		}
	}
	t.ignored = append(t.ignored, outcome.Ignored{Reason: reason, Count: 1, Example: shorten(line, 200), Problem: problem})
}

// ignoreAssertion is ignore for a line that may be a failed assertion.
func (t *tally) ignoreAssertion(line, problem string) {
	t.ignore(outcome.Unreadable, line, problem)
	if t.unreadable == nil {
		t.unreadable = &UnreadableAssertion{shorten(line, 200), problem}
	}
}

func (t *tally) trackIncomplete(s *SDKStream) {
	t.incomplete = slices.DeleteFunc(t.incomplete, func(other *SDKStream) bool { return other == s })
	if len(s.pending) > 0 {
		t.incomplete = append(t.incomplete, s)
	}
}

// Unreadable returns the first unreadable assertion of all incarnations, or nil. Call it when the run is over: a record that
// is still incomplete counts too.
func (r *Reader) Unreadable() *UnreadableAssertion {
	if t := r.tally; t.unreadable == nil && len(t.incomplete) > 0 {
		return &UnreadableAssertion{shorten(strings.TrimSpace(string(t.incomplete[0].pending)), 200), "it is not a complete JSON object"}
	}
	return r.tally.unreadable
}

// count adds an evaluation, or only makes an assertion known. It reports whether there was room for it.
func (t *tally) count(a assertion) bool {
	i, known := t.index[a.assertionKey]
	if !known && len(t.assertions) == maxAssertions {
		t.ignore(outcome.TooMany, string(a.kind)+" "+a.name, "there are too many names; put what varies into the details")
		return false
	}
	if !known {
		i, t.index[a.assertionKey] = len(t.assertions), len(t.assertions)
		t.assertions = append(t.assertions, outcome.Assertion{Kind: a.kind, Name: a.name, Optional: a.optional || a.kind == outcome.Unreachable})
	}
	x := &t.assertions[i]
	switch x.Place = cmp.Or(x.Place, a.place); {
	case !a.evaluated:
	case a.holds:
		x.True++
	default:
		x.False++
	}
	return true
}

// Declared returns what this incarnation and the earlier ones have declared, under the name of their role.
func (r *Reader) Declared(role string) outcome.Declared {
	own := outcome.RoleDeclared{Role: role, Server: r.isServer, Kinds: r.tally.kinds, Ignored: r.tally.ignored, Assertions: r.tally.assertions}
	return outcome.Declared{{Role: role}}.Add(outcome.Declared{own}) // a sum is sorted, and shares no memory
}

func shorten(text string, limit int) string {
	clipped := printable.Clip(text, limit, "?")
	if len(text) > limit {
		clipped += "..."
	}
	return clipped
}
