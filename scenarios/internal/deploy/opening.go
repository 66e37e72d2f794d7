package deploy

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// opening is how an action meets an outage of the leader.
type opening struct {
	kind       fault.Kind
	interrupts bool // the outage begins just after the action, and not before it
}

// openings take turns. Every other one is an action during a partition, the only outage in which both sides go on deciding.
var openings = []opening{
	{fault.Isolate, false}, {fault.Kill, true},
	{fault.Isolate, false}, {fault.Pause, false},
	{fault.Isolate, false}, {fault.Isolate, true},
	{fault.Isolate, false}, {fault.Kill, false},
}

// OpenWithAction makes a plan begin with an action and an outage of the leader that nobody has noticed yet. They replace
// the faults that would have begun before that outage ends. Consecutive turns give each action each opening.
//
// Most systems refuse a switchover or a change of members unless they seem healthy, and among other faults they seldom do. The
// outage lasts several timeouts, because they add up: a connection must fail before the wait for its peer begins.
func (s *System) OpenWithAction(key rng.Key, turn uint64, m fault.Menu, faults []fault.Clause) []fault.Clause {
	actions := uint64(len(s.Actions))
	if actions == 0 || m.Servers < 2 {
		return faults
	}
	a, o := s.Actions[turn%actions], openings[turn/actions%uint64(len(openings))]
	if !slices.Contains(m.Kinds, o.kind) {
		return faults
	}
	first := span(key.Of("at"), m.From, min(m.From+m.Session/8, m.Until))
	second := min(first+span(key.Of("gap"), time.Millisecond, m.Session/4>>key.Of("order").Below(5)), clock.Span(m.Until))
	outage := fault.Clause{Kind: o.kind, Who: fault.Leader(), At: first, For: span(key.Of("for"), 3*m.Session, 4*m.Session)}
	action := fault.Clause{Kind: a.Kind(), Who: s.drawTarget(key.Of("who"), a), At: second}
	if o.interrupts {
		action.At, outage.At = first, second
	}
	later := slices.DeleteFunc(slices.Clone(faults), func(c fault.Clause) bool { return c.At < outage.At+outage.For })
	return append(later, outage, action)
}
