package recipes

import (
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// Grant is something held: a lock, a permit, leadership.
type Grant struct {
	// Token orders grants of one thing: each is greater than all before. Send it with every
	// effect, to who refuses smaller ones than it has seen.
	Token client.Zxid

	p     *place
	lost  client.Trigger
	watch context.CancelFunc // ends the watch over the node
}

// acquire joins a queue and returns what it has when nobody is in the way.
func acquire(ctx context.Context, c client.Client, dir client.Path, kind string, blocker blocker) (*Grant, error) {
	p, err := takePlace(ctx, c, dir, kind, nil)
	if err != nil {
		return nil, err
	}
	if err := p.waitTurn(ctx, blocker); err != nil {
		p.abandon()
		return nil, err
	}
	return grant(p), nil
}

// tryAcquire is acquire, but returns ErrHeld if somebody is in the way.
func tryAcquire(ctx context.Context, c client.Client, dir client.Path, kind string, blocker blocker) (*Grant, error) {
	p, err := takePlace(ctx, c, dir, kind, nil)
	if err != nil {
		return nil, err
	}
	queue, mine, err := p.look(ctx)
	if err != nil {
		p.abandon()
		return nil, err
	}
	if _, blocked := blocker(queue, mine); !blocked {
		return grant(p), nil
	}
	if err := p.leave(ctx); err != nil {
		return nil, err
	}
	return nil, ErrHeld
}

// grant turns a place whose turn has come into a grant, and watches over it.
func grant(p *place) *Grant {
	g := &Grant{Token: p.token, p: p, lost: p.c.Runtime().NewSignal("lost " + string(p.dir))}
	g.watchOver()
	return g
}

// watchOver watches over the session and the node. The session is the value that the client has
// now. The one in which the place was taken may have been lost meanwhile and found alive, and is
// lost for ever.
func (g *Grant) watchOver() {
	rt := g.p.c.Runtime()
	ctx, cancel := context.WithCancel(context.Background())
	g.watch = cancel
	if over(g.p.c, g.p.session) {
		g.lost.Fire()
		return
	}
	session := g.p.c.Session()
	rt.Spawn("session of "+string(g.p.dir), func() {
		if session.Lost().Wait(ctx) == nil {
			g.lost.Fire()
		}
	})
	rt.Spawn("node of "+string(g.p.dir), func() {
		if g.gone(ctx) && ctx.Err() == nil {
			g.lost.Fire()
		}
	})
}

// gone waits until the node is gone that is the grant: somebody else may remove it (B51). Where names
// are used again, the next holder's may stand in its place before we look. It returns false if nobody
// wants to know any more.
func (g *Grant) gone(ctx context.Context) bool {
	p := g.p
	for {
		_, stat, w, err := p.c.GetW(ctx, p.path())
		switch {
		case err == nil && p.token != 0 && stat.Czxid != p.token:
			forget(p.c.Runtime(), w)
			return true
		case err == nil:
			err = awaitChange(ctx, p.c, p.session, w)
		case client.Retryable(err):
			err = rest(ctx, p.c, p.session)
		}
		if err != nil && !client.Retryable(err) {
			return ctx.Err() == nil && !errors.Is(err, client.ErrStopped)
		}
	}
}

// Lost fires when the grant is over, or may be, before it is released: the session cannot be
// counted on any more, or somebody has removed the node. Stop then, and release it: it does
// not come back, even if the session is found alive.
func (g *Grant) Lost() client.Signal { return g.lost }

// Check returns an operation that makes a Multi happen only while the grant is held, judged
// by the service at the instant of the Multi. For effects within the service it is what the
// Token is for those outside of it (CURATOR-689).
func (g *Grant) Check() client.Op { return client.Check(g.p.path(), client.AnyVersion) }

// Release gives back what is held. When it returns nil, somebody else may have it. If it
// fails, because ctx ends or the service refuses, it goes on without the caller; either way
// the caller holds nothing any more.
func (g *Grant) Release(ctx context.Context) error {
	g.watch()
	return g.p.leave(ctx)
}

// release gives back what is held without making anybody wait for that.
func (g *Grant) release() {
	g.watch()
	g.p.abandon()
}
