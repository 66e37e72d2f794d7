package guarantees

import (
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// maxSteps bounds the search. A limit in real time would make the verdict depend on the machine.
const maxSteps = 200_000

// Linearizable checks with Porcupine that all responses, with their revisions, fit one sequential store.
func Linearizable() checkers.Checker {
	rule := checkers.Rule{
		ID: "etcd-linearizable", Checker: "etcd-linearizable", Class: outcome.Bug, Severity: checkers.Safety, Threat: memberStopped,
		Quote: "Each operation takes effect at one instant between its call and its return, and each change gets the next revision.",
	}
	return checker(rule, func(calls []call, r *checkers.Result) {
		s := newSearch(calls)
		r.Examined(len(s.answered))
		switch {
		case s.linearizable():
		case s.steps > maxSteps:
			r.Undecided("the search for a linearization reached its limit of steps")
		default:
			c := s.blocker()
			r.Find(rule.ID, c.Name, outcome.Bug, []uint64{c.Call}, "no order of the operations explains that %s returned %s", c, c.Result)
		}
	}, Put, Get, Range, Delete, Txn, Revoke, Watch)
}

// search is one run of Porcupine.
//
// A write without a response may take effect at any later time, or never. Trying each subset of them at each step is
// exponential. So the model accepts one only where it makes a revision that some response reached, that no
// acknowledged write made, and that no watch contradicts. The others are linearized after a final marker, where they have no effect.
type search struct {
	answered, unanswered []call
	acknowledged         map[int64]bool    // revisions made by answered writes
	watched              map[int64][]Event // what watches delivered for a revision
	explained            map[uint64]bool   // answered calls that fit some partial order
	highest              int64             // the highest revision in a response
	steps                int
}

func newSearch(calls []call) *search {
	s := &search{acknowledged: map[int64]bool{}, watched: map[int64][]Event{}, explained: map[uint64]bool{}}
	for _, c := range calls {
		switch {
		case c.Name == Watch:
			for _, events := range byRevision(c.out.Events) {
				s.watched[events[0].Revision] = events
			}
		case c.ok():
			s.answered, s.highest = append(s.answered, c), max(s.highest, c.out.Revision)
			if len(c.out.Events) > 0 {
				s.acknowledged[c.out.Revision] = true
			}
		case c.Name != Get && c.Name != Range:
			s.unanswered = append(s.unanswered, c)
		}
	}
	return s
}

// afterMarker is the state after the final marker. A real store starts at revision 1.
var afterMarker = store{revision: 0}

func (s *search) linearizable() bool {
	ops := []porcupine.Operation{{Input: call{}, Call: math.MaxInt64 - 2, Return: math.MaxInt64 - 1}}
	for _, c := range s.answered {
		ops = append(ops, porcupine.Operation{Input: c, Call: int64(c.Call), Return: int64(c.Return)})
	}
	for _, c := range s.unanswered {
		ops = append(ops, porcupine.Operation{Input: c, Call: int64(c.Call), Return: math.MaxInt64})
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return store{revision: 1} },
		Step: func(state, input, _ any) (bool, any) { return s.step(state.(store), input.(call)) },
		Hash: func(state any) uint64 { return state.(store).hash() },
		Equal: func(a, b any) bool {
			return a.(store).revision == b.(store).revision && slices.Equal(a.(store).kvs, b.(store).kvs)
		},
	}, ops)
}

func (s *search) step(before store, c call) (bool, store) {
	if c.Op == nil || before.revision == afterMarker.revision {
		return true, afterMarker
	}
	if s.steps++; s.steps > maxSteps {
		return false, before
	}
	after, want := before.apply(c.Name, c.in)
	if !c.ok() {
		events, watched := s.watched[after.revision]
		needed := len(want.Events) > 0 && after.revision <= s.highest && !s.acknowledged[after.revision]
		return needed && (!watched || sameEvents(events, want.Events)), after
	}
	// The response to a revocation does not list the keys that it deleted.
	fits := c.out.Revision == want.Revision && c.out.Succeeded == want.Succeeded && slices.Equal(c.out.KVs, want.KVs) &&
		(c.Name == Revoke || sameEvents(c.out.Events, want.Events))
	if fits {
		s.explained[c.Call] = true
	}
	return fits, after
}

// blocker returns the first call to return that fits no partial order. If each fits some, it is the last to return.
func (s *search) blocker() call {
	calls := slices.SortedFunc(slices.Values(s.answered), func(a, b call) int { return int(a.Return) - int(b.Return) })
	if i := slices.IndexFunc(calls, func(c call) bool { return !s.explained[c.Call] }); i >= 0 {
		return calls[i]
	}
	return calls[len(calls)-1]
}
