package contract

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// connection is the model of one connection.
type connection struct {
	attached               bool
	abandoned              bool // the client has left it, and ignores the rest of what it had received
	lastSent, lastReceived clock.Instant
	inflight               []request
	lastCall               uint64 // the position of the latest call that was sent on it

	// recovered is when a reply came quickly although the session was lost, or 0. The client must then reconnect.
	recovered clock.Instant

	// What is still to be restored. Both are empty once anything else has been sent.
	credentials [][]byte
	watches     []*watch
}

// request is one that has no reply yet.
type request struct {
	wire.Request
	at   clock.Instant
	call *call // nil if the client made it by itself
}

func (m *replica) sent(frame []byte) {
	m.r.Examined(1)
	if m.conn == nil {
		m.conn, m.dials.since = &connection{lastSent: m.now.at}, m.now
		m.checkHello(frame)
		return
	}
	r, err := wire.DecodeRequest(frame)
	if err != nil || len(frame) > cmp.Or(m.MaxFrame, wire.MaxFrame) {
		m.find(Requests, "unacceptable packet", 0, "it sent a packet of %d bytes that is malformed or too long for the servers", len(frame))
		return
	}
	c, q := m.conn, request{Request: r, at: m.now.at}
	switch {
	case r.Op == wire.OpAuth && len(c.credentials) > 0 && bytes.Equal(r.Data, c.credentials[0]):
		c.credentials = c.credentials[1:]
	case r.Op == wire.OpSetWatches || r.Op == wire.OpSetWatches2:
		m.restore(&r)
	case r.Op == wire.OpPing:
		m.checkRestored()
	case r.Op == wire.OpRemoveWatches:
		m.checkRestored()
		m.checkRemoval(&r)
	default:
		m.checkRestored()
		q.call = m.callOf(&r, frame)
	}
	c.lastSent, c.inflight = m.now.at, append(c.inflight, q)
}

func (m *replica) checkHello(frame []byte) {
	want := wire.ConnectRequest{LastZxidSeen: m.seen, TimeoutMillis: int32(m.Timeout.Milliseconds()), Password: make([]byte, 16), ReadOnly: m.ReadOnly}
	if m.global {
		want.Session, want.Password = m.session, m.password
	}
	var e wire.Encoder
	want.Encode(&e)
	switch got, _ := wire.DecodeConnectRequest(frame); {
	case m.over():
		m.find(Sessions, "connects after its end", m.changed.seq, "it connected again, although it has been %s since %s", m.state, m.changed.at)
	case !bytes.Equal(e.Buf, frame):
		m.find(Restores, "handshake", m.changed.seq, "its handshake is %+v; expected %+v", got, want)
	}
}

// checkRestored is called when the client has gone on to something else on a connection.
func (m *replica) checkRestored() {
	switch c := m.conn; {
	case len(c.credentials) > 0:
		m.find(Restores, "credential is missing", m.changed.seq, "it reconnected and did not send a credential again that a server had accepted")
	case len(c.watches) > 0:
		m.find(Restores, "watch is missing", c.watches[0].op.Call, "it reconnected and did not restore the watch of its %s on %s", c.watches[0].op.Name, c.watches[0].path)
	}
}

func (m *replica) received(frame []byte) {
	c := m.conn
	if c == nil || c.abandoned {
		return
	}
	if c.lastReceived = m.now.at; !c.attached {
		m.welcomed(frame)
		return
	}
	m.checkRestored()
	if wire.DecodeReplyHeader(wire.NewDecoder(frame)).Xid == wire.XidNotification {
		if n, err := wire.DecodeNotification(frame); err == nil {
			m.notify(n)
		}
	} else if len(c.inflight) > 0 {
		q := c.inflight[0]
		c.inflight = c.inflight[1:]
		m.answered(q, frame)
	}
}

func (m *replica) welcomed(frame []byte) {
	r, err := wire.DecodeConnectResponse(frame)
	if m.conn.abandoned = err != nil || r.Session == 0; m.conn.abandoned {
		m.refused()
		return
	}
	if r.Session == m.session {
		m.r.Threat(resumed, 1)
	}
	m.session, m.password, m.timeout, m.global = r.Session, r.Password, time.Duration(r.TimeoutMillis)*time.Millisecond, m.global || !r.ReadOnly
	m.proved, m.lost = m.conn.lastSent, false
	m.dials.attached(m.now, r.ReadOnly)
	m.conn.lastSent = m.now.at // it could not ping while it waited for this reply
	m.conn.attached, m.conn.credentials, m.conn.watches = true, m.credentials, slices.Clone(m.live)
	if r.ReadOnly {
		m.become(client.ReadOnly)
	} else {
		m.become(client.Connected)
	}
}

func (m *replica) answered(q request, frame []byte) {
	if q.Op == wire.OpSetWatches || q.Op == wire.OpSetWatches2 {
		return
	}
	reply, _ := wire.DecodeReply(frame, q.Op) // a malformed one ends the run with a finding about its server
	m.proved = max(m.proved, q.at)
	if m.lost && m.now.at.Sub(q.at) < m.timeout/3 && m.conn.recovered == 0 && !m.mistimed.Touches(q.at, m.now.at) {
		m.conn.recovered = m.now.at
	}
	switch {
	case q.Op == wire.OpAuth && reply.Err == wire.OK && q.call != nil:
		m.credentials = append(slices.Clip(m.credentials), q.Data)
	case q.Op != wire.OpAuth && q.Op != wire.OpPing:
		m.seen = max(m.seen, reply.Zxid)
	}
	if q.call != nil && q.call.done {
		return
	}
	again := reply.Err == wire.SessionExpired && m.closing == nil && m.Policy.NewSession && m.Policy.Retry == client.RetryLossAndExpiry
	switch x := q.call; {
	case again:
		if m.conn.abandoned = true; x != nil {
			x.inflight = false
		}
	case x != nil:
		x.reply, x.answered = &reply, m.now
		m.conn.abandoned = q.Op == wire.OpCloseSession
		m.arm(x)
	}
}

// closed handles the end of the connection, or of an attempt to open one.
func (m *replica) closed() {
	if m.conn == nil {
		return
	}
	m.checkRestored()
	for _, q := range m.conn.inflight {
		if x := q.call; x != nil {
			m.r.Threat(interrupted, 1)
			x.inflight, x.interrupted = false, m.now
		}
	}
	if m.conn = nil; m.state == client.Connected || m.state == client.ReadOnly {
		m.become(client.Disconnected)
	}
	if m.closing != nil && m.closing.reply != nil {
		m.become(client.Closed)
	}
}
