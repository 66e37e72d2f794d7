package recipes

import (
	"context"
	"errors"
	"math"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// Queue is a queue of elements, first in, first out.
//
//	DIR/items                          a container
//	DIR/items/NONCE-item-0000000042    an element; persistent, so that it survives who put it (B57)
//	DIR/ledger/NONCE                   what the last Put or Take of one Queue was; ephemeral
//
// Guarantee: the queue is linearizable; every element whose Put returned nil is returned by
// at most one Take, and is in the queue until then.
//
// An element that Take has returned is gone: who crashes before it has done what it says
// loses it (B61). LockingQueue keeps it until it is done.
//
// Everybody who waits is woken by each element, and all but one go on waiting.
//
// Keep it short. Who takes lists all elements, and the longest answer of a service is usually a
// megabyte: with more than some 20,000 elements nobody can take any more (B64). A producer that may
// be so much faster than the consumers looks at how many there are, and waits.
//
// Errors: connection losses it survives. A Put or Take of which the answer is lost is resolved
// by the ledger: it is not put twice (B09), and not lost (B06). Only the end of the session,
// or of ctx, leaves an unknown outcome. A Queue goes with the session in which it was opened: then
// each call fails with client.ErrSessionExpired, and another Queue is to be opened.
type Queue struct {
	c      client.Client
	items  client.Path
	ledger *ledger
}

// OpenQueue returns the queue that everybody shares who names the same directory.
func OpenQueue(ctx context.Context, c client.Client, dir client.Path) (*Queue, error) {
	l, err := openLedger(ctx, c, join(dir, "ledger"))
	if err != nil {
		return nil, err
	}
	return &Queue{c, join(dir, "items"), l}, nil
}

// Put adds an element at the end.
func (q *Queue) Put(ctx context.Context, data []byte) error { return q.put(ctx, "item", data) }

// put adds an element of a kind.
func (q *Queue) put(ctx context.Context, kind string, data []byte) error {
	name := join(q.items, q.c.Nonce()+"-"+kind+"-")
	for {
		_, err := q.ledger.do(ctx, client.Create(name, data, client.PersistentSequential))
		if !errors.Is(err, client.ErrNoNode) {
			return err
		}
		if err := makeDir(ctx, q.c, q.ledger.session, q.items); err != nil { // E8
			return err
		}
	}
}

// Take waits for an element and removes it.
func (q *Queue) Take(ctx context.Context) ([]byte, error) { return q.take(ctx, oldest) }

// A chooser says which of the elements that are there is the next, and how long it must stay.
type chooser func(items []contender) (next contender, in time.Duration)

func oldest(items []contender) (contender, time.Duration) { return items[0], 0 }

// never is longer than anybody waits.
const never = time.Duration(math.MaxInt64)

// take waits for an element and removes the one that is chosen among those that are there. The
// list is read again for each: one that was kept would hide what has come since (B65).
func (q *Queue) take(ctx context.Context, choose chooser) ([]byte, error) {
	for {
		queue, w, err := watchDir(ctx, q.c, q.ledger.session, q.items)
		if err != nil {
			return nil, err
		}
		var next contender
		in := never
		if len(queue) > 0 {
			next, in = choose(queue)
		}
		if in > 0 {
			if err := awaitWithin(ctx, q.c, q.ledger.session, w, in); err != nil {
				return nil, err
			}
			continue
		}
		forget(q.c.Runtime(), w)
		data, taken, err := q.claim(ctx, join(q.items, next.name))
		if err != nil || taken {
			return data, err
		}
	}
}

// takeNow is take, and what was put before the call counts.
func (q *Queue) takeNow(ctx context.Context, choose chooser) ([]byte, error) {
	err := again(ctx, q.c, q.ledger.session, func() error { return q.c.Sync(ctx, q.items) })
	if err != nil {
		return nil, err
	}
	return q.take(ctx, choose)
}

// claim takes one element, unless somebody else does.
func (q *Queue) claim(ctx context.Context, item client.Path) (data []byte, taken bool, err error) {
	err = again(ctx, q.c, q.ledger.session, func() (err error) {
		data, _, err = q.c.Get(ctx, item)
		return err
	})
	if err == nil {
		_, err = q.ledger.do(ctx, client.Delete(item, client.AnyVersion))
	}
	return data, err == nil, ignore(err, client.ErrNoNode)
}

// Close lets go of the queue; its elements stay.
func (q *Queue) Close() { q.ledger.close() }
