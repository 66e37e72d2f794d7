package recipes

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/client"
)

// pause lies between two tries of a call that the connection broke.
const pause = 20 * time.Millisecond

// longPause is the longest between two tries of what must be done, however long it takes.
const longPause = time.Second

// again makes a call until it succeeds, is refused, or may not be repeated in session: that
// is over, or the client has begun another (E6). It is for calls that may take effect twice.
//
// The error of the last try may be definite for that try alone: one before may have been done.
func again(ctx context.Context, c client.Client, session client.Session, call func() error) error {
	unknown := false
	for {
		err := call()
		if client.Retryable(err) {
			unknown = unknown || errors.Is(err, client.ErrUnknownOutcome)
			if err = rest(ctx, c, session); err == nil {
				continue
			}
		}
		return uncertain(err, unknown)
	}
}

// uncertain makes an error a client.ErrUnknownOutcome too, if the outcome of an earlier try is unknown.
func uncertain(err error, unknown bool) error {
	if unknown && err != nil && !errors.Is(err, client.ErrUnknownOutcome) {
		return fmt.Errorf("%w: %w", err, client.ErrUnknownOutcome)
	}
	return err
}

// insist does something, however long that takes and whoever has given up. The end of a session
// does not make it unnecessary: a client that begins another may have made again in that one
// what is to be undone (S14).
func insist(c client.Client, name string, do func(ctx context.Context) error) client.Task {
	rt := c.Runtime()
	return rt.Spawn(name, func() {
		ctx := context.Background()
		for wait := pause; do(ctx) != nil && !dead(c); wait = min(2*wait, longPause) {
			if rt.Sleep(ctx, wait) != nil {
				return // the program was stopped, and its session will end
			}
		}
	})
}

// rest lets some time pass before the next try, if there may be one in this session.
func rest(ctx context.Context, c client.Client, session client.Session) error {
	if over(c, session) {
		return client.ErrSessionExpired
	}
	return c.Runtime().Sleep(ctx, pause)
}

// over reports whether a session has ended, for certain: what it owned is gone or will be. A
// session that was lost and is found alive is another value with the same id, and not over;
// its state is that of the value that the client has now.
func over(c client.Client, session client.Session) bool {
	return dead(c) || c.Session().ID() != session.ID()
}

// dead reports whether the client will never make a call again that succeeds.
func dead(c client.Client) bool {
	s := c.Session().State()
	return s == client.Expired || s == client.Closed
}

// makeDir makes a directory for a recipe's nodes, with all above it. They are containers, so
// that the service removes them when nobody uses them any more.
func makeDir(ctx context.Context, c client.Client, session client.Session, dir client.Path) error {
	if dir == "/" {
		return nil
	}
	return ensure(ctx, c, session, dir, nil, client.Container)
}

// ensure makes a node that may be there already, by another's create or by ours whose answer was lost.
func ensure(ctx context.Context, c client.Client, session client.Session, node client.Path, data []byte, mode client.Mode) error {
	for {
		err := again(ctx, c, session, func() error {
			_, _, err := c.Create(ctx, node, data, mode)
			return ignore(err, client.ErrNodeExists)
		})
		if !errors.Is(err, client.ErrNoNode) {
			return err
		}
		if err := makeDir(ctx, c, session, node.Parent()); err != nil { // E8
			return err
		}
	}
}

// onNode is again, for a call that needs a persistent node. Whoever misses it first makes it, with its first data.
func onNode(ctx context.Context, c client.Client, session client.Session, node client.Path, first []byte, call func() error) error {
	for {
		if err := again(ctx, c, session, call); !errors.Is(err, client.ErrNoNode) {
			return err
		}
		if err := ensure(ctx, c, session, node, first, client.Persistent); err != nil {
			return err
		}
	}
}

// refusal returns why a MultiRead has left something out that is there: what one may not read is not empty.
func refusal(results []client.Result) error {
	for _, r := range results {
		if err := ignore(r.Err, client.ErrNoNode); err != nil {
			return err
		}
	}
	return nil
}

// join returns the path of a child.
func join(dir client.Path, name string) client.Path {
	if dir == "/" {
		return client.Path("/" + name)
	}
	return dir + "/" + client.Path(name)
}

// ignore returns err unless it is what is to be ignored.
func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}
