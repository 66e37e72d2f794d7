package races

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/wire"
)

// Conn takes the writes of both ends of a client's connection.
type Conn struct {
	gate   *Gate
	client *client
	server int
	send   func(fromClient bool, b []byte) bool

	partial           []byte // the beginning of the client's next packet
	replies           wire.Framer
	greeted, welcomed bool // the handshake has passed, and its reply
	foreign           bool // the bytes are not ZooKeeper's protocol, and all pass

	session  time.Duration // the timeout that the server has granted
	answered clock.Instant // when the last reply left the server

	hold    *hold      // nil unless a request is held
	queued  []*request // that request, and those behind it
	pending []*request // sent, and not answered
}

// Write sends the bytes now or later. It reports whether the window has room.
func (c *Conn) Write(fromClient bool, b []byte) bool {
	switch {
	case c.foreign:
	case fromClient:
		b = c.admit(b)
	default:
		c.readReplies(b)
	}
	return c.send(fromClient, b)
}

const lengthSize = 4

// admit returns the bytes that may leave now. They are whole packets, so that a ping never lands inside a held request.
func (c *Conn) admit(b []byte) (out []byte) {
	c.partial = append(c.partial, b...)
	for len(c.partial) >= lengthSize {
		length := binary.BigEndian.Uint32(c.partial)
		if length > wire.MaxFrame {
			c.foreign = true
			return slices.Concat(out, c.unblock(), c.partial)
		}
		end := lengthSize + int(length)
		if len(c.partial) < end {
			break
		}
		out = append(out, c.admitPacket(c.partial[:end:end])...)
		c.partial = c.partial[end:]
	}
	return out
}

func (c *Conn) admitPacket(packet []byte) (out []byte) {
	r := &request{conn: c, packet: packet}
	if !c.greeted || r.Decode(packet[lengthSize:]) != nil {
		c.greeted = true
		return append(c.unblock(), packet...)
	}
	if r.Op == wire.OpPing && c.client.Guest {
		if c.hold == nil || c.client.PingsPass {
			return packet
		}
		c.queued = append(c.queued, r)
		return nil
	}
	if r.Op == wire.OpPing || r.Op == wire.OpCloseSession { // a hold must neither cost a session nor leave one open
		out = c.unblock()
	}
	c.gate.written(r)
	c.queued = append(c.queued, r)
	if c.hold != nil {
		return out
	}
	return append(out, c.unblock()...)
}

// unblock ends the hold, if there is one, and returns the bytes that have waited.
func (c *Conn) unblock() (out []byte) {
	if c.hold != nil {
		c.gate.finish(c.hold)
	}
	for _, r := range c.queued {
		out = append(out, r.packet...)
		if len(r.touches) > 0 {
			c.pending = append(c.pending, r)
			c.gate.outdate(r)
		}
	}
	c.hold, c.queued = nil, nil
	return out
}

// latestRelease returns until when a request that is written now can wait. A library gives up a connection that has been silent
// for two thirds of a session, and some do so after a little less than half of one if a ping is unanswered.
func (c *Conn) latestRelease() clock.Instant {
	if !c.bounded() {
		return clock.Never
	}
	return min(c.gate.kernel.Now().Add(c.session*9/20), c.answered.Add(c.session*3/5))
}

// bounded reports whether the gate must end a hold before the client notices a silent connection.
func (c *Conn) bounded() bool { return c.client.Guest && !c.client.PingsPass }

func (c *Conn) release() { c.send(true, c.unblock()) }

func (c *Conn) readReplies(b []byte) {
	c.replies.Feed(b)
	for {
		frame, ok, err := c.replies.Next()
		if !ok || err != nil {
			return
		}
		if c.welcomed {
			c.readReply(frame)
		} else {
			c.readWelcome(frame)
		}
	}
}

func (c *Conn) readWelcome(frame []byte) {
	d := wire.NewDecoder(frame)
	d.Int32() // the version of the protocol
	c.welcomed, c.session, c.answered = true, time.Duration(d.Int32())*time.Millisecond, c.gate.kernel.Now()
}

func (c *Conn) readReply(frame []byte) {
	xid := wire.DecodeReplyHeader(wire.NewDecoder(frame)).Xid
	if xid != wire.XidNotification { // that does not show that the server has heard from the client
		c.answered = c.gate.kernel.Now()
	}
	i := slices.IndexFunc(c.pending, func(r *request) bool { return r.Xid == xid })
	if i < 0 {
		return
	}
	r := c.pending[i]
	c.pending = slices.Delete(c.pending, i, i+1)
	var reply wire.Reply
	if reply.Decode(frame, r.Op) == nil {
		r.complete(&reply)
		c.gate.answered(r)
	}
}
