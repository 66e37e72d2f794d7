package recipes

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// Barrier is a gate: shut while its node is there.
//
//	PATH   the gate is shut; persistent
//
// Guarantee: a Wait that returns nil read, at some moment of the call, that the gate was open.
//
// A gate that is opened and shut again at once may keep who waits: it says whether something
// may be done now, and does not count events (B27).
//
// Errors: connection losses it survives, each by doing the same again; a gate that was to be
// shut and is shut already is shut. So an Open whose answer was lost may open a gate that
// somebody else has shut since: whoever shuts it while others open it needs a gate for each time.
type Barrier struct {
	c    client.Client
	path client.Path
}

// NewBarrier returns the gate that everybody shares who names the same path.
func NewBarrier(c client.Client, path client.Path) *Barrier { return &Barrier{c, path} }

// Shut shuts the gate.
func (b *Barrier) Shut(ctx context.Context) error {
	return ensure(ctx, b.c, b.c.Session(), b.path, nil, client.Persistent)
}

// Open opens the gate.
func (b *Barrier) Open(ctx context.Context) error {
	return again(ctx, b.c, b.c.Session(), func() error {
		return ignore(b.c.Delete(ctx, b.path, client.AnyVersion), client.ErrNoNode)
	})
}

// Wait returns when the gate is open. What is read may be as old as the server that is
// asked; Sync comes first, so that a gate that was shut before the call counts.
func (b *Barrier) Wait(ctx context.Context) error {
	session := b.c.Session()
	for {
		var shut bool
		var w client.Watch
		err := again(ctx, b.c, session, func() (err error) {
			if err := b.c.Sync(ctx, b.path); err != nil {
				return err
			}
			_, _, w, err = b.c.GetW(ctx, b.path)
			shut = err == nil
			return ignore(err, client.ErrNoNode)
		})
		if err != nil || !shut {
			return err
		}
		if err := awaitChange(ctx, b.c, session, w); err != nil {
			return err
		}
	}
}
