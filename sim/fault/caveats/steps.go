package caveats

import (
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// A step is a request together with what led to it. A class hides its one dangerous member among many harmless ones, but the
// branch that sends that member has usually had another reply before. Computing takes almost no virtual time, so a request
// leaves at the instant of the reply that caused it.

// These values of fault.Clause.Request select the requests of a recovery: the first of each class on a new connection.
const (
	Reconnected = "reconnected" // the session has survived
	Renewed     = "renewed"     // the session is a new one
	Restarted   = "restarted"   // the process is a new one
)

// What can lead to a request, apart from a reply.
const (
	afterEvent = "event" // a notification
	afterIdle  = "idle"  // nothing from ZooKeeper, and so probably a timer
)

// The results of a request, as far as programs usually branch on them.
const (
	resultOK      = "ok"
	resultOwn     = "own" // the node is an ephemeral one of this session
	resultMissing = "missing"
	resultRefused = "refused"
)

const (
	// thinkingTime is how long after a reply a request still counts as caused by it.
	thinkingTime = time.Millisecond
	// recoveryTime is how long after its handshake a connection has the requests of a recovery.
	recoveryTime = time.Second
)

// move is one request of a client, as a step.
type move struct {
	client   int
	at       clock.Instant
	class    *Class
	code     wire.OpCode
	aliases  []string // the selectors of its class
	guarded  bool     // it names the version of a node that is never deleted
	recovery string   // Reconnected, Renewed, Restarted or ""

	lead  *move  // whose reply led to it, or nil
	cause string // if there is no such reply: afterEvent, afterIdle, or "" if several replies came at once

	result     string // "" until it is answered
	answeredAt clock.Instant
	next       *move // that its reply has led to
}

// trail is what the observer remembers of one client.
type trail struct {
	fresh    []*move // the latest replies, as long as they have led to nothing
	freshAt  clock.Instant
	notified clock.Instant

	sessions []int64
	facts    int // how many the history had at its last handshake
}

// steps follows the steps of all clients.
type steps struct {
	moves   []*move
	trails  map[int]*trail
	follows map[[2]*Class]int // how often a reply of one class has clearly led to a request of another

	selectors map[string]stepSelector
	alike     map[[2]string]bool
}

func newSteps() *steps {
	return &steps{trails: map[int]*trail{}, follows: map[[2]*Class]int{}, selectors: map[string]stepSelector{}, alike: map[[2]string]bool{}}
}

// FollowSteps makes the observer recognize steps, which costs time. It must precede the first connection.
func (o *Observer) FollowSteps() { o.steps = newSteps() }

func (s *steps) trailOf(client int) *trail {
	if s.trails[client] == nil {
		s.trails[client] = &trail{}
	}
	return s.trails[client]
}

// recovery is the beginning of a connection that replaces another.
type recovery struct {
	kind    string
	until   clock.Instant
	classes []*Class // that it has had
}

// welcomed sees the reply to a handshake.
func (c *connection) welcomed(at clock.Instant, frame []byte) {
	d := wire.NewDecoder(frame)
	d.Int32() // the version of the protocol
	if timeout := d.Int32(); c.o.steps == nil || timeout <= 0 {
		return
	}
	c.session, c.recovery.until = d.Int64(), at.Add(recoveryTime)
	t, facts := c.o.steps.trailOf(c.client), c.o.Log.Facts
	died := func(f history.Fact) bool {
		return f.Client == c.client && (f.Kind == history.ClientStopped || f.Kind == history.Stopped)
	}
	switch {
	case len(t.sessions) == 0:
	case slices.Contains(t.sessions, c.session):
		c.recovery.kind = Reconnected
	case slices.ContainsFunc(facts[min(t.facts, len(facts)):], died):
		c.recovery.kind = Restarted
	default:
		c.recovery.kind = Renewed
	}
	t.sessions, t.facts = append(t.sessions, c.session), len(facts)
}

// moved sees a request that is being sent. It returns nil unless the observer follows steps.
func (c *connection) moved(at clock.Instant, r request, sent *wire.Request) *move {
	s := c.o.steps
	if s == nil {
		return nil
	}
	m := &move{client: c.client, at: at, class: r.class, code: sent.Op, aliases: r.selectors, guarded: c.o.Classes.isGuarded(sent)}
	if at <= c.recovery.until && !slices.Contains(c.recovery.classes, r.class) {
		m.recovery, c.recovery.classes = c.recovery.kind, append(c.recovery.classes, r.class)
	}
	s.findLead(m)
	s.moves = append(s.moves, m)
	return m
}

// findLead takes, of several replies at one instant, the one that has most often led to this class. In doubt a write follows the
// last reply, because programs wait for all their reads, and seldom write on a notification alone.
func (s *steps) findLead(m *move) {
	t := s.trailOf(m.client)
	if m.at.Sub(t.freshAt) > thinkingTime {
		t.fresh = nil
	}
	follows := func(lead *move) int { return s.follows[[2]*Class{lead.class, m.class}] }
	isNotified := t.notified > 0 && m.at.Sub(t.notified) <= thinkingTime
	switch {
	case len(t.fresh) == 1 && !isNotified:
		m.lead = t.fresh[0]
		s.follows[[2]*Class{m.lead.class, m.class}]++
	case slices.ContainsFunc(t.fresh, func(lead *move) bool { return follows(lead) > 0 }):
		m.lead = slices.MaxFunc(t.fresh, func(a, b *move) int { return follows(a) - follows(b) })
	case m.class.writes && len(t.fresh) > 0:
		m.lead = t.fresh[len(t.fresh)-1]
	case isNotified:
		m.cause = afterEvent
	case len(t.fresh) == 0:
		m.cause = afterIdle
	}
	if m.lead != nil {
		m.lead.next = m
		t.fresh = slices.DeleteFunc(t.fresh, func(other *move) bool { return other == m.lead })
	}
}

func (c *connection) notified(at clock.Instant) {
	if c.o.steps != nil {
		c.o.steps.trailOf(c.client).notified = at
	}
}

// delivered sees a reply that has reached its client.
func (c *connection) delivered(at clock.Instant, m *move) {
	if m == nil {
		return
	}
	t := c.o.steps.trailOf(c.client)
	if t.freshAt != at {
		t.fresh = nil
	}
	m.answeredAt, t.freshAt, t.fresh = at, at, append(t.fresh, m)
}

func (c *connection) resultOf(code wire.OpCode, header wire.Reply, frame []byte) string {
	var reply wire.Reply
	hasDetails := code == wire.OpExists || code == wire.OpGetData || code == wire.OpMulti
	switch {
	case header.Err == wire.NoNode && code != wire.OpMulti:
		return resultMissing
	case header.Err != wire.OK:
		return resultRefused
	case !hasDetails || reply.Decode(frame, code) != nil:
		return resultOK
	case slices.ContainsFunc(reply.Results, func(r wire.Result) bool { return r.Err != wire.OK }):
		return resultRefused
	case c.session != 0 && int64(reply.Stat.EphemeralOwner) == c.session:
		return resultOwn
	}
	return resultOK
}

// isGuarded reports whether a write names the version of a node that is never deleted. The version of another node can come again.
func (cs *Classes) isGuarded(r *wire.Request) bool {
	guards := func(op wire.Op) bool {
		u := cs.shapes.nodes[op.Path]
		return (op.Type == wire.OpCheck || op.Type == wire.OpSetData) && op.Version >= 0 && u != nil && !u.transient
	}
	return guards(wire.Op{Type: r.Op, Path: r.Path, Version: r.Version}) || slices.ContainsFunc(r.Ops, guards)
}

// stepSelector is a value of fault.Clause.Request of the form recovery:lead=result;class=result. An empty field matches anything.
type stepSelector struct {
	recovery         string
	lead, leadResult string // lead is a class, or else a cause without a result
	class, result    string
}

// IsStep reports whether a selector says more of a request than its class.
func IsStep(selector string) bool {
	recovery, _ := cutRecovery(selector)
	return recovery != "" || strings.ContainsAny(selector, ";=")
}

func cutRecovery(selector string) (recovery, rest string) {
	if first, rest, _ := strings.Cut(selector, ":"); first == Reconnected || first == Renewed || first == Restarted {
		return first, rest
	}
	return "", selector
}

func parseStep(selector string) (s stepSelector) {
	s.recovery, selector = cutRecovery(selector)
	if lead, class, found := strings.Cut(selector, ";"); found {
		s.lead, s.leadResult, _ = strings.Cut(lead, "=")
		selector = class
	}
	s.class, s.result, _ = strings.Cut(selector, "=")
	return s
}

func (s stepSelector) String() string {
	join := func(a, sign, b string) string {
		if a == "" || b == "" {
			return a + b
		}
		return a + sign + b
	}
	return join(s.recovery, ":", join(join(s.lead, "=", s.leadResult), ";", join(s.class, "=", s.result)))
}

// selector returns the narrowest one for the request, with the names that its classes have now.
func (m *move) selector() stepSelector {
	s := stepSelector{recovery: m.recovery, lead: m.cause, class: m.class.Name}
	if m.lead != nil {
		s.lead, s.leadResult = m.lead.class.Name, m.lead.result
	}
	return s
}

// withSteps returns the selectors of a request, and those of the steps that it is and for which faults wait at an event.
func (o *Observer) withSteps(r request, event string) []string {
	selectors := slices.Clip(r.selectors)
	if r.move == nil {
		return selectors
	}
	for _, e := range o.Faults.Ledger() {
		wanted := e.Clause.Request
		waits := e.Seen < e.Clause.Nth && e.Clause.On == event
		if waits && !slices.Contains(selectors, wanted) && o.steps.selects(wanted, r.move) {
			selectors = append(selectors, wanted)
		}
	}
	return selectors
}

func (s *steps) selects(selector string, m *move) bool {
	want, parsed := s.selectors[selector]
	if !parsed && IsStep(selector) {
		want = parseStep(selector)
	}
	s.selectors[selector] = want
	switch {
	case want == stepSelector{}, want.recovery != "" && want.recovery != m.recovery, want.result != "" && want.result != m.result:
		return false
	case want.class != "" && !s.isOfClass(m, want.class):
		return false
	case want.leadResult == "":
		return want.lead == "" || want.lead == m.cause
	}
	return m.lead != nil && m.lead.result == want.leadResult && s.isOfClass(m.lead, want.lead)
}

// isOfClass allows for a name from another run, which had learned more or less about the paths that vary.
func (s *steps) isOfClass(m *move, name string) bool {
	pair := [2]string{name, m.class.Name}
	alike, known := s.alike[pair]
	if !known {
		alike = generalizes(pair[0], pair[1]) || generalizes(pair[1], pair[0])
		s.alike[pair] = alike
	}
	return alike || slices.Contains(m.aliases, name)
}
