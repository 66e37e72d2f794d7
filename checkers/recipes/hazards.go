package recipes

import (
	"cmp"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// The hazards: what recipes are there to survive. Live reports how often each has occurred, so
// that a mistake and its cure can be compared under the same ones.
const (
	OutcomeUnknown = "outcome unknown"              // a write was sent, and nobody said what became of it
	RetriedWrite   = "write sent again"             // the client's library repeated one by itself
	GaveUp         = "gave up waiting"              // a recipe was told that its caller has had enough
	LostWhileHeld  = "session lost while held"      // the service ended the session of who held something
	LostWhileAsked = "session lost while asked for" // or of who waited for it
	DiedWhileHeld  = "program died while it held"
	PutterGone     = "session lost of who gave something"
	CutWhileAsked  = "disconnected while asked for" // whoever waits, waits for a watch
	Paused         = "program stood still"          // or its clock was wrong
	Contended      = "two wanted the same"          // at one time; no fault is needed
	DiedWhileAsked = "program died while it asked"
	Littered       = "a node of another name" // among those of the recipe
	Crashed        = "server or client died"
	Misdated       = "calendar was wrong"   // of a client; its timeouts were right
	AskedFor       = "asked for while held" // a lock, by somebody who wanted it back
	Remade         = "node deleted and made again"
	MembersChanged = "members came and went"
	ToldLost       = "told of a loss"       // that what is held may be lost, in time or not
	RanOut         = "session ran out"      // the service has heard nothing of a client for too long
	RanOver        = "numbers ran over"     // of sequential nodes: they are negative now
	Swept          = "a directory was gone" // when somebody wanted to make a node in it
)

// What is measured, beside what is judged.
const (
	Herded    = "clients that look at a release"
	Overtaken = "waiters that a grant overtakes"
	Deposed   = "leaders that a fault deposes" // or that the next fault finds deposed
)

// Hazards names them all.
func Hazards() []string {
	return []string{OutcomeUnknown, RetriedWrite, GaveUp, LostWhileHeld, LostWhileAsked, DiedWhileHeld, PutterGone, CutWhileAsked, Paused, Contended, DiedWhileAsked, Littered, Crashed, Misdated, AskedFor, CutWhileIn, Remade, MembersChanged, ToldLost, RanOut, RanOver, Swept}
}

// ByRecipe reports whether an operation is one of a recipe, not of the client that it uses.
func ByRecipe(op *history.Op) bool {
	return op.Kind == history.Acquire || op.Kind == history.Release || op.Kind == history.Recipe
}

// Subject is what an operation of a recipe is about: a lock, a queue.
func Subject(op *history.Op) string {
	return cmp.Or(string(op.Path), op.Name)
}

// countHazards tells a result what has happened.
func countHazards(e *checkers.Evidence, r *checkers.Result) {
	for _, h := range Hazards() {
		r.Threat(h, 0)
	}
	for _, h := range e.Holds() {
		r.Threat(LostWhileHeld, len(e.Lost(h.Acquire.Client, h.Acquire.Return, h.Until)))
		if e.Died.Between(h.Acquire.Client, h.Acquire.Return, h.Until+1) {
			r.Threat(DiedWhileHeld, 1)
		}
	}
	asked := map[string]uint64{} // until when the last operation on each subject went on
	for i := range e.Ops {
		op := &e.Ops[i]
		switch {
		case op.Kind == history.Call:
			countCall(r, op)
		case op.Kind == history.Lost:
			r.Threat(ToldLost, 1)
		case ByRecipe(op):
			countAsked(e, r, op, asked)
		}
	}
	for i := range e.Facts {
		switch f := &e.Facts[i]; {
		case f.Kind == history.Stopped, f.Kind == history.ClientStopped:
			r.Threat(Crashed, 1)
		case f.Kind == history.SessionExpired:
			r.Threat(RanOut, 1)
		case f.Kind == history.FaultOn && deludes(f):
			r.Threat(Paused, 1)
		case f.Kind == history.NodeCreated && strings.Contains(string(f.Path), "--"):
			r.Threat(RanOver, 1)
		case f.Kind == history.FaultOn && misdates(f):
			r.Threat(Misdated, 1)
		}
	}
}

func countCall(r *checkers.Result, op *history.Op) {
	if op.Status == history.Unknown {
		r.Threat(OutcomeUnknown, 1)
	}
	if op.Tries > 1 {
		r.Threat(RetriedWrite, 1)
	}
	if op.Name == "create" && op.Code == wire.NoNode {
		r.Threat(Swept, 1)
	}
}

func countAsked(e *checkers.Evidence, r *checkers.Result, op *history.Op, asked map[string]uint64) {
	r.Threat(LostWhileAsked, len(e.Lost(op.Client, op.Call, checkers.End(op))))
	if e.CutOff(op.Client, op.Call, checkers.End(op)) {
		r.Threat(CutWhileAsked, 1)
	}
	if op.Text == GaveUp {
		r.Threat(GaveUp, 1)
	}
	if op.Return == 0 && died(e, op) {
		r.Threat(DiedWhileAsked, 1)
	}
	if op.Name == "litter" {
		r.Threat(Littered, 1)
	}
	on := Subject(op)
	if asked[on] > op.Call {
		r.Threat(Contended, 1)
	}
	asked[on] = max(asked[on], checkers.End(op))
}

// deludes reports whether a fault makes a program, or a server, believe in another time than
// the others: it stands still, is late, or has a wrong clock.
func deludes(f *history.Fact) bool { return f.Fault.Is("pause", "slowcpu", "clockrate", "clockfreeze") }

// misdates reports whether a fault gives a client another date than the others have.
func misdates(f *history.Fact) bool {
	return f.Fault.Is("clockstep", "clockjump") && (f.Fault.Who.Kind == "client" || f.Hosts != nil && len(f.Hosts.Clients) > 0)
}
