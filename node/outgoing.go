package node

import "github.com/zoobreak/zoobreak/wire"

// sendAhead bounds what one step makes for one client. A segment of small requests can ask
// for a gigabyte, and a read that waits behind a write is answered with all others that do.
func (c *Config) sendAhead() int {
	if c.SendAhead == 0 {
		return 256 << 10
	}
	return c.SendAhead
}

// outgoing is what a client is to be sent, in order: first the bytes, then what is known and
// waits to be made bytes of. A reply that waits is what was true when it was read: later
// transactions replace what it points to, and change nothing of it.
type outgoing struct {
	wire.Encoder
	ahead int
	later []said
	weight
	held bool // room was asked for, and nothing is sent or heard until it comes
	cut  bool // too much has waited: nothing more is sent
}

// said is a reply, or an event.
type said struct {
	op    wire.OpCode
	reply wire.Reply
	event *wire.Notification
}

func (o *outgoing) say(s said) {
	if o.cut {
		return
	}
	if o.full() {
		o.later = append(o.later, s)
		o.weigh(&s.reply)
		return
	}
	if o.Buf == nil {
		o.Buf = make([]byte, 0, 96+len(s.reply.Data)) // enough for a single reply with a Stat, which most are
	}
	mark := o.Begin()
	if s.event != nil {
		s.event.Encode(&o.Encoder)
	} else {
		s.reply.Encode(&o.Encoder, s.op)
	}
	o.End(mark)
}

// full reports whether this is as much as may be made in advance.
func (o *outgoing) full() bool { return len(o.later) > 0 || len(o.Buf) >= o.ahead }

// sendable reports whether there is something that may be sent now.
func (o *outgoing) sendable() bool { return len(o.Buf) > 0 && !o.held }

// take returns the bytes, and makes the next ones.
func (o *outgoing) take() []byte {
	b := o.Buf
	o.Buf = nil
	later := o.later
	o.later = nil
	for len(later) > 0 && len(o.Buf) < o.ahead {
		o.say(later[0])
		later[0] = said{}
		later = later[1:]
	}
	if o.later = later; len(later) == 0 {
		o.weight = weight{}
	}
	return b
}

// flush sends a client what there is, and asks for room if that is as much as may be sent
// without.
func (n *Node) flush(c *client) {
	if len(c.out.Buf) == 0 {
		return
	}
	c.out.held = c.out.full()
	n.sometimes(c.out.held, clientHeld)
	n.unsent -= c.out.bytes
	n.out.Sends = append(n.out.Sends, Message{Conn: c.conn, AskRoom: c.out.held, Data: c.out.take()})
	n.unsent += c.out.bytes
}

// hearClientRoom goes on with a client that has taken what it was sent: with what waits for
// it, and then with what it has asked for since.
func (n *Node) hearClientRoom(l *link) {
	l.client.out.held = false
	n.clients.reply(l.client)
	n.hearFrames(l)
}

// waitsForRoom reports whether what a client asks for has to wait until it has taken what it asked
// for before.
func (l *link) waitsForRoom() bool {
	return l.client != nil && (l.client.out.held || l.client.out.full())
}

// dropAnswered ends the connection of a session that is gone. Who has asked for its end is
// sent the answers to all that came before it; then the reply stage drops it.
func (n *Node) dropAnswered(c *client) {
	if c.last && c.out.full() {
		n.watches.Forget(uint64(c.conn))
		return
	}
	n.dropClient(c)
}
