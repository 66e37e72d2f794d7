package travel

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
)

// What clients have. Besides there is what each believes of a resource.
const (
	seen = "last zxid seen"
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
	who := reports.ClientName(op.Client)
	if op.Kind == history.Wire && op.Name == "closeSession" { // so it knows
		delete(t.sessions.latest, who)
		t.set(who, Session, "closed")
	}
	switch {
	case op.Kind == history.Call:
	case op.Kind == history.Release:
		t.released(who, op.Name)
	case op.Return != op.Call+1 && op.Kind != history.Event:
		t.set(who, waiting(op), "since "+op.CallAt.String())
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

// Passing reports whether a change is only that something was begun, or has come to an end.
func Passing(c Change) bool {
	return strings.HasPrefix(c.What, inFlight) || strings.HasPrefix(c.What, WaitsFor)
}

func (t *traveller) returned(op *history.Op) {
	who := reports.ClientName(op.Client)
	t.set(who, waiting(op), "")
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
func (t *traveller) written(who string, op *history.Op) {
	resource := "resource " + op.Name
	t.set(resource, "value", value(op))
	t.set(resource, "written by", who)
	if op.Token != 0 {
		t.set(resource, "greatest token", fmt.Sprintf("%#x", op.Token))
	}
}

func value(op *history.Op) string { return fmt.Sprintf("%d (version %d)", op.Value, op.Version) }

// heard is what a client learns from the service, of its session and of how far it is.
func (t *traveller) heard(who string, op *history.Op) {
	if op.Zxid > 0 && op.Status != history.Unknown {
		t.set(who, seen, op.Zxid.String())
	}
	switch {
	case op.Name == "session expired" || op.Error == "session expired":
		delete(t.sessions.latest, who)
		t.set(who, Session, "expired, and the client knows")
	case op.Kind == history.Wire && op.Name != "closeSession" && op.Status == history.OK && op.Session != 0:
		t.sessions.latest[who] = op.Session
		t.believes(who)
	}
}

// believes says which session a client takes for open.
func (t *traveller) believes(who string) {
	id := t.sessions.latest[who]
	switch {
	case id == 0:
	case t.sessions.ended[id]:
		t.set(who, Session, id.String()+": "+Overdue)
	default:
		t.set(who, Session, id.String())
	}
}

// grants is what a client Holds, as far as it knows.
type grants []history.Op

func (t *traveller) granted(who string, op *history.Op) {
	t.released(who, op.Name)
	t.held[who] = append(t.held[who], *op)
	t.set(who, Holds, t.held[who].String())
}

func (t *traveller) released(who, name string) {
	t.held[who] = slices.DeleteFunc(t.held[who], func(op history.Op) bool { return op.Name == name })
	t.set(who, Holds, t.held[who].String())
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
