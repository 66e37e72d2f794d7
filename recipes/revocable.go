package recipes

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// RevocableLock is a Lock that others may ask its holder to give up.
//
//	DIR/NONCE-lock-0000000042   as of Lock, with which it shares a directory; "revoked" when
//	                            somebody has asked
//
// Guarantee: that of Lock; Revoke reaches who holds the lock at a moment of the call, if it
// has a connection, and nobody who comes later.
//
// Revoke asks, and the holder decides: it waits for Revoked as for Lost, finishes, and
// releases. Evict does not ask: it removes the holder's node. The next one holds the lock
// then while this one does not know yet, so that only effects which carry the Token are safe.
//
// Errors, Token and Lost are those of Lock. One call of Revoke or Evict is about one node. A second
// call, also after an unknown outcome, may hit the next holder.
type RevocableLock struct {
	c   client.Client
	dir client.Path
}

// revoked is what a node contains whose owner is asked to go.
const revoked = "revoked"

// RevocableGrant is a grant that may be asked back.
type RevocableGrant struct {
	*Grant
	asked client.Trigger
	stop  context.CancelFunc // listening
}

// NewRevocableLock returns the lock that everybody shares who names the same directory.
func NewRevocableLock(c client.Client, dir client.Path) *RevocableLock {
	return &RevocableLock{c, dir}
}

// Acquire waits for the lock.
func (l *RevocableLock) Acquire(ctx context.Context) (*RevocableGrant, error) {
	held, err := acquire(ctx, l.c, l.dir, "lock", predecessor)
	if err != nil {
		return nil, err
	}
	rt := l.c.Runtime()
	listening, stop := context.WithCancel(context.Background())
	g := &RevocableGrant{held, rt.NewSignal("revoked " + string(l.dir)), stop}
	rt.Spawn("revocation of "+string(l.dir), func() {
		if g.listen(listening) {
			g.asked.Fire()
		}
	})
	return g, nil
}

// listen waits until the node says that its owner should go. It returns false if there is no
// node any more, which is for Lost to tell, or nobody wants to know.
func (g *RevocableGrant) listen(ctx context.Context) bool {
	for {
		var data []byte
		var w client.Watch
		err := again(ctx, g.p.c, g.p.session, func() (err error) {
			data, _, w, err = g.p.c.GetW(ctx, g.p.path())
			return err
		})
		switch {
		case err != nil:
			return false
		case string(data) == revoked:
			forget(g.p.c.Runtime(), w)
			return true
		}
		if awaitChange(ctx, g.p.c, g.p.session, w) != nil {
			return false
		}
	}
}

// Revoked fires when somebody has asked for the lock. It stays held.
func (g *RevocableGrant) Revoked() client.Signal { return g.asked }

// Release gives the lock back, as Grant.Release.
func (g *RevocableGrant) Release(ctx context.Context) error {
	g.stop()
	return g.Grant.Release(ctx)
}

// Revoke asks who holds the lock to give it up. It does not wait for that. If nobody holds
// it, nobody is asked, and that is no error.
func (l *RevocableLock) Revoke(ctx context.Context) error {
	return l.toHolder(ctx, func(node client.Path) error {
		_, err := l.c.Set(ctx, node, []byte(revoked), client.AnyVersion)
		return err
	})
}

// Evict takes the lock from who holds it.
func (l *RevocableLock) Evict(ctx context.Context) error {
	return l.toHolder(ctx, func(node client.Path) error { return l.c.Delete(ctx, node, client.AnyVersion) })
}

// toHolder does something to the node of who holds the lock, once it is known who that is:
// what is repeated must not hit the next one, who was not meant. Sync comes first, so that it
// is not somebody who has left long ago.
func (l *RevocableLock) toHolder(ctx context.Context, do func(node client.Path) error) error {
	session := l.c.Session()
	var queue []contender
	err := again(ctx, l.c, session, func() error {
		if err := l.c.Sync(ctx, l.dir); err != nil {
			return err
		}
		names, _, err := l.c.Children(ctx, l.dir)
		queue = contenders(names)
		return err
	})
	if err != nil || len(queue) == 0 {
		return ignore(err, client.ErrNoNode)
	}
	return ignore(again(ctx, l.c, session, func() error { return do(join(l.dir, queue[0].name)) }), client.ErrNoNode)
}
