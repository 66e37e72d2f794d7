package caveats

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// Faults is the part of a simulated world that executes faults.
type Faults interface {
	Ledger() fault.Ledger
	ClientDid(client int, event string)
}

// Observer follows the requests of all clients in one run.
type Observer struct {
	Log    *history.Log
	Faults Faults
	Armed  func() bool // reports whether faults can begin now

	classes classes
	line    line
	held    bool // a holder was inferred
}

// Tap wraps the tap that records a connection of a client.
func (o *Observer) Tap(client int, recorder socket.Tap) socket.LossyTap {
	return &connection{o: o, client: client, recorder: recorder}
}

// report counts an event of a request, and reports whether it has triggered a reset of that client. In the ledger, and so in
// the history, a fault that is triggered gets the name of the class in place of its number.
func (o *Observer) report(client int, event string, c *class) (reset bool) {
	var waiting []*fault.Entry
	for _, e := range o.Faults.Ledger() {
		selects := slices.Contains(c.selectors, e.Clause.Request)
		if selects && e.Clause.On == event && e.Seen < e.Clause.Nth {
			waiting = append(waiting, e)
		}
	}
	if len(waiting) == 0 {
		return false
	}
	for _, selector := range c.selectors {
		o.Faults.ClientDid(client, event+" "+selector)
	}
	for _, e := range waiting {
		if e.Seen == e.Clause.Nth {
			e.Clause.Request = c.name
			hitsClient := e.Clause.Who == fault.It() || e.Clause.Who == fault.Client(client)
			reset = reset || hitsClient && e.Clause.Kind == fault.Reset
		}
	}
	return reset
}

// pinged infers the holder of a program that declares none. By its next ping, the head of a line has usually learned of its turn.
func (o *Observer) pinged(client int) {
	if o.Armed() && o.line.newHead(client) && !hasHolder(o.Log) {
		o.held = true
		o.Faults.ClientDid(client, fault.OnHolding)
	}
}

// connection implements socket.LossyTap.
type connection struct {
	o        *Observer
	client   int
	recorder socket.Tap
	replies  wire.Framer
	greeted  bool // the reply to the handshake has passed
	pending  []request
	lost     bool
}

// request is one that has no reply yet.
type request struct {
	op    history.Handle
	xid   int32
	class *class
}

func (c *connection) Lost() bool { return c.lost }

func (c *connection) Sent(at clock.Instant, b []byte) {
	log := c.o.Log
	first := len(log.Ops)
	c.recorder.Sent(at, b)
	for i := first; i < len(log.Ops) && !c.lost && c.o.Armed(); i++ {
		if class := c.o.classes.of(&log.Ops[i]); class != nil {
			c.pending = append(c.pending, request{history.Handle(i), log.Ops[i].Xid, class})
			c.lost = c.o.report(c.client, fault.OnRequest, class)
		}
	}
}

func (c *connection) Got(at clock.Instant, b []byte) {
	answered := c.arriving(b)
	if c.lost {
		return
	}
	c.recorder.Got(at, b)
	for _, r := range answered {
		c.o.report(c.client, fault.OnReply, r.class)
		if waiter := c.o.line.answered(&c.o.Log.Ops[r.op]); waiter > 0 {
			c.o.Faults.ClientDid(waiter, fault.OnWaiting)
		}
	}
}

// arriving returns the requests whose replies the bytes complete. It sees them before the recorder, so a fault can still lose them.
func (c *connection) arriving(b []byte) (answered []request) {
	c.replies.Feed(b)
	for !c.lost {
		frame, ok, err := c.replies.Next()
		if !ok || err != nil {
			break
		}
		if !c.greeted {
			c.greeted = true
			continue
		}
		header := wire.DecodeReplyHeader(wire.NewDecoder(frame))
		switch header.Xid {
		case wire.XidNotification:
			c.o.line.woken(c.client)
		case wire.XidPing:
			c.o.pinged(c.client)
		}
		i := slices.IndexFunc(c.pending, func(r request) bool { return r.xid == header.Xid })
		if i < 0 {
			continue
		}
		class := c.pending[i].class
		answered, class.answered = append(answered, c.pending[i]), true
		c.pending = slices.Delete(c.pending, i, i+1)
		if header.Err == wire.OK || !class.writes { // losing the refusal of a write is the same as losing the request
			class.losable = true
			c.lost = c.o.report(c.client, fault.OnReplying, class)
		}
	}
	return answered
}

func (c *connection) Broken(at clock.Instant) {
	c.recorder.Broken(at)
	c.o.line.woken(c.client)
}
