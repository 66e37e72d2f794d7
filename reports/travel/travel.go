package travel

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// Moment is one event, and what is different from then on.
type Moment struct {
	reports.Step
	Host    string // where it happens: "server 1", "client A", Faults
	Changes []Change
	Fact    *history.Fact // nil if the event is an operation

	Place  actor.Actor // Host as a typed value
	Number int         // in a Model, that of the step which it is; otherwise 0
}

// Change is one thing that has another value now. Without one it is gone.
type Change struct {
	Of   string // "server 1", "client A", "resource db", "tree of server 1", Faults
	What string // "role", or a path
	Now  string

	Owner actor.Actor // Of as a typed value
	State actor.State // what Now means
	Fault *Fault      // that begins here
}

// Order is how what somebody has is best listed; what else there is comes behind it.
var Order = []string{Role, epoch, promised, logEnd, committed, applied, openSessions, readOnly, configuration, Program, Session, Holds, seen, "value", "written by", "greatest token"}

// Faults is whose state are the faults that are under way.
const Faults = "faults"

var faults = actor.Actor{Kind: actor.Faults}

// State is all that is known of a moment: of whom, what, and its value.
type State map[string]map[string]string

// Apply makes the state that of the next moment.
func (s State) Apply(changes []Change) {
	for _, c := range changes {
		if s[c.Of] == nil {
			s[c.Of] = map[string]string{}
		}
		s[c.Of][c.What] = c.Now
		if c.Now == "" {
			delete(s[c.Of], c.What)
		}
	}
}

// Span is a value from the event that set it up to the one that ended it, or the last of all.
type Span struct {
	Change
	From, To int
	Endless  bool // no event ended it
}

// Spans returns every value that anybody had, in the order in which they began.
func Spans(moments []Moment) (all []Span) {
	open := map[[2]string]int{}
	for i, m := range moments {
		for _, c := range m.Changes {
			key := [2]string{c.Of, c.What}
			if n, lasts := open[key]; lasts {
				all[n].To, all[n].Endless = i, false
				delete(open, key)
			}
			if c.Now != "" {
				open[key] = len(all)
				all = append(all, Span{c, i, len(moments) - 1, true})
			}
		}
	}
	return all
}

// Whats returns what somebody has, in the order in which it is best read.
func (s State) Whats(of string) []string {
	rank := func(what string) int {
		if n := slices.Index(Order, what); n >= 0 {
			return n
		}
		return len(Order)
	}
	all := sortedKeys(s[of])
	sorting.Stable(all, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	return all
}

// Find returns the moment at a position, or the last one before it: a step of a story may be a call that
// is told here as the request which it became.
func Find(moments []Moment, pos uint64) int {
	i, found := slices.BinarySearchFunc(moments, pos, func(m Moment, pos uint64) int { return cmp.Compare(m.Pos, pos) })
	if !found && i > 0 {
		return i - 1
	}
	return i
}

// Behind returns what there is behind the first n moments.
func Behind(moments []Moment, n int) State {
	s := State{}
	for _, m := range moments[:n] {
		s.Apply(m.Changes)
	}
	return s
}

// Moments returns every event of the finding's history, in order.
func Moments(f reports.Finding) []Moment {
	var all []Moment
	for _, s := range reports.Events(f) {
		all = append(all, Moment{Step: s})
	}
	if len(all) == 0 {
		return nil
	}
	t := newTraveller(f.Outcome.History)
	t.custom = f.Custom()
	at := 0
	for _, r := range records(f.Outcome.History) {
		for at+1 < len(all) && all[at+1].Pos <= r.toldAt() {
			at++
		}
		if all[at].Pos == r.pos {
			all[at].Place, all[at].Host, all[at].Fact = r.host(), r.host().NameIn(t.log), r.fact
		}
		t.changes = nil
		t.record(r)
		all[at].Changes = append(all[at].Changes, t.changes...)
	}
	return all
}

// record is the begin or the end of an operation, or a fact.
type record struct {
	pos     uint64
	op      *history.Op
	returns bool
	fact    *history.Fact
}

// toldAt is the position of the event that tells the record. An operation with nothing between its call and its return is
// one event: a release at its call, and any other at its return.
func (r record) toldAt() uint64 {
	if op := r.op; op != nil && op.Return == op.Call+1 && op.Kind != history.Release {
		return op.Return
	}
	return r.pos
}

func (r record) host() actor.Actor {
	switch {
	case r.op != nil:
		return actor.Process(r.op.Client)
	case r.fact.Server > 0:
		return actor.ServerNumber(r.fact.Server)
	case r.fact.Client != 0 || actor.IsOfProcess(r.fact):
		return actor.Process(r.fact.Client)
	}
	return faults
}

func records(log *history.Log) []record {
	var all []record
	for i := range log.Ops {
		op := &log.Ops[i]
		all = append(all, record{pos: op.Call, op: op})
		if op.Return != 0 {
			all = append(all, record{pos: op.Return, op: op, returns: true})
		}
	}
	for i := range log.Facts {
		all = append(all, record{pos: log.Facts[i].Seq, fact: &log.Facts[i]})
	}
	sorting.Stable(all, func(a, b record) int { return cmp.Compare(a.pos, b.pos) })
	return all
}

// traveller goes through a history and notes what changes.
type traveller struct {
	log      *history.Log
	state    State
	meaning  map[[2]string]actor.State // of each value, by Change.Of and Change.What
	changes  []Change                  // by the record that it is at
	trees    *trees
	sessions *sessions
	faults   map[*history.Fact][]*Fault   // see faultsByFact
	holds    map[uint64][]*held.Hold      // see holdsByPosition
	locks    map[actor.Actor][]*held.Hold // that are shown now
	custom   bool                         // the service is not ZooKeeper
}

func newTraveller(log *history.Log) *traveller {
	return &traveller{
		log: log, state: State{}, meaning: map[[2]string]actor.State{}, trees: newTrees(log), sessions: newSessions(log),
		faults: faultsByFact(log), holds: holdsByPosition(log), locks: map[actor.Actor][]*held.Hold{},
	}
}

// set records a value that no report treats specially.
func (t *traveller) set(of actor.Actor, what, now string) { t.setState(of, what, now, actor.Other) }

// setState records a value with its meaning.
func (t *traveller) setState(of actor.Actor, what, now string, state actor.State) {
	t.change(Change{Owner: of, What: what, Now: now, State: state})
}

// change records a value, if it differs from the one before.
func (t *traveller) change(c Change) {
	c.Of = c.Owner.NameIn(t.log)
	if t.state[c.Of][c.What] == c.Now {
		return
	}
	t.state.Apply([]Change{c})
	t.changes = append(t.changes, c)
	t.meaning[[2]string{c.Of, c.What}] = c.State
}

// forget removes the values of an actor, except those of some states and the sessions that outlive it.
func (t *traveller) forget(of actor.Actor, except ...actor.State) {
	for _, what := range sortedKeys(t.state[of.NameIn(t.log)]) {
		state := t.meaning[[2]string{of.NameIn(t.log), what}]
		if state != actor.InSession && !slices.Contains(except, state) {
			t.setState(of, what, "", state)
		}
	}
}

func (t *traveller) record(r record) {
	switch {
	case r.fact != nil && r.fact.Server > 0:
		t.showFaults(r.fact)
		t.server(r.fact)
	case r.fact != nil:
		t.showFaults(r.fact)
		t.client(r.fact)
	case r.returns:
		t.returned(r.op)
	default:
		t.called(r.op)
	}
	t.showHolds(r.pos)
}
