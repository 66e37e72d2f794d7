package contract

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// replica is the model of one client: what a correct one knows after the steps so far.
type replica struct {
	*check
	id       int
	now      moment
	mistimed held.Times
	failed   bool // it has a finding, from which all later differences may follow
	replaces bool // the program had another client before, which has ended

	session     wire.SessionID
	password    []byte
	global      bool // the session is not one of a read-only server
	timeout     time.Duration
	seen        wire.Zxid
	credentials [][]byte
	expired     bool  // some session has
	closing     *call // the call of Close that counts

	state    client.State
	changed  moment
	reported *history.Op   // the latest state that the program saw
	proved   clock.Instant // when the last request was sent that has been answered
	lost     bool

	dials   dials
	conn    *connection // nil between two
	pending []*call
	live    []*watch
}

// find reports the first difference between a client and its model.
func (m *replica) find(rule, shape string, cause uint64, format string, args ...any) {
	if !m.failed {
		m.r.Find(rule, shape, outcome.Bug, []uint64{cause, m.now.seq}, "%s, at %s: %s", checkers.ClientName(m.id), m.now.at, fmt.Sprintf(format, args...))
	}
	m.failed = true
}

// overdue reports whether a deadline has passed that was set at an instant, while the client could run and tell the time.
func (m *replica) overdue(since clock.Instant, limit time.Duration) bool {
	return m.now.at.Sub(since) > limit+time.Millisecond && !m.mistimed.Touches(since, m.now.at)
}

// over reports whether the client will never connect again.
func (m *replica) over() bool { return m.state == client.Closed || m.state == client.Expired }

// advance checks what the client had to do before a moment.
func (m *replica) advance(to moment) {
	if m.now = to; m.overdue(m.changed.at, 0) {
		m.checkReport()
	}
	if from, counts := m.countdown(); counts && m.overdue(from, m.timeout) {
		m.find(Sessions, "loss is not signaled", m.changed.seq, "its session, with a timeout of %s, was last known to be alive at %s, and Lost has not fired", m.timeout, from)
	}
	m.checkDialIsDue()
	switch c := m.conn; {
	case c == nil || !c.attached:
	case c.recovered != 0 && m.overdue(c.recovered, 0):
		m.find(Sessions, "stays lost", m.changed.seq, "its session is lost and its server has been answering since %s, but it has not reconnected to find out whether the session is alive", c.recovered)
	case m.overdue(c.lastSent, m.timeout/2):
		m.find(Sessions, "no ping", m.changed.seq, "it has sent nothing since %s, and its session timeout is %s", c.lastSent, m.timeout)
	case m.overdue(c.lastReceived, m.timeout*5/6):
		m.find(Sessions, "silent server is kept", m.changed.seq, "it has received nothing since %s and is still connected; its session timeout is %s", c.lastReceived, m.timeout)
	case m.state == client.ReadOnly && m.overdue(m.changed.at, seekTime) && m.d.Reachable(m.id, m.changed.at, m.now.at):
		m.find(Sessions, "stays read-only", m.changed.seq, "it has been on a read-only server since %s, although another server had a leader", m.changed.at)
	}
}

// seekTime is enough to ask three servers whether they have a leader, if two of them do not answer.
const seekTime = 3500 * time.Millisecond

func (m *replica) checkReport() {
	switch got := m.reported; {
	case got == nil || got.Name != "session "+m.state.String():
		m.find(Sessions, "wrong state", m.changed.seq, "its session has been %s since %s, and the program has not seen that", m.state, m.changed.at)
	case m.state == client.Connected && (got.Session != m.session || got.Detail == nil || got.Detail.TimeoutMillis != m.timeout.Milliseconds()):
		m.find(Sessions, "wrong session", got.Call, "it was granted session %s with a timeout of %s, and reports something else", m.session, m.timeout)
	}
}

// countdown returns from when the timeout of the session counts, if it does.
func (m *replica) countdown() (from clock.Instant, counts bool) {
	if m.Policy.LostTimer {
		return m.changed.at, m.state == client.Disconnected && !m.lost
	}
	return m.proved, m.session != 0 && !m.lost && !m.over()
}

func (m *replica) become(state client.State) {
	if m.state != state {
		m.state, m.changed = state, m.now
		m.notifyOfSession()
	}
}

func (m *replica) event(op *history.Op) {
	switch {
	case op.Source == history.FromSession:
		m.reported = op
	case op.Name == history.Dialing:
		m.dialed(int(op.Value), int(op.Version))
	case slices.Contains([]string{history.ProbeOpened, history.ProbeAsked, history.ProbeAnswered, history.ProbeEnded}, op.Name):
		m.dials.probeEvent(m.now, op)
	case op.Name == history.ConnectionClosed:
		m.dials.ended(m.now)
		m.closed()
	case op.Name == history.PartOfPacket && m.conn != nil:
		if m.conn.lastReceived = m.now.at; !m.conn.attached {
			m.dials.since = m.now
		}
	case op.Name == history.SessionLost && op.Session == m.session && m.session != 0 && !m.over():
		m.r.Examined(1)
		from, counts := m.countdown()
		if early := !counts || m.now.at.Sub(from) < m.timeout; early && !m.mistimed.Touches(min(from, m.changed.at).Add(-m.timeout), m.now.at) {
			m.find(Sessions, "loss is signaled early", m.changed.seq, "Lost fired, although its session has a timeout of %s and was alive at %s", m.timeout, m.proved)
		}
		m.lost = true
	case op.Detail != nil && m.watches[op.Detail.Watch] != nil:
		m.watchEvent(m.watches[op.Detail.Watch], op)
	}
}

// refused handles a server's answer that the session is gone.
func (m *replica) refused() {
	if !m.global {
		return // another server may grant a new session
	}
	m.session, m.global, m.lost, m.expired = 0, false, false, true
	if m.Policy.Forgetful {
		m.seen = 0
	}
	if m.closing != nil {
		m.become(client.Closed)
		return
	}
	if m.become(client.Expired); m.Policy.NewSession {
		m.state = client.Connecting
	}
}
