package grants

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// Kind says how a thing changes that clients acquire, release, and lose with their sessions. A token identifies a grant.
type Kind[S comparable] struct {
	Acquire func(s S, op *history.Op) (S, bool)
	Release func(s S, token int64) (S, bool)
	// End is what happens to a grant when its session ends; nil: as if it were released.
	End func(s S, token int64) (S, bool)
	// Alone reports whether this grant returns only when all earlier ones are over; nil: never.
	Alone func(op *history.Op) bool
	// Handed says that clients do not ask for grants, and may learn of one long after it was made.
	Handed bool
	// Again is the step of a holder that acquires the same thing without a token; nil: there is none.
	Again func(s S, token int64) (S, bool)
	// Evict takes the thing from its holder; nil: no client can.
	Evict func(s S) (S, bool)
	// Also returns the step of any other operation on the thing, or nil. If the client died during the operation, the token
	// is that of its latest grant.
	Also func(op *history.Op, token int64, granted bool) func(S) (S, bool)
}

// Objects splits the history by what is acquired, in the order of first use.
func (k Kind[S]) Objects(e *history.Log, died history.Deaths) (all []*Object[S]) {
	if k.End == nil {
		k.End = k.Release
	}
	byName := map[string]*tenancy[S]{}
	var inUse []*tenancy[S]
	for i := range e.Ops {
		op := &e.Ops[i]
		name := op.Name
		switch op.Kind {
		case history.Acquire, history.Release, history.Phantom:
		case history.Recipe:
			name = string(op.Path)
		default:
			continue
		}
		t := byName[name]
		if t == nil {
			t = &tenancy[S]{Kind: k, log: e, died: died, latest: map[int]*grant{}, granted: map[int64]*history.Op{}}
			t.object = &Object[S]{Name: name}
			byName[name], inUse = t, append(inUse, t)
		}
		t.ops = append(t.ops, op)
	}
	closing, closed := SessionEnds(e)
	expired := toldExpired(e)
	for _, t := range inUse {
		t.closing, t.closed, t.expired = closing, closed, expired
		t.read()
		if len(t.object.Steps) > 0 {
			all = append(all, t.object)
		}
	}
	return all
}

// SessionEnds returns where the end of each session was first proposed, and where it was first applied then.
func SessionEnds(e *history.Log) (closing, closed map[wire.SessionID]uint64) {
	closing, closed = map[wire.SessionID]uint64{}, map[wire.SessionID]uint64{}
	for i := range e.Facts {
		switch f := &e.Facts[i]; {
		case f.Kind == history.SessionClosing && closing[f.Session] == 0:
			closing[f.Session] = f.Seq
		case f.Kind == history.SessionClosed && closing[f.Session] != 0 && closed[f.Session] == 0:
			closed[f.Session] = f.Seq
		}
	}
	return closing, closed
}

// toldExpired returns where clients were told that their sessions have expired.
func toldExpired(e *history.Log) map[wire.SessionID]uint64 {
	at := map[wire.SessionID]uint64{}
	for i := range e.Ops {
		if op := &e.Ops[i]; op.Kind == history.Event && op.Name == "session expired" && at[op.Session] == 0 {
			at[op.Session] = op.Call
		}
	}
	return at
}

// tenancy is who has had one thing.
type tenancy[S comparable] struct {
	Kind[S]
	log             *history.Log
	died            history.Deaths
	object          *Object[S]
	ops             []*history.Op
	closing, closed map[wire.SessionID]uint64
	expired         map[wire.SessionID]uint64 // where its client was told so
	latest          map[int]*grant            // of each client, in this life
	granted         map[int64]*history.Op     // by token, who was told it first
	all             []*grant                  // in the order of their calls
	loose           []loose[S]
	evictions       []*history.Op // those that may have worked
}

// grant is one that a client was told of.
type grant struct {
	*history.Op
	unsure   bool // something may have ended it since, and told nobody
	released bool // somebody has tried to
}

// loose is a step that ends a grant, and can no longer matter when a later one is known.
type loose[S comparable] struct {
	*Step[S]
	token int64
}

func (t *tenancy[S]) read() {
	for _, op := range t.ops {
		switch {
		case op.Kind == history.Acquire && op.Status == history.OK && (t.granted[op.Token] == nil || op.Return < t.granted[op.Token].Return):
			t.granted[op.Token] = op
		case op.Kind == history.Recipe && op.Name == evicts && op.Status != history.Fail:
			t.evictions = append(t.evictions, op)
		}
	}
	for _, op := range t.ops {
		if g := t.latest[op.Client]; g != nil && t.died.Between(op.Client, g.Call, op.Call) {
			delete(t.latest, op.Client)
		}
		t.see(op)
	}
	t.expire()
	t.narrow()
}

func (t *tenancy[S]) see(op *history.Op) {
	g := t.latest[op.Client]
	switch {
	case op.Kind == history.Recipe:
		t.other(op)
	case op.Kind == history.Release:
		if g != nil {
			t.releases(op, g)
		}
	case op.Kind == history.Acquire && op.Status == history.OK && op.Token > 0 && op.Session != 0:
		t.latest[op.Client] = &grant{Op: op, unsure: g != nil && g.Token == op.Token && g.unsure}
		t.all = append(t.all, t.latest[op.Client])
		t.add(t.grants(op))
	case op.Kind == history.Acquire && g != nil && !g.released && t.Again != nil:
		if op.Status == history.OK {
			s := Asked(op, "acquire again", func(s S) (S, bool) { return t.Again(s, g.Token) })
			s.Maybe = t.mayBeOver(g, op)
			t.add(s)
		}
	default: // the client has no grant that anybody knows of
		delete(t.latest, op.Client)
	}
}

// evicts is how the evidence calls it when somebody takes a thing from whoever has it.
const evicts = "evict"

// other adds what is neither to acquire nor to release.
func (t *tenancy[S]) other(op *history.Op) {
	switch {
	case op.Status == history.Fail:
	case op.Name == evicts && t.Evict != nil:
		s := Asked(op, op.Name, t.Evict)
		s.Maybe = true // perhaps nobody had it
		t.add(s)
	case t.Also != nil:
		token := op.Token
		if g := t.latest[op.Client]; op.Return == 0 && g != nil {
			token = g.Token
		}
		if do := t.Also(op, token, t.granted[token] != nil); do != nil {
			t.add(Asked(op, op.Name, do))
		}
	}
}

func (t *tenancy[S]) add(s *Step[S]) { t.object.Steps = append(t.object.Steps, s) }

// acquires is what it does to be told of a grant. A token is that of one client.
func (t *tenancy[S]) acquires(op *history.Op) func(S) (S, bool) {
	if first := t.granted[op.Token]; first.Client != op.Client || first.Session != op.Session {
		return func(s S) (S, bool) { return s, false }
	}
	return func(s S) (S, bool) { return t.Acquire(s, op) }
}

// grants is the step of a grant. Of one that was handed out it is known that it came behind the transaction that is its token.
func (t *tenancy[S]) grants(op *history.Op) *Step[S] {
	s := Asked(op, "acquire", t.acquires(op))
	if !t.Handed {
		s.Call = held.Requested(op)
		return s
	}
	s.Call = 0
	if i := slices.IndexFunc(t.log.Facts, func(f history.Fact) bool { return f.Kind == history.Applied && f.Zxid == wire.Zxid(op.Token) }); i >= 0 {
		s.Call = min(t.log.Facts[i].Seq, op.Call)
	}
	return s
}

// releases adds a release. Unless its caller was told that it worked, and nothing else can have ended the
// grant before, it need not have done anything.
//
// Who was told that its session has expired gives nothing back: the end of the session does, and that may come later. A
// leader that was replaced while it stood still says so of sessions that live on with the next one.
func (t *tenancy[S]) releases(op *history.Op, g *grant) {
	told := t.expired[g.Session]
	if told != 0 && told < op.Call {
		g.released, g.unsure = true, true
		return
	}
	s := Asked(op, "release", func(state S) (S, bool) { return t.Release(state, g.Token) })
	if told != 0 && told < op.Return { // nobody knows whether it had given it back by then
		s.Return = endless
	}
	s.Maybe = s.Maybe || t.mayBeOver(g, op)
	g.released, g.unsure = true, g.unsure || op.Status != history.OK
	t.add(s)
	if s.Maybe {
		t.loose = append(t.loose, loose[S]{s, g.Token})
	}
}

// mayBeOver reports whether a grant may have ended, without its owner, before an operation did.
func (t *tenancy[S]) mayBeOver(g *grant, op *history.Op) bool {
	closing := t.closing[g.Session]
	return g.unsure || closing != 0 && closing < op.Return || slices.ContainsFunc(t.evictions, func(by *history.Op) bool {
		return by.Call < op.Return && (by.Status != history.OK || g.Call < by.Return)
	})
}

// expire adds the end of each session that was granted something: between its proposal and its first application.
func (t *tenancy[S]) expire() {
	done := map[wire.SessionID]bool{}
	for _, g := range t.all {
		if t.closing[g.Session] == 0 || done[g.Session] {
			continue
		}
		done[g.Session] = true
		var tokens []int64
		for _, other := range t.all {
			if other.Session == g.Session {
				tokens = append(tokens, other.Token)
			}
		}
		s := &Step[S]{Does: "the end of session " + g.Session.String(), Call: t.closing[g.Session], Return: endless, Maybe: true}
		if closed := t.closed[g.Session]; closed != 0 {
			s.Return = closed
		}
		s.Do = func(state S) (S, bool) {
			ended := false
			for _, token := range tokens {
				if next, held := t.End(state, token); held {
					state, ended = next, true
				}
			}
			return state, ended
		}
		t.add(s)
		t.loose = append(t.loose, loose[S]{s, slices.Max(tokens)})
	}
}

// narrow ends every release and expiry where it can no longer matter: once somebody was granted a thing alone,
// all earlier grants are over, whatever ended them. The answer stays the same, and steps without an end, which make
// the search explode, are rare.
func (t *tenancy[S]) narrow() {
	if t.Alone == nil {
		return
	}
	type returned struct {
		token int64
		at    uint64
	}
	var over []returned
	for _, g := range t.all {
		if t.Alone(g.Op) {
			over = append(over, returned{g.Token, g.Return})
		}
	}
	sorting.Func(over, func(a, b returned) int { return cmp.Compare(a.token, b.token) })
	for i := len(over) - 2; i >= 0; i-- {
		over[i].at = min(over[i].at, over[i+1].at)
	}
	for _, s := range t.loose {
		i, _ := slices.BinarySearchFunc(over, s.token+1, func(r returned, token int64) int { return cmp.Compare(r.token, token) })
		if i < len(over) {
			s.Return = min(s.Return, max(s.Call, over[i].at))
		}
	}
}
