package recipes

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// GraceLock is a lock that stays closed for a while after its holder has failed (a lock-delay,
// as of Chubby and Consul).
//
//	DIR                            a container
//	DIR/holder                     the name of who holds it, or held it and has not released
//	                               it; empty after a release; persistent
//	DIR/NONCE-lock-0000000042      whoever holds it or waits, in order; ephemeral
//
// Guarantee: that of Lock; and between the end of a grant that was not released, be it that
// its session ended or that somebody removed its node, and the next grant lies at least the
// grace period, by the clock of who is next.
//
// In the grace period messages of the old holder arrive, and a holder that was paused wakes up
// and sees Lost. It makes stale effects rare where a resource cannot check tokens (B23); it
// does not exclude them, because no period is longer than every pause. The price is that
// nobody holds the lock for so long after each failure.
//
// A grant is released at one instant with the record of it, so a release costs nobody a wait.
// An Acquire that ends while its claim is on its way may cost the next one a wait.
//
// Errors, Token and Lost are those of Lock. DIR/holder keeps the directory, with one node in
// it.
type GraceLock struct {
	c      client.Client
	dir    client.Path
	holder client.Path
	grace  time.Duration
}

// NewGraceLock returns the lock that everybody shares who names the same directory. All must
// give the same grace.
func NewGraceLock(c client.Client, dir client.Path, grace time.Duration) *GraceLock {
	if grace <= 0 {
		panic(fmt.Sprintf("recipes: a grace period of %v is none; use Lock", grace))
	}
	return &GraceLock{c, dir, join(dir, "holder"), grace}
}

// Acquire waits for the lock, and for the end of the grace period if its last holder failed.
func (l *GraceLock) Acquire(ctx context.Context) (*Grant, error) {
	p, err := takePlace(ctx, l.c, l.dir, "lock", nil)
	if err != nil {
		return nil, err
	}
	if err = p.waitTurn(ctx, predecessor); err == nil {
		err = l.succeed(ctx, p)
	}
	if err != nil {
		p.abandon() // and leaves the record alone: it may name who has failed before us
		return nil, err
	}
	p.parting = []client.Op{client.Set(l.holder, nil, client.AnyVersion)}
	return grant(p), nil
}

// succeed is what the first in the queue does before it holds the lock. The record that it
// reads is not older than the queue in which it is first, so it tells how the one before left.
func (l *GraceLock) succeed(ctx context.Context, p *place) error {
	last, err := l.last(ctx, p)
	if err != nil {
		return err
	}
	if last != "" {
		if err := l.c.Runtime().Sleep(ctx, l.grace); err != nil {
			return err
		}
	}
	return l.claim(ctx, p)
}

// last returns who held the lock last and has not released it.
func (l *GraceLock) last(ctx context.Context, p *place) (name string, err error) {
	err = onNode(ctx, l.c, p.session, l.holder, nil, func() error {
		data, _, err := l.c.Get(ctx, l.holder)
		name = string(data)
		return err
	})
	return name, err
}

// claim records that we hold the lock, if our node is still there. Twice is as good as once:
// while it is there, nobody else is first.
func (l *GraceLock) claim(ctx context.Context, p *place) error {
	err := again(ctx, l.c, p.session, func() error {
		_, err := l.c.Multi(ctx, client.Check(p.path(), client.AnyVersion), client.Set(l.holder, []byte(p.name), client.AnyVersion))
		return err
	})
	if errors.Is(err, client.ErrNoNode) {
		return ErrPlaceLost
	}
	return err
}
