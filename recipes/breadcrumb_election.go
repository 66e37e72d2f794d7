package recipes

import (
	"bytes"
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// BreadcrumbElection chooses one leader at a time, and shuts out the one before, who may not
// know that it leads no more, before the next one acts.
//
//	DIR/election/...   an Election
//	DIR/breadcrumb     who has acted last, and has not said that it is done; persistent
//
// Guarantee: a Campaign that returns nil has, after its election, had fence return nil for
// whoever led before, unless that one has resigned.
//
// It is for resources that cannot compare tokens, but from which a leader can be cut off by
// somebody else: its power, its mount, its credentials (Hadoop's ActiveStandbyElector). What
// Fence does must be done again harmlessly: it is called again if its caller crashes or loses
// the election before it has left a breadcrumb of its own.
//
// Errors: connection losses it survives. Breadcrumbs are changed in one Multi with a check that
// the own candidacy is there, so no leader of the past changes them; a lost answer is resolved
// by the nonce in them (E4). A Campaign that fails leaves no candidate behind (E9), and the
// breadcrumb as it is, which is the safe side. When Lost fires the leader stops, and releases.
type BreadcrumbElection struct {
	c        client.Client
	election *Election
	crumb    client.Path
	fence    func(ctx context.Context, identity []byte) error
}

// NewBreadcrumbElection returns the election that everybody shares who names the same
// directory. Fence cuts off the leader with an identity, for certain, or returns an error.
func NewBreadcrumbElection(c client.Client, dir client.Path, fence func(ctx context.Context, identity []byte) error) *BreadcrumbElection {
	return &BreadcrumbElection{c, NewElection(c, join(dir, "election")), join(dir, "breadcrumb"), fence}
}

// Active is leadership whose predecessor was shut out.
type Active struct {
	*Grant
	e     *BreadcrumbElection
	crumb []byte
}

// Campaign waits until the caller leads, and all before it are shut out.
func (e *BreadcrumbElection) Campaign(ctx context.Context, identity []byte) (*Active, error) {
	g, err := e.election.Campaign(ctx, identity)
	if err != nil {
		return nil, err
	}
	a := &Active{Grant: g, e: e, crumb: append([]byte(e.c.Nonce()+"\n"), identity...)}
	if err := a.succeed(ctx); err != nil {
		g.release()
		return nil, err
	}
	return a, nil
}

// succeed shuts out who led before, and leaves our breadcrumb.
func (a *Active) succeed(ctx context.Context) error {
	for {
		old, version, there, err := a.read(ctx)
		switch {
		case err != nil:
			return err
		case bytes.Equal(old, a.crumb):
			return nil // an answer was lost
		case there:
			err = a.shutOut(ctx, old)
		}
		if err != nil {
			return err
		}
		leave := client.Create(a.e.crumb, a.crumb, client.Persistent)
		if there {
			leave = client.Set(a.e.crumb, a.crumb, version)
		}
		err = a.change(ctx, leave)
		if !errors.Is(err, client.ErrNodeExists) && !errors.Is(err, client.ErrBadVersion) {
			return err
		}
	}
}

// shutOut fences who has left a breadcrumb, if we still lead now that we have read it. Otherwise (1) we stand
// still, and our session ends; (2) the next one leads; (3) we read its breadcrumb, and shut it out.
func (a *Active) shutOut(ctx context.Context, crumb []byte) error {
	err := again(ctx, a.e.c, a.p.session, func() error {
		_, _, err := a.e.c.Get(ctx, a.p.path())
		return err
	})
	if errors.Is(err, client.ErrNoNode) {
		return ErrPlaceLost
	}
	if _, identity, ok := bytes.Cut(crumb, []byte("\n")); ok && err == nil {
		return a.e.fence(ctx, identity)
	}
	return err
}

// read returns the breadcrumb.
func (a *Active) read(ctx context.Context) (data []byte, version int32, there bool, err error) {
	err = again(ctx, a.e.c, a.p.session, func() error {
		if err := a.e.c.Sync(ctx, a.e.crumb); err != nil {
			return err
		}
		crumb, stat, err := a.e.c.Get(ctx, a.e.crumb)
		data, version, there = crumb, stat.Version, err == nil
		return ignore(err, client.ErrNoNode)
	})
	return data, version, there, err
}

// change changes the breadcrumb, as long as we lead.
func (a *Active) change(ctx context.Context, op client.Op) error {
	err := again(ctx, a.e.c, a.p.session, func() error {
		_, err := a.e.c.Multi(ctx, client.Check(a.p.path(), client.AnyVersion), op)
		return err
	})
	var refused *client.MultiError
	if errors.As(err, &refused) && refused.Index == 0 && errors.Is(err, client.ErrNoNode) {
		return ErrPlaceLost
	}
	return err
}

// Resign says that nothing is to be shut out, and gives the leadership back. Call it when all
// that the leader has begun is done; Release, when that is not known.
func (a *Active) Resign(ctx context.Context) error {
	err := a.change(ctx, client.Delete(a.e.crumb, client.AnyVersion))
	released := a.Release(ctx)
	if err := ignore(err, client.ErrNoNode); err != nil {
		return err
	}
	return released
}
