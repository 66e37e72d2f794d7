package grants

import "github.com/zoobreak/zoobreak/history"

// Held is the state of a thing that one client has at a time.
type Held struct {
	By     int64 // the holder's token; 0: it is free
	Newest int64 // the greatest token so far
}

// Acquire needs a free lock and a token greater than all before it.
func (h Held) Acquire(token int64) (Held, bool) {
	return Held{token, token}, h.By == 0 && token > h.Newest
}

// Release frees the grant with this token and no other, so that a release that takes effect late cannot free a later grant.
func (h Held) Release(token int64) (Held, bool) { return Held{0, h.Newest}, h.By == token }

// Evict takes the lock from its holder.
func (h Held) Evict() (Held, bool) { return Held{0, h.Newest}, h.By != 0 }

// Always is Kind.Alone for a thing that one client has at a time.
func Always(*history.Op) bool { return true }

// Lock is a lock whose grants have tokens.
func Lock() Kind[Held] {
	return Kind[Held]{
		Acquire: func(s Held, op *history.Op) (Held, bool) { return s.Acquire(op.Token) },
		Release: Held.Release,
		Evict:   Held.Evict,
		Alone:   Always,
	}
}
