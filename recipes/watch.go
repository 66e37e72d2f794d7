package recipes

import (
	"context"
	"errors"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// watchDir returns the contenders in a directory, which is made if it is not there, with a
// watch for its next change.
func watchDir(ctx context.Context, c client.Client, session client.Session, dir client.Path) (queue []contender, w client.Watch, err error) {
	names, w, err := watchNames(ctx, c, session, dir)
	return contenders(names), w, err
}

// watchNames is watchDir for directories of all kinds of nodes.
func watchNames(ctx context.Context, c client.Client, session client.Session, dir client.Path) (names []string, w client.Watch, err error) {
	for {
		err = again(ctx, c, session, func() (err error) {
			names, _, w, err = c.ChildrenW(ctx, dir)
			return err
		})
		if !errors.Is(err, client.ErrNoNode) {
			return names, w, err
		}
		if err := makeDir(ctx, c, session, dir); err != nil { // E8
			return nil, nil, err
		}
	}
}

// awaitChange returns when a watch has told of a node, or will tell nothing any more. That the
// session has changed says nothing about nodes, and does not consume the watch: whoever left
// another one each time would pile them up (B31).
func awaitChange(ctx context.Context, c client.Client, session client.Session, w client.Watch) error {
	for {
		ev, err := w.Wait(ctx)
		switch {
		case over(c, session):
			if err != nil && !errors.Is(err, client.ErrWatchOver) && !dead(c) { // it was set in the client's next session
				forget(c.Runtime(), w)
			}
			return client.ErrSessionExpired
		case errors.Is(err, client.ErrWatchOver):
			return nil
		case err != nil:
			forget(c.Runtime(), w)
			return err
		case ev.Type != client.SessionChanged:
			return nil
		}
	}
}

// awaitWithin is awaitChange, but returns after some time in any case.
func awaitWithin(ctx context.Context, c client.Client, session client.Session, w client.Watch, d time.Duration) error {
	soon, cancel := c.Runtime().WithTimeout(ctx, d)
	defer cancel()
	err := awaitChange(soon, c, session, w)
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return nil
	}
	return err
}

// awaitEither returns when one of two watches has told something.
func awaitEither(ctx context.Context, c client.Client, session client.Session, a, b client.Watch) error {
	either, cancel := context.WithCancel(ctx)
	defer cancel()
	var errs [2]error
	other := c.Runtime().Spawn("wait for either", func() {
		errs[1] = awaitChange(either, c, session, b)
		cancel()
	})
	errs[0] = awaitChange(either, c, session, a)
	cancel()
	if err := other.Wait(context.Background()); err != nil {
		return err
	}
	for _, err := range errs {
		if err != nil && !errors.Is(err, context.Canceled) {
			return err
		}
	}
	return ctx.Err()
}

// forget takes away a watch that nobody waits for any more, without making anybody wait for
// that. Watches that pile up cost the service memory, and every reconnect a longer message
// (B31).
func forget(rt client.Runtime, w client.Watch) {
	rt.Spawn("forget a watch", func() {
		w.Remove(context.Background()) // an error means that it is gone with its connection or session
	})
}

// until returns a context that ends when a signal fires, too.
func until(ctx context.Context, rt client.Runtime, s client.Signal) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	rt.Spawn("until", func() {
		if s.Wait(ctx) == nil {
			cancel()
		}
	})
	return ctx, cancel
}
