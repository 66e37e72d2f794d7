package record

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The statements about a user's properties. The methods of guest.Process with the same names say what each one promises.
type (
	// Eventually has a Name and Holds.
	Eventually recorded.Statement
	// Within has a Name, an ID, a Limit and DuringFaults.
	Within recorded.Statement
	// Happened has a Name and an ID.
	Happened recorded.Statement
	// Unreadable is a statement that cannot be read.
	Unreadable struct {
		Kind history.FactKind
		Text string // after its first word
	}
)

// Only changes are recorded, because programs state a condition in a polling loop.
func (s Eventually) apply(r *Recorder) {
	if held, stated := r.conditions[s.Name]; !stated || held != s.Holds {
		r.conditions[s.Name] = s.Holds
		r.state(factkind.DeclaredEventually, recorded.Statement(s))
	}
}

func (s Within) apply(r *Recorder)   { r.state(factkind.DeclaredWithin, recorded.Statement(s)) }
func (s Happened) apply(r *Recorder) { r.state(factkind.DeclaredHappened, recorded.Statement(s)) }

// It may have ended a condition, whose next statement then counts even if it has the former value.
func (s Unreadable) apply(r *Recorder) {
	clear(r.conditions)
	Fact{Kind: s.Kind, Guest: &history.Guest{Data: s.Text}}.apply(r)
}

func (r *Recorder) state(kind history.FactKind, s recorded.Statement) {
	s.ID = history.Abridge([]byte(s.ID))
	Fact{Kind: kind, Guest: &history.Guest{Statement: &s}}.apply(r)
}
