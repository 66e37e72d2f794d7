package recipes

import (
	"bytes"
	"context"
	"errors"

	"github.com/zoobreak/zoobreak/client"
)

// ErrFilled is what Fill returns when somebody else has filled the rendezvous.
var ErrFilled = errors.New("recipes: the rendezvous is filled with something else")

// ErrNobody is what Meet and Fill return when the rendezvous is over.
var ErrNobody = errors.New("recipes: nobody holds the rendezvous any more")

// Rendezvous is where programs find each other that know only a name: who starts a master and
// its workers does not know yet where the master will run. It opens a rendezvous and passes the
// path to all; the master fills in its address, and the workers meet it.
//
//	DIR/NONCE-rendezvous-0000000042   empty, then what was filled in; ephemeral, of who opened it
//
// Guarantee: whoever meets is told the same, and what was filled in once; all learn that it is
// over when it is closed, or the program that opened it ends.
//
// Errors: connection losses it survives. A Fill whose answer is lost is tried again, and finds
// its own data there. When the session of who asks ends, a call fails with
// client.ErrSessionExpired, and may be made again with a new client.
type Rendezvous struct {
	c    client.Client
	path client.Path
}

// OpenRendezvous makes a new one. It is over when the grant is released or lost.
func OpenRendezvous(ctx context.Context, c client.Client, dir client.Path) (*Rendezvous, *Grant, error) {
	p, err := takePlace(ctx, c, dir, "rendezvous", nil)
	if err != nil {
		return nil, nil, err
	}
	return NewRendezvous(c, p.path()), grant(p), nil
}

// NewRendezvous returns the one that somebody else has opened.
func NewRendezvous(c client.Client, path client.Path) *Rendezvous { return &Rendezvous{c, path} }

// Path is what others must know to meet here.
func (r *Rendezvous) Path() client.Path { return r.path }

// Fill says what is told to all who meet here, once.
func (r *Rendezvous) Fill(ctx context.Context, data []byte) error {
	session := r.c.Session()
	err := again(ctx, r.c, session, func() error {
		_, err := r.c.Set(ctx, r.path, data, 0) // the first change, or none
		return err
	})
	if !errors.Is(err, client.ErrBadVersion) {
		return nobody(err)
	}
	unknown := errors.Is(err, client.ErrUnknownOutcome) // an earlier try may have filled it
	there, err := r.Meet(ctx)
	if err == nil && !bytes.Equal(there, data) {
		return ErrFilled
	}
	return uncertain(err, unknown)
}

// Meet waits until the rendezvous is filled, and returns with what.
func (r *Rendezvous) Meet(ctx context.Context) ([]byte, error) {
	session := r.c.Session()
	for {
		data, stat, w, err := r.look(ctx, session)
		if err != nil {
			return nil, err
		}
		if stat.Version > 0 {
			forget(r.c.Runtime(), w)
			return data, nil
		}
		if err := awaitChange(ctx, r.c, session, w); err != nil {
			return nil, err
		}
	}
}

// Over waits until the rendezvous is over: a worker ends then as well.
func (r *Rendezvous) Over(ctx context.Context) error {
	session := r.c.Session()
	for {
		_, _, w, err := r.look(ctx, session)
		if err != nil {
			return ignore(err, ErrNobody)
		}
		if err := awaitChange(ctx, r.c, session, w); err != nil {
			return err
		}
	}
}

// look reads what is there, with a watch for the next change. Sync comes first: we have heard of
// the path from somebody, and our server may not know it yet (B36).
func (r *Rendezvous) look(ctx context.Context, session client.Session) (data []byte, stat client.Stat, w client.Watch, err error) {
	err = again(ctx, r.c, session, func() (err error) {
		if err = r.c.Sync(ctx, r.path); err == nil {
			data, stat, w, err = r.c.GetW(ctx, r.path)
		}
		return err
	})
	return data, stat, w, nobody(err)
}

// nobody says what it means here that there is no node.
func nobody(err error) error {
	if errors.Is(err, client.ErrNoNode) {
		return ErrNobody
	}
	return err
}
