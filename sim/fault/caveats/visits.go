package caveats

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Step is what one run shows of a step.
type Step struct {
	// Name is a value of fault.Clause.Request. Recovery, if set, narrows it: see Selector.
	Name     string `json:"name"`
	Recovery string `json:"recovery,omitempty"`

	Writes   bool `json:"writes,omitempty"`   // or closes a session
	Guarded  bool `json:"guarded,omitempty"`  // it names the version of a node that is never deleted
	Futile   bool `json:"futile,omitempty"`   // it was always refused, or only makes sure that a lasting node exists
	Prepares bool `json:"prepares,omitempty"` // it reads, and a write has followed without a wait
	// Repeats says that it reads, and begins a round as a timer or a notification does. The reply before it only ended the last round.
	Repeats bool `json:"repeats,omitempty"`

	Visits []Visit `json:"visits"` // a sample, with the first and the last
}

// Selector returns the value of fault.Clause.Request for the step.
func (s Step) Selector() string { return stepSelector{recovery: s.Recovery, class: s.Name}.String() }

// Class returns the name of its class.
func (s Step) Class() string { return parseStep(s.Name).class }

// FollowsReply reports whether a reply has led to it, and not a timer or a notification.
func (s Step) FollowsReply() bool { return parseStep(s.Name).leadResult != "" }

// Visit is one request of a step. Its times count like those of faults.
type Visit struct {
	Client int        `json:"client"`
	At     clock.Span `json:"at"`
	// From is a time after which this is the client's first request of the step. It is far from both, so that timing may change.
	From clock.Span `json:"from,omitempty"`
	// Reply selects the reply that led to it, if one did, and ReplyFrom is From for that.
	Reply     string     `json:"reply,omitempty"`
	ReplyFrom clock.Span `json:"reply_from,omitempty"`
	// Foreseen says that most replies with that selector lead to this step. Otherwise only an equal run finds the right one.
	Foreseen bool `json:"foreseen,omitempty"`
}

const (
	mostVisits = 4
	mostSteps  = 300
)

// Steps returns the steps of the run up to an instant, in the order of their first requests.
func (o *Observer) Steps(origin, until clock.Instant) (all []Step) {
	if o.steps == nil {
		return nil
	}
	c := census{origin: origin, byStep: map[stepSelector][]*move{}, byReply: map[stepSelector][]*move{}, openings: map[[2]string]bool{}}
	for _, m := range o.steps.moves {
		if m.at <= until {
			c.add(m)
		}
	}
	for _, s := range c.order[:min(len(c.order), mostSteps)] {
		all = append(all, c.describe(s))
	}
	return all
}

// census has the requests of a run under each selector that a visit can have.
type census struct {
	origin          clock.Instant
	order           []stepSelector
	byStep, byReply map[stepSelector][]*move
	openings        map[[2]string]bool // see opening
}

// opening returns the classes of a request and of the next, which tell a round from others that begin alike.
func (m *move) opening() [2]string {
	if m.next == nil {
		return [2]string{m.class.Name}
	}
	return [2]string{m.class.Name, m.next.class.Name}
}

func (m *move) replySelector() stepSelector {
	s := m.selector()
	s.result = m.result
	return s
}

// wider returns the selector, and those that leave out its recovery or its lead.
func (s stepSelector) wider() []stepSelector {
	all := []stepSelector{s}
	if s.lead != "" {
		all = append(all, stepSelector{recovery: s.recovery, class: s.class, result: s.result})
	}
	for _, w := range all {
		if w.recovery != "" {
			w.recovery = ""
			all = append(all, w)
		}
	}
	return all
}

func (c *census) add(m *move) {
	s := m.selector()
	isNew := !slices.ContainsFunc(c.byStep[s], func(other *move) bool { return other.recovery == m.recovery })
	if isNew && s.lead != "" {
		c.order = append(c.order, s)
	}
	if m.cause != "" {
		c.openings[m.opening()] = true
	}
	for _, w := range s.wider() {
		c.byStep[w] = append(c.byStep[w], m)
	}
	if m.answeredAt > 0 {
		for _, w := range m.replySelector().wider() {
			c.byReply[w] = append(c.byReply[w], m)
		}
	}
}

func (c *census) describe(s stepSelector) Step {
	moves := slices.DeleteFunc(slices.Clone(c.byStep[s]), func(m *move) bool { return m.recovery != s.recovery })
	bare := s
	bare.recovery = ""
	step := Step{Name: bare.String(), Recovery: s.recovery, Writes: moves[0].changes(), Guarded: true}
	step.Futile, step.Repeats = step.Writes && isFutile(moves), !step.Writes && moves[0].lead != nil
	for _, m := range moves {
		step.Guarded = step.Guarded && m.guarded
		step.Repeats = step.Repeats && (m.next == nil && m.result == "" || c.openings[m.opening()])
		step.Prepares = step.Prepares || !step.Writes && m.leadsToWrite()
	}
	n := min(len(moves), mostVisits)
	for i := range n {
		step.Visits = append(step.Visits, c.visit(moves[i*(len(moves)-1)/max(1, n-1)]))
	}
	return step
}

func isFutile(moves []*move) bool {
	refused := 0
	for _, m := range moves {
		if m.result == resultRefused || m.result == resultMissing {
			refused++
		}
	}
	ops := moves[0].class.example.ops
	if len(ops) == 0 {
		ops = []step{moves[0].class.example.step}
	}
	setsUp := !slices.ContainsFunc(ops, func(op step) bool { return !isCreate(op.code) || op.ephemeral })
	return refused == len(moves) || setsUp && 2*refused >= len(moves)
}

func (m *move) changes() bool { return m.class.writes || m.code == wire.OpCloseSession }

func (m *move) leadsToWrite() bool {
	const mostReads = 8
	for range mostReads {
		if m = m.next; m == nil || m.changes() {
			return m != nil
		}
	}
	return false
}

func (c *census) visit(m *move) Visit {
	v := Visit{Client: m.client, At: clock.Span(m.at.Sub(c.origin))}
	v.From = c.from(c.byStep[m.selector()], m, func(m *move) clock.Instant { return m.at })
	if m.lead == nil {
		return v
	}
	replies, foreseen := c.byReply[m.lead.replySelector()], 0
	for _, r := range replies {
		if r.next != nil && r.next.class.Name == m.class.Name {
			foreseen++
		}
	}
	v.Reply, v.Foreseen = m.lead.replySelector().String(), 2*foreseen >= len(replies)
	v.ReplyFrom = c.from(replies, m.lead, func(m *move) clock.Instant { return m.answeredAt })
	return v
}

// from returns the time halfway between a move and the one before it of the same client, or 0 if there is none.
func (c *census) from(alike []*move, m *move, when func(*move) clock.Instant) clock.Span {
	for _, earlier := range slices.Backward(alike[:max(0, slices.Index(alike, m))]) {
		if earlier.client == m.client {
			half := when(m).Sub(when(earlier)) / 2
			return clock.Span((when(m).Sub(c.origin) - half).Truncate(time.Millisecond))
		}
	}
	return 0
}
