package record

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// Book is the evidence of one client of a world, which may have several sessions: each call of
// any of them that runs beside others is of a process of its own.
type Book struct {
	// Detailed also records deadlines, kinds of failure, removals of watches and each Lost signal. That takes one more task
	// for each client, so it changes the digest of a run.
	Detailed bool

	log  *history.Log
	id   int
	free []int // processes without a call, the lowest first
	last int
}

// NewBook returns a book for client id, in a new life. After is the highest number of a process
// of its earlier lives: see Last.
func NewBook(log *history.Log, id, after int) *Book { return &Book{log: log, id: id, last: after} }

// Last returns the highest number of a process so far.
func (b *Book) Last() int { return b.last }

// Line returns the number of a process that makes no calls: a line of the program that says by
// itself what it does.
func (b *Book) Line() int { b.last++; return b.last }

// process returns the lowest number that no call has.
func (b *Book) process() int {
	if len(b.free) == 0 {
		b.last++
		return b.last
	}
	n := b.free[0]
	b.free = b.free[1:]
	return n
}

func (b *Book) release(process int) {
	at, _ := slices.BinarySearch(b.free, process)
	b.free = slices.Insert(b.free, at, process)
}

// Client implements client.Client: it hands on each call, and writes it down.
type Client struct {
	inner client.Client
	book  *Book
}

var _ client.Client = (*Client)(nil)

// New returns a client that writes what is asked of another into a book. It starts a task that
// follows the session.
func New(inner client.Client, b *Book) *Client {
	c := &Client{inner: inner, book: b}
	inner.Runtime().Spawn("record session", c.follow)
	if b.Detailed {
		c.event(history.Op{Name: history.ClientOpened, Source: history.FromClient})
		inner.Runtime().Spawn("record session", c.followLost)
	}
	return c
}

// call is one that is being made.
type call struct {
	c       *Client
	handle  history.Handle
	process int // 0: nobody writes it down
	receipt *client.Receipt
	asked   *client.Receipt // of the caller; nil: it wants none
	limit   time.Duration
}

// begin writes down a call. A program that was stopped makes none that anybody hears of.
func (c *Client) begin(ctx context.Context, op history.Op) (context.Context, *call) {
	x := &call{c: c, asked: client.ReceiptOf(ctx), limit: c.limit(ctx)}
	ctx, x.receipt = client.WithReceipt(ctx)
	if c.inner.Runtime().Stopped() {
		return ctx, x
	}
	x.process = c.book.process()
	op.Client, op.Process, op.Kind, op.Session = c.book.id, x.process, history.Call, c.inner.Session().ID()
	x.handle = c.book.log.Call(c.inner.Runtime().Now(), op)
	return ctx, x
}

// end writes down what came of it; fill knows the answer, and is asked if there was no error.
func (x *call) end(err error, fill func(*history.Op)) {
	if err != nil {
		fill = nil
	}
	x.over(err, fill)
}

// over is end with a fill that knows something of errors too. A call during which the program was
// stopped stays pending; one of unknown outcome takes its process with it.
func (x *call) over(err error, fill func(*history.Op)) {
	if x.asked != nil {
		*x.asked = *x.receipt
	}
	if x.process == 0 || x.c.inner.Runtime().Stopped() {
		return
	}
	status := history.OK
	switch {
	case errors.Is(err, client.ErrUnknownOutcome):
		status = history.Unknown
	case err != nil:
		status = history.Fail
	}
	x.c.book.log.Return(x.handle, x.c.inner.Runtime().Now(), status, func(op *history.Op) {
		x.known(op, err)
		if fill != nil {
			fill(op)
		}
		if x.c.book.Detailed {
			op.Ended(x.limit, FailureOf(err))
		}
	})
	if status != history.Unknown {
		x.c.book.release(x.process)
	}
}

// known is what can be said of any call.
func (x *call) known(op *history.Op, err error) {
	op.Zxid, op.Xid, op.Tries = x.receipt.Zxid, x.receipt.Xid, x.receipt.Tries
	if x.receipt.Session != 0 {
		op.Session = x.receipt.Session
	}
	var refused *client.Error
	var multi *client.MultiError
	switch {
	case err == nil:
		return
	case errors.As(err, &multi):
		op.Code = multi.Code
	case errors.As(err, &refused):
		op.Code = refused.Code
	}
	op.Error = err.Error()
}

// event writes down something that happens at one moment.
func (c *Client) event(op history.Op) {
	if c.inner.Runtime().Stopped() {
		return
	}
	op.Client, op.Kind = c.book.id, history.Event
	h := c.book.log.Call(c.inner.Runtime().Now(), op)
	c.book.log.Return(h, c.inner.Runtime().Now(), history.OK, nil)
}

// follow writes down each state of the session.
func (c *Client) follow() {
	for s, last := c.inner.Session(), client.State(255); ; {
		changed := s.Changed()
		if state := s.State(); state != last {
			last = state
			c.event(history.Op{Name: "session " + state.String(), Source: history.FromSession, Session: s.ID(), Detail: &history.Detail{TimeoutMillis: s.Timeout().Milliseconds()}})
		}
		if now := c.inner.Session(); now != s {
			s, last = now, client.State(255)
			continue
		}
		if last == client.Closed || changed.Wait(context.Background()) != nil {
			return
		}
	}
}
