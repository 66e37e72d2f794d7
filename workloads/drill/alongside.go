package drill

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
)

// alongside lets something run beside the operations, with one client after the other: ctx ends
// when a client has ended with its session, and then it runs again with the next.
func (u *user) alongside(what string, run func(ctx context.Context, c client.Client)) {
	u.Spawn(what, func() {
		for !u.Stopped() {
			c := u.c
			ctx, ended := context.WithCancel(context.Background())
			u.Spawn("end of a client", func() {
				u.outlive(c)
				ended()
			})
			own, _ := u.scoped(c) // it lasts as long as the client
			run(ctx, own)
			if u.outlive(c); u.c == c {
				u.renewed()
			}
		}
	})
}

// outlive returns when a client has ended with its session.
func (u *user) outlive(c client.Client) {
	for !u.Stopped() {
		s := c.Session()
		changed := s.Changed()
		if s.State() == client.Expired || s.State() == client.Closed {
			return
		}
		changed.Wait(context.Background())
	}
}

// wish is something that a program wants, or not, while something beside it sees to that.
type wish struct {
	rt      client.Runtime
	is      bool
	changed client.Trigger // nil: nobody waits
}

func (w *wish) set(is bool) {
	w.is = is
	if w.changed != nil {
		w.changed.Fire()
		w.changed = nil
	}
}

// await returns when that is what the program wants.
func (w *wish) await(ctx context.Context, is bool) error {
	for w.is != is {
		if w.changed == nil {
			w.changed = w.rt.NewSignal("another wish")
		}
		if err := w.changed.Wait(ctx); err != nil {
			return err
		}
	}
	return ctx.Err()
}
