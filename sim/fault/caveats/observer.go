package caveats

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// Faults is the part of a simulated world that executes faults.
type Faults interface {
	Ledger() fault.Ledger
	ClientDid(client int, event string)
}

// NoFaults is for an observer of requests at which no fault aims.
type NoFaults struct{}

// Ledger implements Faults.
func (NoFaults) Ledger() fault.Ledger { return nil }

// ClientDid implements Faults.
func (NoFaults) ClientDid(int, string) {}

// Observer follows the requests of all clients in one run.
type Observer struct {
	Log     *history.Log
	Faults  Faults
	Armed   func() bool // reports whether faults can begin now
	Classes Classes

	named   map[string]*Class // by the name that each had when it triggered a fault
	numbers []numbered        // the faults that have got such a name in place of a number
	line    line
	held    bool // a holder was inferred

	steps *steps // nil unless FollowSteps was called

	sent   []classified
	lostAt map[history.Handle]string // the event at which a fault has lost a request
}

// Tap wraps the tap that records a connection of a client.
func (o *Observer) Tap(client int, recorder socket.Tap) socket.LossyTap {
	if o.named == nil {
		o.named, o.lostAt = map[string]*Class{}, map[history.Handle]string{}
	}
	return &connection{o: o, client: client, recorder: recorder}
}

// report counts an event of a request, and reports whether it has triggered a reset of that client. In the ledger, and so in
// the history, a fault that is triggered gets the name of the class in place of its number. A follow-up or a step keeps its
// selector, because its class has other requests too.
func (o *Observer) report(client int, event string, r request) (reset bool) {
	var waiting []*fault.Entry
	r.selectors = o.withSteps(r, event)
	for _, e := range o.Faults.Ledger() {
		if e.Seen < e.Clause.Nth && e.Clause.On == event && slices.Contains(r.selectors, e.Clause.Request) {
			waiting = append(waiting, e)
		}
	}
	if len(waiting) == 0 {
		return false
	}
	for _, selector := range r.selectors {
		o.Faults.ClientDid(client, event+" "+selector)
	}
	for _, e := range waiting {
		if e.Seen == e.Clause.Nth {
			keepsSelector := isFollowUp(e.Clause.Request) || IsStep(e.Clause.Request) || e.Clause.Kind == fault.Stop
			if IsNumbered(e.Clause.Request) && !keepsSelector && !o.Classes.WordsBesideIDsStay {
				o.numbers = append(o.numbers, numbered{e, e.Clause.Request, r.class})
			}
			if !keepsSelector {
				e.Clause.Request, o.named[r.class.Name] = r.class.Name, r.class
			}
			hitsClient := e.Clause.Who == fault.It() || e.Clause.Who == fault.Client(client)
			reset = reset || hitsClient && resetsAtOnce(e.Clause)
		}
	}
	if reset {
		o.lostAt[r.op] = event
	}
	return reset
}

// numbered is a fault that selected its class by a number.
type numbered struct {
	entry  *fault.Entry
	number string
	class  *Class
}

// dropStaleNames gives a fault its number back if its class has since been renamed. The former name may have a random id, which
// must not reach a saved plan.
func (o *Observer) dropStaleNames() {
	for _, n := range o.numbers {
		if n.class.Name != n.entry.Clause.Request {
			n.entry.Clause.Request = n.number
		}
	}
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
	o                 *Observer
	client            int
	recorder          socket.Tap
	requests, replies wire.Framer
	opened            bool // the handshake has passed
	greeted           bool // the reply to the handshake has passed
	pending           []request
	lost              bool
	reactsUntil       clock.Instant // a write before this is a Reaction
	session           int64         // known only if the observer follows steps
	recovery          recovery
}

// request is one that has no reply yet.
type request struct {
	op        history.Handle
	xid       int32
	class     *Class
	selectors []string
	move      *move // nil unless the observer follows steps
}

func (c *connection) Lost() bool { return c.lost }

func (c *connection) Sent(at clock.Instant, b []byte) {
	log := c.o.Log
	first := len(log.Ops)
	c.recorder.Sent(at, b)
	sent := c.decode(b)
	for i := first; i < len(log.Ops) && len(sent) > 0 && !c.lost && c.o.Armed(); i++ {
		if log.Ops[i].Name == history.Handshake {
			continue
		}
		if class, selectors := c.o.Classes.Of(c.client, &sent[0]); class != nil {
			selectors = append(selectors, c.followUps(at, class, &sent[0])...)
			r := request{op: history.Handle(i), xid: log.Ops[i].Xid, class: class, selectors: selectors}
			r.move = c.moved(at, r, &sent[0])
			c.pending = append(c.pending, r)
			c.o.sent = append(c.o.sent, classified{r.op, class})
			c.lost = c.o.report(c.client, fault.OnRequest, r)
		}
		sent = sent[1:]
	}
}

// decode returns the requests that the bytes complete, and that the history records. That lacks the operations of a multi.
func (c *connection) decode(b []byte) (sent []wire.Request) {
	c.requests.Feed(b)
	for {
		frame, ok, err := c.requests.Next()
		if !ok || err != nil {
			return sent
		}
		var r wire.Request
		if c.opened && c.o.Armed() && r.Decode(frame) == nil && r.Op != wire.OpPing {
			sent = append(sent, r)
		}
		c.opened = true
	}
}

func (c *connection) Got(at clock.Instant, b []byte) {
	answered := c.arriving(at, b)
	if c.lost {
		return
	}
	c.recorder.Got(at, b)
	for _, r := range answered {
		c.delivered(at, r.move)
		c.o.report(c.client, fault.OnReply, r)
		if waiter := c.o.line.answered(&c.o.Log.Ops[r.op]); waiter != 0 {
			c.o.Faults.ClientDid(waiter, fault.OnWaiting)
		}
	}
}

// arriving returns the requests whose replies the bytes complete. It sees them before the recorder, so a fault can still lose them.
func (c *connection) arriving(at clock.Instant, b []byte) (answered []request) {
	c.replies.Feed(b)
	for !c.lost {
		frame, ok, err := c.replies.Next()
		if !ok || err != nil {
			break
		}
		if !c.greeted {
			c.greeted = true
			c.welcomed(at, frame)
			continue
		}
		header := wire.DecodeReplyHeader(wire.NewDecoder(frame))
		switch header.Xid {
		case wire.XidNotification:
			c.reactsUntil = at.Add(reactionTime)
			c.notified(at)
			c.o.line.woken(c.client)
		case wire.XidPing:
			c.o.pinged(c.client)
		}
		i := slices.IndexFunc(c.pending, func(r request) bool { return r.xid == header.Xid })
		if i < 0 {
			continue
		}
		r, class := c.pending[i], c.pending[i].class
		answered, class.answered = append(answered, r), true
		if r.move != nil {
			r.move.result = c.resultOf(r.move.code, header, frame)
		}
		class.refused = header.Err != wire.OK
		c.pending = slices.Delete(c.pending, i, i+1)
		if header.Err == wire.OK && class.writes {
			class.lastWrite = c.o.Log.Ops[r.op].CallAt
		}
		if header.Err == wire.OK || !class.writes { // losing the refusal of a write is the same as losing the request
			class.losable = true
			c.lost = c.o.report(c.client, fault.OnReplying, r)
		}
	}
	return answered
}

func (c *connection) Broken(at clock.Instant) {
	c.recorder.Broken(at)
	c.o.line.woken(c.client)
}
