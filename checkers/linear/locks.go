package linear

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// held is a thing that one client has at a time.
type held struct {
	By     int64 // the token of who has it; 0: nobody
	Newest int64 // the greatest token so far
}

func (h held) acquire(token int64) (held, bool) {
	return held{token, token}, h.By == 0 && token > h.Newest
}

// release frees the grant with a token and no other, so that one that takes effect late cannot free what was
// granted since.
func (h held) release(token int64) (held, bool) { return held{0, h.Newest}, h.By == token }

func (h held) evict() (held, bool) { return held{0, h.Newest}, h.By != 0 }

// always is alone for what one client has at a time.
func always(*history.Op) bool { return true }

// Lock judges locks whose grants have tokens: checkers.Lock, by the engine of all models.
func Lock() *Model { return locks(lockRule).model() }

// HandedLock is Lock for a recipe that hands out what is locked: who gets something has not asked for it.
func HandedLock() *Model {
	k := locks(lockRule)
	k.handed = true
	return k.model()
}

func locks(rule checkers.Rule) kind[held] {
	return kind[held]{
		rule:    rule,
		acquire: func(s held, op *history.Op) (held, bool) { return s.acquire(op.Token) },
		release: held.release,
		evict:   held.evict,
		alone:   always,
	}
}

// deep is a lock that its holder may acquire again.
type deep struct {
	held
	Depth int
}

// Reentrant judges re-entrant locks. An inner grant has the token of the outer one, and is released as it is;
// or it has none, and then its release is not in the evidence either.
func Reentrant() *Model {
	return kind[deep]{
		rule: reentrantRule,
		acquire: func(s deep, op *history.Op) (deep, bool) {
			if s.By == op.Token {
				return deep{s.held, s.Depth + 1}, true
			}
			h, free := s.held.acquire(op.Token)
			return deep{h, 1}, free
		},
		release: func(s deep, token int64) (deep, bool) {
			if s.By == token && s.Depth > 1 {
				return deep{s.held, s.Depth - 1}, true
			}
			return s.end(token)
		},
		end:   deep.end,
		alone: always,
		again: func(s deep, token int64) (deep, bool) { return s, s.By == token },
	}.model()
}

func (s deep) end(token int64) (deep, bool) {
	h, was := s.held.release(token)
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
	return kind[reading]{
		rule: rwRule,
		acquire: func(s reading, op *history.Op) (reading, bool) {
			newest := max(s.Newest, op.Token)
			if op.Text == shared {
				return reading{held{0, newest}, s.Readers.with(op.Token), s.Writer}, s.By == op.Token || s.By == 0 && op.Token > s.Writer && !s.Readers.has(op.Token)
			}
			return reading{held{op.Token, newest}, "", op.Token}, s.By == 0 && s.Readers == "" && op.Token > s.Newest
		},
		release: func(s reading, token int64) (reading, bool) {
			if s.Readers.has(token) {
				return reading{s.held, s.Readers.without(token), s.Writer}, true
			}
			h, was := s.held.release(token)
			return reading{h, s.Readers, s.Writer}, was
		},
		alone: func(op *history.Op) bool { return op.Text != shared },
	}.model()
}

// Semaphore judges semaphores with a number of permits.
func Semaphore(permits int) *Model {
	return kind[set]{
		rule: permitsRule,
		acquire: func(s set, op *history.Op) (set, bool) {
			return s.with(op.Token), s.size() < permits && !s.has(op.Token)
		},
		release: func(s set, token int64) (set, bool) { return s.without(token), s.has(token) },
	}.model()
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
	return kind[reign]{
		rule:    electionRule,
		acquire: func(s reign, op *history.Op) (reign, bool) { return s.lead(op.Token, false) },
		release: func(s reign, token int64) (reign, bool) {
			h, was := s.held.release(token)
			return reign{held: h, Count: s.Count}, was
		},
		evict: func(s reign) (reign, bool) {
			h, was := s.held.evict()
			return reign{held: h, Count: s.Count}, was
		},
		alone: always,
		also: func(op *history.Op, token int64, granted bool) func(reign) (reign, bool) {
			switch op.Name {
			case "count":
				return func(s reign) (reign, bool) { return s.count(op, token) }
			case "who leads":
				return func(s reign) (reign, bool) { return s.seen(token, granted) }
			}
			return nil
		},
	}.model()
}

// lead begins a reign. A leader that was never told so may have gone at any time.
func (s reign) lead(token int64, unseen bool) (reign, bool) {
	if s.Unseen {
		s.By = 0
	}
	h, free := s.held.acquire(token)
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
		return reign{held: held{0, s.Newest}, Count: s.Count}, true
	case token == 0 || granted:
		return s, false
	}
	return s.lead(token, true)
}
