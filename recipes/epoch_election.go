package recipes

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/zoobreak/zoobreak/client"
)

// ErrDeposed is what a leader's Do returns when another has led since: nothing was done.
var ErrDeposed = errors.New("recipes: another leader has come since")

// EpochElection chooses one leader by a single node, and keeps the writes of former ones out
// of the service.
//
//	DIR/leader   whoever leads, its data who it is; ephemeral
//	DIR/epoch    its version counts the leaders, its data is the nonce of the last; persistent
//
// Guarantee: at each zxid there is at most one leader, and nothing that a leader does by Do
// takes effect after the next one has come (KAFKA-6082).
//
// To become leader and to begin the epoch is one Multi, so that there is no instant at which
// the new leader is there and the old one's writes still count. Candidates are not in order,
// and all are woken when the leader goes; where there are many of them use Election.
//
// Errors: connection losses it survives. A lost answer is resolved by the owner of the node
// and the nonce in the epoch (E2); the name alone would tell a leader from its former life, or
// a second campaign of the same session, that it leads (B05). A Campaign that fails leaves no
// node behind (E9). When Lost fires the leader stops, and resigns: if its session is found alive, its
// node is still there. Effects outside the service carry the Token.
type EpochElection struct {
	c             client.Client
	dir           client.Path
	leader, epoch client.Path
}

// NewEpochElection returns the election that everybody shares who names the same directory.
func NewEpochElection(c client.Client, dir client.Path) *EpochElection {
	return &EpochElection{c, dir, join(dir, "leader"), join(dir, "epoch")}
}

// Reign is leadership in one epoch.
type Reign struct {
	Epoch int32       // the version of DIR/epoch
	Token client.Zxid // greater than that of every leader before

	e     *EpochElection
	nonce string
	g     *Grant // for who is told of its end
}

// Campaign waits until the caller leads. Identity is what Leader tells others.
func (e *EpochElection) Campaign(ctx context.Context, identity []byte) (*Reign, error) {
	session, nonce := e.c.Session(), e.c.Nonce()
	for {
		r, err := e.try(ctx, session, nonce, identity)
		switch {
		case err == nil:
			return r, nil
		case errors.Is(err, client.ErrNodeExists):
			err = e.waitForEnd(ctx, session)
		case errors.Is(err, client.ErrBadVersion):
			err = nil // somebody has led and gone since the epoch was read
		}
		if err != nil {
			e.abandon(nonce)
			return nil, err
		}
	}
}

// try becomes leader, unless there is one.
func (e *EpochElection) try(ctx context.Context, session client.Session, nonce string, identity []byte) (r *Reign, err error) {
	version, err := e.version(ctx, session)
	if err != nil {
		return nil, err
	}
	err = again(ctx, e.c, session, func() error {
		begin := append(change(e.epoch, []byte(nonce), version), client.Create(e.leader, identity, client.Ephemeral))
		_, err := e.c.Multi(ctx, begin...)
		if err != nil && !errors.Is(err, client.ErrUnknownOutcome) && !errors.Is(err, client.ErrNodeExists) {
			return err
		}
		r, err = e.find(ctx, session, nonce, err)
		return err
	})
	return r, err
}

// find returns the reign that our Multi has begun, or the error of that Multi if it has begun none.
func (e *EpochElection) find(ctx context.Context, session client.Session, nonce string, multiErr error) (*Reign, error) {
	if err := e.c.Sync(ctx, e.dir); err != nil { // a server may not know yet (B02)
		return nil, err
	}
	last, epoch, err := e.c.Get(ctx, e.epoch)
	if err != nil {
		return nil, err
	}
	if string(last) != nonce {
		return nil, cmp.Or(multiErr, client.ErrBadVersion) // without an error: begun, and over already
	}
	stat, there, err := e.c.Exists(ctx, e.leader)
	if err != nil {
		return nil, err
	}
	if !there || stat.Czxid != epoch.Mzxid && !over(e.c, session) {
		return nil, client.ErrBadVersion // we have led, and were removed before we knew; a node of another Multi is a successor's
	}
	if stat.EphemeralOwner != session.ID() {
		return nil, client.ErrSessionExpired // the client has gone on in another one (E6)
	}
	p := &place{c: e.c, session: session, dir: e.dir, name: e.leader.Base(), token: stat.Czxid}
	return &Reign{Epoch: epoch.Version, Token: stat.Czxid, e: e, nonce: nonce, g: grant(p)}, nil
}

// version returns that of the epoch.
func (e *EpochElection) version(ctx context.Context, session client.Session) (version int32, err error) {
	err = onNode(ctx, e.c, session, e.epoch, nil, func() error {
		_, stat, err := e.c.Get(ctx, e.epoch)
		version = stat.Version
		return err
	})
	return version, err
}

// waitForEnd returns when it is worth trying again.
func (e *EpochElection) waitForEnd(ctx context.Context, session client.Session) error {
	p := place{c: e.c, session: session, dir: e.dir}
	return p.waitFor(ctx, contender{name: e.leader.Base()})
}

// resign ends the reign with the nonce, if it has begun. The epoch is read first and checked in
// the Multi: the node by itself may be the next leader's.
func (e *EpochElection) resign(ctx context.Context, nonce string) error {
	if err := e.c.Sync(ctx, e.dir); err != nil {
		return err
	}
	last, epoch, err := e.c.Get(ctx, e.epoch)
	if err != nil || string(last) != nonce {
		return ignore(err, client.ErrNoNode)
	}
	_, err = e.c.Multi(ctx, client.Check(e.epoch, epoch.Version), client.Delete(e.leader, client.AnyVersion))
	return ignore(ignore(err, client.ErrNoNode), client.ErrBadVersion)
}

// abandon is resign, however long that takes.
func (e *EpochElection) abandon(nonce string) {
	insist(e.c, "resign "+string(e.dir), func(ctx context.Context) error { return e.resign(ctx, nonce) })
}

// Leader returns who leads, at some moment of the call, or ErrNoLeader.
func (e *EpochElection) Leader(ctx context.Context) (l Leader, err error) {
	err = again(ctx, e.c, e.c.Session(), func() error {
		if err := e.c.Sync(ctx, e.dir); err != nil {
			return err
		}
		data, stat, err := e.c.Get(ctx, e.leader)
		l = Leader{data, stat.Czxid}
		return err
	})
	if errors.Is(err, client.ErrNoNode) {
		err = ErrNoLeader
	}
	return l, err
}

// Do carries out the operations at one instant, if nobody else has led since. It is one Multi:
// if its answer is lost the outcome is unknown, and the caller finds out what it wrote.
func (r *Reign) Do(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	results, err := r.e.c.Multi(ctx, append([]client.Op{client.Check(r.e.epoch, r.Epoch)}, ops...)...)
	var refused *client.MultiError
	switch {
	case err == nil:
		return results[1:], nil
	case errors.As(err, &refused) && refused.Index == 0 && errors.Is(err, client.ErrBadVersion):
		return nil, fmt.Errorf("%w: %w", ErrDeposed, err)
	}
	return nil, err
}

// Lost fires when the reign is over, or may be. Stop then, and resign.
func (r *Reign) Lost() client.Signal { return r.g.Lost() }

// Resign ends the reign. If ctx ends before, it goes on without the caller; either way the
// caller leads no more.
func (r *Reign) Resign(ctx context.Context) error {
	r.g.watch()
	session := r.g.p.session
	err := again(ctx, r.e.c, session, func() error {
		_, err := r.e.c.Multi(ctx, client.Check(r.e.epoch, r.Epoch), client.Delete(r.e.leader, client.AnyVersion))
		return ignore(ignore(err, client.ErrNoNode), client.ErrBadVersion)
	})
	if err != nil && !over(r.e.c, session) {
		r.e.abandon(r.nonce)
		return err
	}
	return nil
}

// release is Resign without making anybody wait for that.
func (r *Reign) release() {
	r.g.watch()
	r.e.abandon(r.nonce)
}
