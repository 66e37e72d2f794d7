package recipes

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/client"
)

// RWLock is a fair lock that many may hold to read, or one to write.
//
//	DIR                             a container
//	DIR/NONCE-read-0000000042       whoever reads or waits for it; ephemeral
//	DIR/NONCE-write-0000000043      whoever writes or waits for it; ephemeral
//
// Guarantee: at each zxid a writer is alone, and nobody overtakes a writer who came before, so
// that readers do not starve writers.
//
// Errors, Token and Lost are those of Lock. Readers' tokens order them with writers.
type RWLock struct {
	c   client.Client
	dir client.Path
}

// NewRWLock returns the lock that everybody shares who names the same directory.
func NewRWLock(c client.Client, dir client.Path) *RWLock { return &RWLock{c, dir} }

// AcquireRead waits until no writer is before us. Writers behind do not matter: they wait
// for us, so who waited for them would wait for ever (B69, kazoo #649).
func (l *RWLock) AcquireRead(ctx context.Context) (*Grant, error) {
	return acquire(ctx, l.c, l.dir, "read", lastWriter)
}

// AcquireWrite waits until nobody at all is before us.
func (l *RWLock) AcquireWrite(ctx context.Context) (*Grant, error) {
	return acquire(ctx, l.c, l.dir, "write", predecessor)
}

// TryAcquireRead is AcquireRead, but returns ErrHeld where that would wait.
func (l *RWLock) TryAcquireRead(ctx context.Context) (*Grant, error) {
	return tryAcquire(ctx, l.c, l.dir, "read", lastWriter)
}

// TryAcquireWrite is AcquireWrite, but returns ErrHeld where that would wait.
func (l *RWLock) TryAcquireWrite(ctx context.Context) (*Grant, error) {
	return tryAcquire(ctx, l.c, l.dir, "write", predecessor)
}

// Downgrade turns a grant to write into one to read, and lets no writer in between. The
// reader takes the writer's number, before everybody who waits, at the instant at which the
// writer goes (CURATOR-621: a read node with a number of its own stands behind the next
// writer, which enters when the first one leaves). It keeps the token: a new one would be
// greater than those of writers who wait, and come later.
//
// If it fails, the grant to write is as it was, unless the error is client.ErrUnknownOutcome:
// then it is given up.
func (l *RWLock) Downgrade(ctx context.Context, g *Grant) (*Grant, error) {
	w := g.p
	if w.dir != l.dir || !strings.HasSuffix(w.prefix, "-write-") {
		panic(fmt.Sprintf("recipes: a grant of %s is none to write of %s", join(w.dir, w.prefix), l.dir))
	}
	g.watch() // its node goes, and that is no loss
	number := w.name[len(w.prefix):]
	r := &place{c: l.c, session: w.session, dir: l.dir, prefix: l.c.Nonce() + "-read-"}
	name := r.prefix + number
	err := again(ctx, l.c, w.session, func() error {
		_, err := l.c.Multi(ctx, client.Create(join(l.dir, name), nil, client.Ephemeral), client.Delete(w.path(), client.AnyVersion))
		if errors.Is(err, client.ErrUnknownOutcome) || errors.Is(err, client.ErrNodeExists) {
			// The nonce is ours: it is there only if the multi was done. If we may not look, that stays unknown.
			err := r.find(ctx)
			return uncertain(err, !errors.Is(err, client.ErrSessionExpired))
		}
		if err == nil {
			r.name = name
		}
		return err
	})
	switch {
	case err == nil && r.name != "":
		read := grant(r)
		read.Token = g.Token
		return read, nil
	case err == nil:
		return l.Downgrade(ctx, g) // not done, and known not to be
	case errors.Is(err, client.ErrNoNode):
		g.watchOver()
		return nil, ErrPlaceLost
	case !errors.Is(err, client.ErrUnknownOutcome) && ctx.Err() == nil:
		g.watchOver()
		return nil, err
	}
	w.abandon()
	r.abandon()
	return nil, fmt.Errorf("recipes: downgrade of %s: %w: %w", l.dir, client.ErrUnknownOutcome, err)
}
