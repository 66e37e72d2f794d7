package wire

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/workloads"
)

// Config is what a client is told once.
type Config struct {
	Client  int
	Servers []net.Addr
	Timeout time.Duration // of its sessions
	// ReadOnly says that it comes to servers that let it only read, too.
	ReadOnly bool
	// Return says that every other move is to the server that it comes from.
	Return bool
	// Granted makes it time its pings and connections by the timeout that it was last granted, and not by the one it asks for.
	Granted bool
	Log     *history.Log
}

// Script is what is left to do, and how many connections there were, over all lives of a
// client.
type Script struct {
	agenda *workloads.Agenda
	conns  int
}

// NewScript returns one with all the operations.
func NewScript(ops []workloads.Op) *Script { return &Script{agenda: workloads.NewAgenda(ops)} }

// Client is a client of the service. It is a process of the simulator without a disk. It
// trusts nothing that a server says and asserts nothing: it writes down.
type Client struct {
	cfg    Config
	net    net.Network
	alarm  clock.Alarm
	script *Script

	id       wire.SessionID
	password []byte
	timeout  time.Duration // see Config.Granted
	seen     wire.Zxid
	xid      int32
	users    []string // credentials
	watches  watches

	login     *workloads.Login // nil: it does not use SASL
	loggingIn bool             // it waits for the server's challenge
	truncated []int32          // the xids of requests that lack their last byte

	state   state
	conn    net.Conn
	framer  wire.Framer
	tap     *tap.Tap
	server  int           // whom it is or was connected to, from 0
	retryAt clock.Instant // disconnected: when
	heard   clock.Instant // last bytes in
	sent    clock.Instant // last bytes out
	full    bool          // the connection has no room for more
	asked   []wire.Request
	again   []wire.Request // to be asked of the next server, as they were of the last
	passing bool           // the session is of a server that is read-only, and ends with the connection
	moves   int
	refused int // how often nobody has answered its greeting, in a row
}

type state uint8

const (
	disconnected state = iota
	dialing
	greeting
	attached
	leaving // closeSession is on its way: nothing more is begun
)

// New starts a client, in its first or in a later life, with what is left to do.
func New(cfg Config, script *Script, n net.Network, alarm clock.Alarm, now clock.Now) *Client {
	c := &Client{cfg: cfg, net: n, alarm: alarm, script: script, timeout: cfg.Timeout, server: cfg.Client - 1 + len(cfg.Servers)}
	c.forget()
	c.Wake(now)
	return c
}

// forget begins a new session with the next connection.
func (c *Client) forget() {
	c.id, c.password, c.seen, c.watches = 0, make([]byte, 16), 0, newWatches()
}

// anew begins a new session with the next connection, and goes on with what it has seen and
// watches, as Java's client does that was at a read-only server.
func (c *Client) anew() { c.id, c.password, c.passing = 0, make([]byte, 16), false }

// despair ends the wait for a server that knows the session, after three rounds. A server
// that is read-only takes in those only who begin a new one.
func (c *Client) despair() {
	if c.refused++; c.refused >= 3*len(c.cfg.Servers) {
		c.refused = 0
		c.anew()
	}
}

// NetEvent takes in what happened on the network.
func (c *Client) NetEvent(now clock.Now, ev net.Event) {
	if ev.Conn == c.conn && c.state != disconnected {
		switch ev.Kind {
		case net.Connected:
			c.greet(now)
		case net.Received:
			c.receive(now, ev.Data)
		case net.Writable:
			c.full = false
		case net.Closed:
			c.broken(now)
		}
	}
	c.Wake(now)
}

// Wake does what is due.
func (c *Client) Wake(now clock.Now) {
	c.look(now)
	for c.ready() && c.script.agenda.Due() <= now.Mono {
		c.do(now, c.script.agenda.Begin())
	}
	c.alarm.Set(c.due())
}

// pipelined is how many requests may be on their way before the client waits for answers.
const pipelined = 40

func (c *Client) ready() bool {
	return c.state == attached && !c.loggingIn && !c.full && len(c.asked) < pipelined
}

// do carries out an operation of the plan.
func (c *Client) do(now clock.Now, op workloads.Op) {
	switch op.Do {
	case "send":
		c.send(now, c.number(op.Send)...)
	case "resend":
		reqs := c.number(op.Send)
		c.send(now, reqs...)
		c.hangUp(now)
		c.again, c.retryAt = reqs, now.Mono
	case "auth": // before any watch of the connection: from when on it counts would else be open
		c.users = append(c.users, op.Value)
		c.hangUp(now)
	case "sasl":
		login := workloads.LoginOf(op.Value)
		c.hangUp(now)
		c.login = &login
	case "move":
		if c.hangUp(now); op.For > 0 {
			c.cfg.Timeout = time.Duration(op.For)
			c.cfg.Granted = true
		}
		if c.moves++; c.cfg.Return && c.moves%2 == 0 {
			c.server--
		}
	case "close":
		c.xid++
		end := wire.Request{Xid: c.xid, Op: wire.OpCloseSession}
		c.send(now, append([]wire.Request{end}, c.number(op.Send)...)...)
		c.state = leaving
	case "forget":
		c.hangUp(now)
		c.forget()
	case "guess":
		c.hangUp(now)
		c.password = []byte("not the password")
	default:
		panic("workloads/wire: a raw client cannot " + op.Do)
	}
}

// number makes requests of what is to be sent.
func (c *Client) number(sends []workloads.Send) []wire.Request {
	reqs := make([]wire.Request, len(sends))
	for i, s := range sends {
		reqs[i] = s.Request()
		c.xid++
		if reqs[i].Xid = c.xid; s.Flaw == workloads.Truncated {
			c.truncated = append(c.truncated, c.xid)
		}
	}
	return reqs
}

// look keeps the connection: it connects, pings, or gives up a silent server.
func (c *Client) look(now clock.Now) {
	switch {
	case c.keepDue() > now.Mono:
	case c.state == disconnected:
		c.dial(now)
	case c.state == attached && now.Mono.Sub(c.heard) < c.timeout*2/3:
		c.send(now, wire.Request{Xid: wire.XidPing, Op: wire.OpPing})
	default:
		c.hangUp(now)
	}
}

func (c *Client) keepDue() clock.Instant {
	switch c.state {
	case disconnected:
		return c.retryAt
	case attached:
		return min(c.heard.Add(c.timeout*2/3), c.sent.Add(c.timeout/3))
	}
	return c.heard.Add(c.timeout / 3)
}

func (c *Client) due() clock.Instant {
	if c.ready() {
		return min(c.keepDue(), c.script.agenda.Due())
	}
	return c.keepDue()
}

func (c *Client) dial(now clock.Now) {
	c.script.conns++
	c.server++
	c.conn = c.net.Dial(c.cfg.Servers[c.at()])
	c.state, c.heard, c.framer, c.full = dialing, now.Mono, wire.Framer{}, false
	c.tap = tap.New(c.cfg.Log, c.cfg.Client)
}

func (c *Client) at() int { return c.server % len(c.cfg.Servers) }

func (c *Client) greet(now clock.Now) {
	c.state, c.heard = greeting, now.Mono
	hello := wire.ConnectRequest{LastZxidSeen: c.seen, TimeoutMillis: int32(c.cfg.Timeout / time.Millisecond), Session: c.id, Password: c.password, ReadOnly: c.cfg.ReadOnly}
	var e wire.Encoder
	c.frame(now, &e, hello.Encode)
	c.write(now, e.Buf, e.Buf)
}

// send writes requests as one, so that they are pipelined.
func (c *Client) send(now clock.Now, reqs ...wire.Request) {
	var sent, tapped wire.Encoder
	for i := range reqs {
		r, start := &reqs[i], len(sent.Buf)
		body := c.frame(now, &sent, func(e *wire.Encoder) {
			if r.Encode(e); slices.Contains(c.truncated, r.Xid) {
				e.Buf = e.Buf[:len(e.Buf)-1]
			}
		})
		if new(wire.Request).Decode(body) == nil {
			tapped.Buf = append(tapped.Buf, sent.Buf[start:]...)
			continue
		}
		mark := tapped.Begin() // the tap would stop at a malformed request, so it gets an empty one
		(&wire.Request{Xid: r.Xid, Op: r.Op}).Encode(&tapped)
		tapped.End(mark)
	}
	c.asked = append(c.asked, reqs...)
	c.write(now, sent.Buf, tapped.Buf)
}

// frame appends a frame, records it, and returns its body.
func (c *Client) frame(now clock.Now, e *wire.Encoder, encode func(*wire.Encoder)) []byte {
	mark := e.Begin()
	encode(e)
	c.record(now, history.Sent, e.Buf[mark:])
	e.End(mark)
	return e.Buf[mark:]
}

func (c *Client) write(now clock.Now, sent, tapped []byte) {
	c.sent = now.Mono
	c.tap.Sent(now.Mono, tapped)
	c.full = !c.net.Send(c.conn, sent) || c.full
}

func (c *Client) record(now clock.Now, way history.Direction, frame []byte) {
	c.cfg.Log.Frame(now.Mono, history.Frame{Client: c.cfg.Client, Conn: c.script.conns, Server: c.at() + 1, Way: way, Bytes: frame})
}

func (c *Client) receive(now clock.Now, b []byte) {
	c.heard = now.Mono
	c.tap.Got(now.Mono, b)
	c.framer.Feed(b)
	for c.state != disconnected {
		frame, ok, err := c.framer.Next()
		if err != nil {
			c.hangUp(now)
			return
		}
		if !ok {
			return
		}
		c.record(now, history.Got, frame)
		if c.state == greeting {
			c.attach(now, frame)
		} else {
			c.hear(now, frame)
		}
	}
}

// attach handles the answer to the handshake. It shows who it is, and arms its watches, in
// this order, as all client libraries do.
func (c *Client) attach(now clock.Now, frame []byte) {
	r, err := wire.DecodeConnectResponse(frame)
	if err != nil || r.Session == 0 {
		c.forget()
		c.hangUp(now)
		return
	}
	c.id, c.password, c.state, c.passing, c.refused = r.Session, r.Password, attached, r.ReadOnly, 0
	if c.cfg.Granted {
		c.timeout = time.Duration(r.TimeoutMillis) * time.Millisecond
	}
	var reqs []wire.Request
	for _, u := range c.users {
		reqs = append(reqs, wire.Request{Xid: wire.XidAuth, Op: wire.OpAuth, Scheme: "digest", Data: []byte(u)})
	}
	if c.login == nil {
		c.resume(now, reqs)
		return
	}
	c.loggingIn = true
	c.send(now, append(reqs, c.token([]byte(c.login.First)))...)
}

func (c *Client) token(data []byte) wire.Request {
	c.xid++
	return wire.Request{Xid: c.xid, Op: wire.OpSASL, Data: data}
}

// resume sends the last requests about who the client is, then its watches, and what it has to ask again.
func (c *Client) resume(now clock.Now, reqs []wire.Request) {
	if r, any := c.watches.request(c.seen); any {
		reqs = append(reqs, r)
	}
	reqs, c.again = append(reqs, c.again...), nil
	if len(reqs) > 0 {
		c.send(now, reqs...)
	}
}

// hear handles a packet behind the handshake.
func (c *Client) hear(now clock.Now, frame []byte) {
	h := wire.DecodeReplyHeader(wire.NewDecoder(frame))
	if h.Xid == wire.XidNotification {
		if ev, err := wire.DecodeNotification(frame); err == nil {
			c.watches.told(ev)
		}
		return
	}
	if len(c.asked) == 0 {
		return
	}
	req := c.asked[0]
	c.asked = c.asked[1:]
	c.seen = max(c.seen, h.Zxid)
	c.watches.answered(&req, h.Err)
	switch {
	case req.Op != wire.OpSASL:
	case h.Err != wire.OK: // the server closes the connection; the next one is without SASL
		c.login = nil
	case c.loggingIn:
		challenge, _ := wire.DecodeReply(frame, req.Op)
		c.loggingIn = false
		c.resume(now, []wire.Request{c.token(c.login.Respond(challenge.Data))})
	}
}

// hangUp ends the connection from this side.
func (c *Client) hangUp(now clock.Now) {
	c.net.Close(c.conn)
	c.broken(now)
}

// pause between attempts to connect.
const pause = 50 * time.Millisecond

func (c *Client) broken(now clock.Now) {
	c.tap.Broken(now.Mono)
	switch {
	case c.state == leaving:
		c.forget()
	case c.passing:
		c.anew()
	case c.state == greeting && c.cfg.ReadOnly:
		c.despair()
	}
	c.loggingIn = false
	c.again = nil // asked once more by way of the first server, it could not be told from what it was
	c.state, c.conn, c.asked, c.retryAt = disconnected, 0, nil, now.Mono.Add(pause)
}
