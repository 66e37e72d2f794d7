package travel

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// What clients have. Besides there is what each believes of a resource.
const (
	seen     = "last zxid seen"
	election = "election " // followed by its path
)

// What clients have, as far as they know: what was acquired and not released, and the session.
const (
	Holds   = "holds"
	Session = "session"
	Lease   = "lease"
	Program = "program" // runs, or is down
)

// Overdue is what a client believes of a session that the servers have ended.
const Overdue = "the servers have ended it, and it does not know"

func (t *traveller) called(op *history.Op) {
	who := actor.Process(op.Client)
	if op.Kind == history.Wire && op.Name == closeSession { // the client knows that its session ends
		delete(t.sessions.latest, who)
		t.set(who, Session, "closed")
	}
	switch {
	case op.Kind == history.Call:
	case op.Kind == history.Release:
		t.released(who, op.Name)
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
	case op.Kind == history.Lost:
		t.released(who, op.Name)
	case op.Kind == history.EffectWrite && op.Status != history.Fail && op.Version > 0: // also without an answer
		t.set(who, "wrote "+op.Name, value(op))
		t.written(who, op)
	case op.Status != history.OK:
	case op.Kind == history.Acquire, op.Kind == history.Phantom:
		t.granted(who, op)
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

// grants is what a client Holds, as far as it knows.
type grants []history.Op

func (t *traveller) granted(who actor.Actor, op *history.Op) {
	t.released(who, op.Name)
	t.held[who] = append(t.held[who], *op)
	t.setState(who, Holds, t.held[who].String(), actor.Holding)
}

func (t *traveller) released(who actor.Actor, name string) {
	t.held[who] = slices.DeleteFunc(t.held[who], func(op history.Op) bool { return op.Name == name })
	t.setState(who, Holds, t.held[who].String(), actor.Holding)
}

func (g grants) String() string {
	var all []string
	for _, op := range g {
		s := op.Name
		if op.Token != 0 {
			s += fmt.Sprintf(" (token %#x)", op.Token)
		}
		all = append(all, s)
	}
	return strings.Join(all, ", ")
}
