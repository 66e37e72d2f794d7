package guarantees

import (
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/history"
)

// maxSteps bounds the search. A limit in real time would make the verdict depend on the machine.
const maxSteps = 200_000

// search is one run of Porcupine. Two restrictions keep it from being exponential, and lose no linearization.
//
// A write without a response may take effect at any later time, or never. The model accepts one only where it makes
// a revision that some response reached, that no acknowledged write made, and that no watch contradicts. The others
// are linearized after a final marker, where they have no effect. The expiry of a lease is such a write.
//
// Operations that change nothing and have the same revision commute. The model accepts them in the order of their calls.
type search struct {
	changes              changelog
	answered, unanswered []*call
	open                 map[int64]bool    // the revisions that an unanswered write may have made
	reads                map[int64][]*call // the answered operations that changed nothing, by revision
	explained            map[*call]bool    // answered operations that fit some partial order
	steps                int
}

// state is the store, and how many of the reads of its revision have been linearized.
type state struct {
	store
	reads int
}

// afterMarker is the state after the final marker. No store has revision 0.
var afterMarker state

func newSearch(x *run) *search {
	s := &search{changes: x.changes, answered: x.answered(), open: map[int64]bool{}, reads: map[int64][]*call{}, explained: map[*call]bool{}}
	var highest int64
	for _, c := range s.answered {
		if highest = max(highest, c.out.Revision); isRead(c) {
			s.reads[c.out.Revision] = append(s.reads[c.out.Revision], c)
		}
	}
	for revision := int64(FirstChange); revision <= highest; revision++ {
		if source := x.changes[revision].source; source == nil || source.Name == Watch {
			s.open[revision] = true
		}
	}
	for _, c := range x.calls {
		if c.Name == Grant && c.ok() {
			c = x.expiry(c)
		}
		if c.is(Put, Delete, Txn, Revoke) && !c.ok() && c.Status != history.Fail && s.mayHaveMadeRevision(c) {
			s.unanswered = append(s.unanswered, c)
		}
	}
	return s
}

// isRead leaves out a revocation, whose response does not say whether it deleted any key.
func isRead(c *call) bool { return len(c.out.Events) == 0 && c.Name != Revoke }

// expiry returns the end of a lease, as a revocation without a response that is called when the TTL has passed.
func (x *run) expiry(grant *call) *call {
	op := &history.Op{Name: Revoke, Status: history.Unknown, Call: grant.Call}
	due := grant.CallAt.Add(time.Duration(grant.in.TTL) * time.Second)
	for _, c := range x.calls {
		if c.CallAt < due && !x.fastClocks {
			op.Call = max(op.Call, c.Call)
		}
	}
	return &call{Op: op, in: Request{Lease: grant.out.Lease}}
}

// mayHaveMadeRevision compares values only. A deletion has the empty value.
func (s *search) mayHaveMadeRevision(c *call) bool {
	for revision := range s.open {
		if events := s.changes[revision].events; events == nil || slices.ContainsFunc(events, func(e Event) bool { return e.Value == c.in.Value }) {
			return true
		}
	}
	return false
}

func (s *search) linearizable() bool {
	ops := []porcupine.Operation{{Input: (*call)(nil), Call: math.MaxInt64 - 2, Return: math.MaxInt64 - 1}}
	for _, c := range s.answered {
		ops = append(ops, porcupine.Operation{Input: c, Call: int64(c.Call), Return: int64(c.Return)})
	}
	for _, c := range s.unanswered {
		ops = append(ops, porcupine.Operation{Input: c, Call: int64(c.Call), Return: math.MaxInt64})
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return state{store: emptyStore} },
		Step: func(before, input, _ any) (bool, any) { return s.step(before.(state), input.(*call)) },
		Equal: func(a, b any) bool {
			return a.(state).revision == b.(state).revision && slices.Equal(a.(state).kvs, b.(state).kvs)
		},
	}, ops)
}

func (s *search) step(before state, c *call) (bool, state) {
	if c == nil || before.revision == afterMarker.revision {
		return true, afterMarker
	}
	if !s.due(before, c) {
		return false, before
	}
	if s.steps++; s.steps > maxSteps {
		return false, before
	}
	next, want := before.apply(c.Name, c.in)
	after := state{store: next}
	switch {
	case len(want.Events) > 0 && before.reads < len(s.reads[before.revision]):
		return false, before
	case !c.ok():
		watched := s.changes[next.revision].events
		return len(want.Events) > 0 && (watched == nil || sameEvents(watched, want.Events)), after
	case !fits(c, want):
		return false, before
	case isRead(c):
		after.reads = before.reads + 1
	case len(want.Events) == 0:
		after = before
	}
	s.explained[c] = true
	return true, after
}

// due is a quick test of whether an operation can come next.
func (s *search) due(at state, c *call) bool {
	switch reads := s.reads[at.revision]; {
	case !c.ok():
		return s.open[at.revision+1]
	case isRead(c):
		return at.reads < len(reads) && reads[at.reads] == c
	}
	return c.out.Revision <= at.revision+1
}

func fits(c *call, want Response) bool {
	return c.out.Revision == want.Revision && c.out.Succeeded == want.Succeeded &&
		(c.readsOldRevision() || slices.Equal(c.out.KVs, want.KVs)) && (c.Name == Revoke || sameEvents(c.out.Events, want.Events))
}

// blocker returns the operation at which the search ended: the first in the order of revisions that fits no partial
// order. If each fits some, it is the last to return.
func (s *search) blocker() *call {
	rank := func(c *call) int64 {
		if isRead(c) {
			return 2*c.out.Revision + 1
		}
		return 2 * c.out.Revision
	}
	var first *call
	for _, c := range s.answered {
		if !s.explained[c] && (first == nil || rank(c) < rank(first)) {
			first = c
		}
	}
	if first == nil {
		return slices.MaxFunc(s.answered, byReturn)
	}
	return first
}
