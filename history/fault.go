package history

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Fault is the fault of a plan that a FaultOn, FaultOff or Refused fact is about. Its fields are
// those of fault.Clause, which converts in both directions. A FaultOff ends the FaultOn whose Fault
// has the same value.
//
// A custom fault is recorded under its own kind, and each built-in fault that it injects is recorded
// too. Checkers look only at built-in kinds, so the name of a custom fault cannot affect a verdict.
type Fault struct {
	Kind   string `json:"kind"`
	Who    Target `json:"who"`
	From   Target `json:"from,omitzero"` // From and To are the ends of a link, if Who.Kind is "link"
	To     Target `json:"to,omitzero"`
	OneWay bool   `json:"one_way,omitempty"` // only traffic from From to To is affected

	At  clock.Span `json:"at"`
	For clock.Span `json:"for,omitempty"`
	On  string     `json:"on,omitempty"` // the trigger: the fault began at the Nth event On, of Of
	Nth int        `json:"nth,omitempty"`
	Of  Target     `json:"of,omitzero"`
	// Request is the class of requests to which the trigger was narrowed.
	Request string `json:"request,omitempty"`

	Extra     clock.Span    `json:"extra,omitempty"`
	Shift     time.Duration `json:"shift,omitempty"`
	Percent   int           `json:"percent,omitempty"`
	Bandwidth int           `json:"bandwidth,omitempty"`
	Stage     string        `json:"stage,omitempty"`
	Side      string        `json:"side,omitempty"`
	Surge     bool          `json:"surge,omitempty"`
}

// Target selects hosts as a plan does. Fact.Hosts has the hosts that were selected.
type Target struct {
	Kind  string `json:"kind"`            // server, client, leader, follower, minority, majority, servers, it, link
	Index int    `json:"index,omitempty"` // of a server or a client, from 1
}

// ActionPrefix and the name of an operator's action are the Kind of the Fault that performs it.
const ActionPrefix = "action."

// Is reports whether the fault is of one of the kinds. It is false for a nil Fault.
func (f *Fault) Is(kinds ...string) bool { return f != nil && slices.Contains(kinds, f.Kind) }

// IsGraceful reports whether the fault is a graceful restart.
func (f *Fault) IsGraceful() bool { return f.Is("graceful", "upgrade", "rollback") }

// AffectsClock reports whether the fault changes what a clock shows.
func (f *Fault) AffectsClock() bool {
	return f.Is("clockrate", "clockfreeze", "clockstep", "clockjump")
}

// FaultSpan is one fault from its beginning to its end.
type FaultSpan struct {
	On  *Fact
	Off *Fact // nil if the fault is still active at the end of the log
}

// End returns when the fault ended, or clock.Never.
func (s FaultSpan) End() clock.Instant {
	if s.Off == nil {
		return clock.Never
	}
	return s.Off.At
}

// FaultSpans returns the faults of the log in the order in which they began. An end whose beginning
// is not in the log is ignored.
func (l *Log) FaultSpans() (all []FaultSpan) {
	for i := range l.Facts {
		f := &l.Facts[i]
		if f.Kind != FaultOn && f.Kind != FaultOff {
			continue
		}
		if f.Upgrade(); f.Kind == FaultOn {
			all = append(all, FaultSpan{On: f})
		} else if at := slices.IndexFunc(all, func(s FaultSpan) bool { return s.Off == nil && *s.On.Fault == *f.Fault }); at >= 0 {
			all[at].Off = f
		}
	}
	return all
}
