package native

import (
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *Session) dial(now clock.Now) {
	s.conn = s.net.Dial(s.hosts.try())
	s.state, s.heard, s.framer = dialing, now.Mono, wire.Framer{}
	if s.cfg.Tap != nil {
		s.tap = s.cfg.Tap()
	}
}

// NetEvent takes in what happened on the network.
func (s *Session) NetEvent(now clock.Now, ev net.Event) {
	if s.seek.conn != 0 && ev.Conn == s.seek.conn {
		s.sought(now, ev)
		return
	}
	if ev.Conn != s.conn || s.state == disconnected {
		return
	}
	switch ev.Kind {
	case net.Connected:
		s.greet(now)
	case net.Received:
		s.receive(now, ev.Data)
	case net.Writable:
		s.full = false
		s.flush(now)
	case net.Closed:
		s.broken(now)
	}
}

// greet asks for the session, or for a new one. The id that a read-only server gave is of
// that server alone.
func (s *Session) greet(now clock.Now) {
	s.state, s.heard = greeting, now.Mono
	r := wire.ConnectRequest{LastZxidSeen: s.lastZxid, TimeoutMillis: int32(s.cfg.Timeout / time.Millisecond), Password: make([]byte, 16), ReadOnly: s.cfg.ReadOnly}
	if s.global {
		r.Session, r.Password = s.id, s.password
	}
	var e wire.Encoder
	mark := e.Begin()
	r.Encode(&e)
	e.End(mark)
	s.write(now, e.Buf)
}

// attach handles the answer to the handshake. Whatever is to be set again at this server
// goes out before the requests that wait.
func (s *Session) attach(now clock.Now, frame []byte) {
	r, err := wire.DecodeConnectResponse(frame)
	if err != nil {
		s.violated(now, "the answer to the handshake is malformed: "+err.Error())
		return
	}
	if r.Session == 0 || r.TimeoutMillis <= 0 {
		s.expired(now)
		return
	}
	s.sometimes(s.id == r.Session, reattached)
	s.id, s.password, s.timeout = r.Session, r.Password, time.Duration(r.TimeoutMillis)*time.Millisecond
	s.global = s.global || !r.ReadOnly
	s.state, s.proved, s.hosts.failed = attached, s.sent, 0
	s.seekLater(now, r.ReadOnly)
	s.authenticateAgain(now)
	s.watchAgain(now)
	s.connected(r.ReadOnly)
	s.flush(now)
}

func (s *Session) connected(readOnly bool) {
	s.lost = false
	if readOnly {
		s.changed(client.ReadOnly)
		return
	}
	s.changed(client.Connected)
}

// changed tells owner and watches what is known of the session now.
func (s *Session) changed(to client.State) {
	if s.view == to {
		return
	}
	s.view = to
	if s.owner != nil {
		s.owner.Changed(to)
	}
	s.watches.changed(s.cfg.Policy.OnDisconnect, to)
}

// leave ends a connection that is of no use.
func (s *Session) leave(now clock.Now) {
	s.net.Close(s.conn)
	s.broken(now)
}

// violated leaves a server that does not speak the protocol.
func (s *Session) violated(now clock.Now, what string) {
	if s.cfg.Violated != nil {
		s.cfg.Violated(what)
	}
	s.leave(now)
}

// broken is the end of a connection, or of the try to have one.
func (s *Session) broken(now clock.Now) {
	if s.tap != nil {
		s.tap.Broken(now.Mono)
	}
	if s.state == attached {
		s.since = now.Mono
	}
	s.state, s.conn, s.tap, s.full, s.pings, s.retryAt = disconnected, 0, nil, false, nil, now.Mono.Add(s.hosts.pause())
	s.revalidate = false
	s.stopSeeking()
	lost := s.takeBack()
	if s.view == client.Connected || s.view == client.ReadOnly {
		s.changed(client.Disconnected)
	}
	for _, p := range lost {
		p.lose(wire.ConnectionLoss)
	}
}
