package linear

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// kind says how something changes that clients acquire and release, and lose with their sessions. A grant is
// known by its token.
type kind[S comparable] struct {
	rule    checkers.Rule
	initial S
	acquire func(s S, op *history.Op) (S, bool)
	release func(s S, token int64) (S, bool)
	// end is what becomes of a grant when its session ends; nil: as if it were released.
	end func(s S, token int64) (S, bool)
	// alone reports whether who was granted this is told so only when all earlier grants are over; nil: never.
	alone func(op *history.Op) bool
	// handed says that nobody asks for a grant: programs are told of it when they come to that, which may be long after.
	handed bool
	// again is what it means that who has a grant acquires the same thing, without a token; nil: nothing.
	again func(s S, token int64) (S, bool)
	// evict takes it from whoever has it; nil: nobody can.
	evict func(s S) (S, bool)
	// also returns what another operation about the same thing does, or nil; nil: there is none. A client that died while it
	// made one has not said under which grant; so the token is that of its latest.
	also func(op *history.Op, token int64, granted bool) func(S) (S, bool)
}

// model returns the model of a kind.
func (k kind[S]) model() *Model {
	if k.end == nil {
		k.end = k.release
	}
	return New(k.rule, k.objects)
}

// objects splits the log by what is acquired, in the order of first use.
func (k kind[S]) objects(e *checkers.Evidence) (all []*Object[S]) {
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
			t = &tenancy[S]{kind: k, Evidence: e, latest: map[int]*grant{}, granted: map[int64]*history.Op{}}
			t.object = &Object[S]{Name: name, Initial: k.initial}
			byName[name], inUse = t, append(inUse, t)
		}
		t.ops = append(t.ops, op)
	}
	closing, closed := sessionEnds(e)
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

// sessionEnds returns where the end of each session was first proposed, and where it was first applied then.
func sessionEnds(e *checkers.Evidence) (closing, closed map[wire.SessionID]uint64) {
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
func toldExpired(e *checkers.Evidence) map[wire.SessionID]uint64 {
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
	kind[S]
	*checkers.Evidence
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
		case op.Kind == history.Acquire && op.Status == history.OK && t.granted[op.Token] == nil:
			t.granted[op.Token] = op
		case op.Kind == history.Recipe && op.Name == evicts && op.Status != history.Fail:
			t.evictions = append(t.evictions, op)
		}
	}
	for _, op := range t.ops {
		if g := t.latest[op.Client]; g != nil && t.Died.Between(op.Client, g.Call, op.Call) {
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
	case op.Kind == history.Acquire && g != nil && !g.released && t.again != nil:
		if op.Status == history.OK {
			s := asked(op, "acquire again", func(s S) (S, bool) { return t.again(s, g.Token) })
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
	case op.Name == evicts && t.evict != nil:
		s := asked(op, op.Name, t.evict)
		s.Maybe = true // perhaps nobody had it
		t.add(s)
	case t.also != nil:
		token := op.Token
		if g := t.latest[op.Client]; op.Return == 0 && g != nil {
			token = g.Token
		}
		if do := t.also(op, token, t.granted[token] != nil); do != nil {
			t.add(asked(op, op.Name, do))
		}
	}
}

func (t *tenancy[S]) add(s *Step[S]) { t.object.Steps = append(t.object.Steps, s) }

// acquires is what it does to be told of a grant. A token is that of one client.
func (t *tenancy[S]) acquires(op *history.Op) func(S) (S, bool) {
	if first := t.granted[op.Token]; first.Client != op.Client || first.Session != op.Session {
		return func(s S) (S, bool) { return s, false }
	}
	return func(s S) (S, bool) { return t.acquire(s, op) }
}

// grants is the step of a grant. Of one that was handed out it is known that it came behind the transaction that is its token.
func (t *tenancy[S]) grants(op *history.Op) *Step[S] {
	s := asked(op, "acquire", t.acquires(op))
	if !t.handed {
		return s
	}
	s.Call = 0
	if i := slices.IndexFunc(t.Facts, func(f history.Fact) bool { return f.Kind == history.Applied && f.Zxid == wire.Zxid(op.Token) }); i >= 0 {
		s.Call = min(t.Facts[i].Seq, op.Call)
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
	s := asked(op, "release", func(state S) (S, bool) { return t.release(state, g.Token) })
	if told != 0 && told < op.Return { // nobody knows whether it had given it back by then
		s.Return = checkers.Endless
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
		s := &Step[S]{Does: "the end of session " + g.Session.String(), Call: t.closing[g.Session], Return: checkers.Endless, Maybe: true}
		if closed := t.closed[g.Session]; closed != 0 {
			s.Return = closed
		}
		s.Do = func(state S) (S, bool) {
			ended := false
			for _, token := range tokens {
				if next, held := t.end(state, token); held {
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
	if t.alone == nil {
		return
	}
	type returned struct {
		token int64
		at    uint64
	}
	var over []returned
	for _, g := range t.all {
		if t.alone(g.Op) {
			over = append(over, returned{g.Token, g.Return})
		}
	}
	slices.SortFunc(over, func(a, b returned) int { return cmp.Compare(a.token, b.token) })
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
