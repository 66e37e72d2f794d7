package travel

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// What clients have. Besides there is what each believes of a resource.
const (
	seen        = "last zxid seen"
	runsVersion = "version"   // also of a server
	election    = "election " // followed by its path
)

// What clients have, as far as they know: what was acquired and not released, and the session.
const (
	Holds   = "holds"
	Session = "session"
	Lease   = "lease"
	Program = "program" // runs, is down, or has exited
)

// Exited is the Program of a client that has ended by itself.
const Exited = "exited"

// Overdue is what a client believes of a session that the servers have ended.
const Overdue = "the servers have ended it, and it does not know"

// client records the start and the end of a client's program, and its lease.
func (t *traveller) client(f *history.Fact) {
	switch who := actor.Process(f.Client); {
	case f.Kind == history.LeaseGranted && f.Guest != nil:
		t.setState(who, Lease, "until "+f.Guest.Since.Add(f.Guest.TTL).String(), actor.Leased)
	case f.Kind == history.VersionStarted:
		t.set(who, runsVersion, string(f.Version))
	case f.Kind == history.ClientStarted:
		t.set(who, Program, "runs")
	case f.Kind == history.ClientStopped:
		t.abandonSession(who)
		t.forget(who)
		t.setState(who, Program, Down, actor.Down)
	case f.Kind == history.Returned && f.Client > 0: // a hold ends by itself, unless a goroutine keeps it
		t.abandonSession(who)
		t.forget(who, actor.Holding, actor.Elected)
		t.setState(who, Program, Exited, actor.Exited)
	}
}

func (t *traveller) called(op *history.Op) {
	who := actor.Process(op.Client)
	if op.Kind == history.Wire && op.Name == closeSession { // the client knows that its session ends
		delete(t.sessions.latest, who)
		t.set(who, Session, "closed")
	}
	switch {
	case op.Kind == history.Call, op.Kind == history.Release:
	case op.Return != op.Call+1 && op.Kind != history.Event:
		t.setState(who, waiting(op), "since "+op.CallAt.String(), actor.Waiting)
	}
}

// waiting names an operation as something that has not ended. Calls of a library are left out: the
// requests that they become say it.
func waiting(op *history.Op) string {
	s := strings.TrimSpace(op.Name + " " + string(op.Path))
	switch op.Kind {
	case history.Probe:
		return WaitsFor + "the service"
	case history.Wire:
		return inFlight + s
	case history.Acquire, history.Release, history.EffectRead, history.EffectWrite:
		return WaitsFor + strings.TrimPrefix(string(op.Kind), "effect.") + " " + s
	}
	return WaitsFor + s
}

const (
	inFlight = "in flight: "
	WaitsFor = "waits for "
)

// Passing reports whether a change is only the beginning or the end of an operation.
func Passing(c Change) bool { return c.State == actor.Waiting }

func (t *traveller) returned(op *history.Op) {
	who := actor.Process(op.Client)
	t.setState(who, waiting(op), "", actor.Waiting)
	if op.Kind == history.Wire || op.Kind == history.Event {
		t.heard(who, op)
		return
	}
	switch {
	case op.Kind == history.EffectWrite && op.Status != history.Fail && op.Version > 0: // also without an answer
		t.set(who, "wrote "+op.Name, value(op))
		t.written(who, op)
	case op.Status != history.OK:
	case op.Kind == history.EffectRead:
		t.set(who, "read "+op.Name, value(op))
	}
}

// written is what a resource outside the service has from then on.
func (t *traveller) written(who actor.Actor, op *history.Op) {
	resource := actor.Actor{Kind: actor.Resource, Name: op.Name}
	t.setState(resource, "value", value(op), actor.Value)
	t.set(resource, "written by", who.NameIn(t.log))
	if op.Token != 0 {
		t.set(resource, "greatest token", fmt.Sprintf("%#x", op.Token))
	}
}

func value(op *history.Op) string { return fmt.Sprintf("%d (version %d)", op.Value, op.Version) }

// holdsByPosition returns the holds that begin or end at each position.
func holdsByPosition(log *history.Log) map[uint64][]*held.Hold {
	at := map[uint64][]*held.Hold{}
	for _, h := range held.Of(log).Holds() {
		at[h.From] = append(at[h.From], h)
		at[h.Until] = append(at[h.Until], h)
	}
	return at
}

// showHolds records what the processes hold whose holds begin or end at a position.
func (t *traveller) showHolds(pos uint64) {
	for _, h := range t.holds[pos] {
		switch who := actor.Process(h.Client); {
		case !h.Election:
			t.locks[who] = slices.DeleteFunc(append(t.locks[who], h), func(o *held.Hold) bool { return o.Until <= pos })
			t.setState(who, Holds, locksText(t.locks[who]), actor.Holding)
		case h.From == pos:
			t.setState(who, election+h.Name, "leads "+h.Name, actor.Elected)
		default:
			t.setState(who, election+h.Name, "", actor.Elected)
		}
	}
}

func locksText(locks []*held.Hold) string {
	var all []string
	for _, h := range locks {
		s := cmp.Or(h.Name, "a lock")
		if h.Token != 0 {
			s += fmt.Sprintf(" (token %#x)", h.Token)
		}
		all = append(all, s)
	}
	return strings.Join(all, ", ")
}
