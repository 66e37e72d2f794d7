package linear

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/grants"
	"github.com/zoobreak/zoobreak/history"
)

type held = grants.Held

// ofGrants returns the model of a thing that clients acquire.
func ofGrants[S comparable](rule checkers.Rule, k grants.Kind[S]) *Model {
	return New(rule, func(e *checkers.Evidence) (all []*Object[S]) {
		for _, o := range k.Objects(e.Log, e.Died) {
			object := &Object[S]{Name: o.Name}
			for _, s := range o.Steps {
				object.Steps = append(object.Steps, (*Step[S])(s))
			}
			all = append(all, object)
		}
		return all
	})
}

// Lock judges locks whose grants have tokens. It has the model of checkers.Lock, and can draw it.
func Lock() *Model { return ofGrants(lockRule, grants.Lock()) }

// HandedLock is Lock for a recipe that hands out what is locked, without being asked.
func HandedLock() *Model {
	k := grants.Lock()
	k.Handed = true
	return ofGrants(lockRule, k)
}

// deep is a lock that its holder may acquire again.
type deep struct {
	held
	Depth int
}

// Reentrant judges re-entrant locks. An inner grant has the token of the outer one, and is released as it is;
// or it has none, and then its release is not in the evidence either.
func Reentrant() *Model {
	return ofGrants(reentrantRule, grants.Kind[deep]{
		Acquire: func(s deep, op *history.Op) (deep, bool) {
			if s.By == op.Token {
				return deep{s.held, s.Depth + 1}, true
			}
			h, free := s.held.Acquire(op.Token)
			return deep{h, 1}, free
		},
		Release: func(s deep, token int64) (deep, bool) {
			if s.By == token && s.Depth > 1 {
				return deep{s.held, s.Depth - 1}, true
			}
			return s.end(token)
		},
		End:   deep.end,
		Alone: grants.Always,
		Again: func(s deep, token int64) (deep, bool) { return s, s.By == token },
	})
}

func (s deep) end(token int64) (deep, bool) {
	h, was := s.held.Release(token)
	return deep{h, 0}, was
}

// shared is what the evidence says of something that others may have as well.
const shared = "shared"

// reading is a lock that one has to write, or many to read.
type reading struct {
	held          // to write; Newest is of all tokens
	Readers set   // their tokens
	Writer  int64 // the greatest token to write so far
}

// ReadWrite judges read-write locks. Who has written and goes on as a reader keeps its token.
func ReadWrite() *Model {
	return ofGrants(rwRule, grants.Kind[reading]{
		Acquire: func(s reading, op *history.Op) (reading, bool) {
			newest := max(s.Newest, op.Token)
			if op.Text == shared {
				return reading{held{Newest: newest}, s.Readers.with(op.Token), s.Writer}, s.By == op.Token || s.By == 0 && op.Token > s.Writer && !s.Readers.has(op.Token)
			}
			return reading{held{By: op.Token, Newest: newest}, "", op.Token}, s.By == 0 && s.Readers == "" && op.Token > s.Newest
		},
		Release: func(s reading, token int64) (reading, bool) {
			if s.Readers.has(token) {
				return reading{s.held, s.Readers.without(token), s.Writer}, true
			}
			h, was := s.held.Release(token)
			return reading{h, s.Readers, s.Writer}, was
		},
		Alone: func(op *history.Op) bool { return op.Text != shared },
	})
}

// Semaphore judges semaphores with a number of permits.
func Semaphore(permits int) *Model {
	return ofGrants(permitsRule, grants.Kind[set]{
		Acquire: func(s set, op *history.Op) (set, bool) {
			return s.with(op.Token), s.size() < permits && !s.has(op.Token)
		},
		Release: func(s set, token int64) (set, bool) { return s.without(token), s.has(token) },
	})
}

// reign is leadership, and a number within the service that leaders hand on to each other.
type reign struct {
	held
	Count int64
	// Unseen is a leader that nobody has told so: somebody was told of it who asked. It has led for a moment.
	Unseen bool
}

// Election judges elections, what leaders count, and what is said of who leads.
func Election() *Model {
	return ofGrants(electionRule, grants.Kind[reign]{
		Acquire: func(s reign, op *history.Op) (reign, bool) { return s.lead(op.Token, false) },
		Release: func(s reign, token int64) (reign, bool) {
			h, was := s.held.Release(token)
			return reign{held: h, Count: s.Count}, was
		},
		Evict: func(s reign) (reign, bool) {
			h, was := s.held.Evict()
			return reign{held: h, Count: s.Count}, was
		},
		Alone: grants.Always,
		Also: func(op *history.Op, token int64, granted bool) func(reign) (reign, bool) {
			switch op.Name {
			case "count":
				return func(s reign) (reign, bool) { return s.count(op, token) }
			case "who leads":
				return func(s reign) (reign, bool) { return s.seen(token, granted) }
			}
			return nil
		},
	})
}

// lead begins a reign. A leader that was never told so may have gone at any time.
func (s reign) lead(token int64, unseen bool) (reign, bool) {
	if s.Unseen {
		s.By = 0
	}
	h, free := s.held.Acquire(token)
	return reign{h, s.Count, unseen}, free
}

// count adds one. Of a count of unknown outcome nobody knows the result.
func (s reign) count(op *history.Op, token int64) (reign, bool) {
	next := reign{s.held, s.Count + 1, s.Unseen}
	return next, s.Newest <= token && (op.Status != history.OK || op.Value == next.Count)
}

// seen is what somebody is told who asks who leads.
func (s reign) seen(token int64, granted bool) (reign, bool) {
	switch {
	case s.By == token:
		return s, true
	case token == 0 && s.Unseen:
		return reign{held: held{Newest: s.Newest}, Count: s.Count}, true
	case token == 0 || granted:
		return s, false
	}
	return s.lead(token, true)
}
