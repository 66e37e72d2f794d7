package recipes

import (
	"bytes"
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// LockingQueue is a queue whose elements stay until what they say is done.
//
//	DIR/items                          a container
//	DIR/items/NONCE-item-0000000042    an element; persistent
//	DIR/taken/NONCE-item-0000000042    somebody is at it, its data a nonce of that Take; ephemeral
//	DIR/ledger/NONCE                   what the last change by one LockingQueue was; ephemeral
//
// Guarantee: at each zxid at most one has an element; it is removed only by a Done that returns
// nil, or client.ErrUnknownOutcome, of who has it; and who crashes gives it to the next.
//
// So an element is worked on at least once. Who was paused, and whose session has ended, may be
// at it still when the next one is (B63, CURATOR-605): send the Token with what the work does.
// Its Done is refused.
//
// Elements are offered in their order; one that comes back is offered before later ones.
// Everybody who waits is woken by each change, and all but one go on waiting.
//
// Errors: connection losses it survives; each change is a Multi with an entry in the ledger,
// which is ephemeral: so it is known whether it was done, and was done only if the session was
// alive, and with it the own node in DIR/taken (B04). A Take that fails leaves nothing taken
// (E9). When Lost fires, stop, and call Release: if the session is found alive, the element is
// still taken.
type LockingQueue struct {
	q     *Queue
	taken client.Path
}

// OpenLockingQueue returns the queue that everybody shares who names the same directory.
func OpenLockingQueue(ctx context.Context, c client.Client, dir client.Path) (*LockingQueue, error) {
	q, err := OpenQueue(ctx, c, dir)
	if err != nil {
		return nil, err
	}
	return &LockingQueue{q, join(dir, "taken")}, nil
}

// Put adds an element at the end.
func (l *LockingQueue) Put(ctx context.Context, data []byte) error { return l.q.Put(ctx, data) }

// Delivery is an element that was taken.
type Delivery struct {
	*Grant
	Data []byte

	l     *LockingQueue
	item  client.Path
	nonce []byte // of its node in DIR/taken, whose name the next one's has too
	ended bool   // done or released
}

// Take waits for an element that nobody is at.
func (l *LockingQueue) Take(ctx context.Context) (*Delivery, error) {
	for {
		items, newItem, err := watchDir(ctx, l.q.c, l.q.ledger.session, l.q.items)
		if err != nil {
			return nil, err
		}
		taken, newTaken, err := watchDir(ctx, l.q.c, l.q.ledger.session, l.taken)
		if err != nil {
			forget(l.q.c.Runtime(), newItem)
			return nil, err
		}
		d, err := l.takeFirst(ctx, items, taken)
		if err == nil && d == nil {
			err = awaitEither(ctx, l.q.c, l.q.ledger.session, newItem, newTaken)
		} else {
			forget(l.q.c.Runtime(), newItem)
			forget(l.q.c.Runtime(), newTaken)
		}
		if err != nil || d != nil {
			return d, err
		}
	}
}

// errChanged is that an element was done, or that the container of those that are taken was reaped,
// since they were looked at. Both change what Take watches.
var errChanged = errors.New("recipes: the queue has changed")

// takeFirst takes the first element that nobody is at; nil, if there is none, or if one has to look again.
func (l *LockingQueue) takeFirst(ctx context.Context, items, taken []contender) (*Delivery, error) {
	busy := make(map[string]bool)
	for _, x := range taken {
		busy[x.name] = true
	}
	for _, x := range items {
		if busy[x.name] {
			continue
		}
		d, err := l.claim(ctx, x.name)
		if err == errChanged {
			// Going on would pass elements by: (1) the container is reaped, and no claim of the first two
			// succeeds; (2) another client makes it again; (3) the third is taken before them.
			return nil, nil
		}
		if err != nil || d != nil {
			return d, err
		}
	}
	return nil, nil
}

// claim takes an element; nil, if somebody else has been faster.
func (l *LockingQueue) claim(ctx context.Context, name string) (*Delivery, error) {
	c, session := l.q.c, l.q.ledger.session
	p := &place{c: c, session: session, dir: l.taken, name: name}
	d := &Delivery{l: l, item: join(l.q.items, name), nonce: []byte(c.Nonce())}
	_, err := l.q.ledger.do(ctx, client.Check(d.item, client.AnyVersion), client.Create(p.path(), d.nonce, client.Ephemeral))
	switch {
	case errors.Is(err, client.ErrNodeExists):
		return nil, nil
	case errors.Is(err, client.ErrNoNode):
		return nil, errChanged
	case err != nil:
		if errors.Is(err, client.ErrUnknownOutcome) {
			d.giveBack(p)
		}
		return nil, err
	}
	err = again(ctx, c, session, func() error {
		results, err := c.MultiRead(ctx, client.Get(d.item), client.Get(p.path()))
		if err == nil {
			err = errors.Join(results[0].Err, results[1].Err)
		}
		if err == nil && !bytes.Equal(results[1].Data, d.nonce) {
			err = client.ErrNoNode
		}
		if err == nil {
			d.Data, p.token = results[0].Data, results[1].Stat.Czxid
		}
		return err
	})
	if errors.Is(err, client.ErrNoNode) {
		err = ErrPlaceLost // somebody has removed what is ours
	}
	if err != nil {
		d.giveBack(p)
		return nil, err
	}
	d.Grant = grant(p)
	return d, nil
}

// Done removes the element: what it says is done. It fails with ErrPlaceLost if the element is
// not the caller's any more.
func (d *Delivery) Done(ctx context.Context) error {
	if d.ended || d.Lost().Fired() {
		return ErrPlaceLost // the node of that name may be another's
	}
	_, err := d.l.q.ledger.do(ctx, client.Delete(d.p.path(), client.AnyVersion), client.Delete(d.item, client.AnyVersion))
	if err == nil {
		d.ended = true
		d.watch()
	}
	if errors.Is(err, client.ErrNoNode) {
		return ErrPlaceLost
	}
	return err
}

// Release gives the element back, unless it is done or was given back. If it fails, it goes on without the caller.
func (d *Delivery) Release(ctx context.Context) error {
	if d.ended {
		return nil
	}
	d.ended = true
	d.watch()
	err := d.unclaim(ctx, d.p)
	if err != nil {
		d.giveBack(d.p)
	}
	return err
}

// giveBack is unclaim, however long that takes.
func (d *Delivery) giveBack(p *place) {
	insist(p.c, "give back "+p.name, func(ctx context.Context) error { return d.unclaim(ctx, p) })
}

// unclaim removes the node in DIR/taken, if that is ours. It takes a ledger. Without one: (1) the answer to the
// delete is lost; (2) the next one takes the element; (3) our library deletes again, and a third takes it as well.
func (d *Delivery) unclaim(ctx context.Context, p *place) error {
	err := d.unclaimBy(ctx, d.l.q.ledger, p)
	if !errors.Is(err, client.ErrSessionExpired) {
		return err
	}
	// The queue is closed, or its client has gone on in another session.
	own, err := openLedger(ctx, p.c, d.l.q.ledger.path.Parent())
	if err == nil {
		err = d.unclaimBy(ctx, own, p)
		own.close()
	}
	return ignore(err, client.ErrSessionExpired) // the node goes with the session
}

// unclaimBy needs a ledger of the session that owns the node: then both go at one instant, and the delete
// cannot come when the name is another's. Sync comes first: the answer to the claim may have been lost (B02).
func (d *Delivery) unclaimBy(ctx context.Context, l *ledger, p *place) error {
	var nonce []byte
	var stat client.Stat
	err := again(ctx, p.c, l.session, func() (err error) {
		if err = p.c.Sync(ctx, p.path()); err == nil {
			nonce, stat, err = p.c.Get(ctx, p.path())
		}
		return err
	})
	if err != nil || !bytes.Equal(nonce, d.nonce) {
		return ignore(err, client.ErrNoNode)
	}
	if stat.EphemeralOwner != l.session.ID() {
		return client.ErrSessionExpired
	}
	_, err = l.do(ctx, client.Delete(p.path(), client.AnyVersion))
	return ignore(err, client.ErrNoNode)
}

// Close lets go of the queue; its elements stay.
func (l *LockingQueue) Close() { l.q.Close() }
