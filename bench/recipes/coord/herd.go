package coord

import (
	"context"
	"slices"
)

// HerdLock is a lock whose waiters all watch its directory. It returns the function that releases it.
func (c *Client) HerdLock(ctx context.Context, dir string) (unlock func(), err error) {
	t := c.newTicket(dir, writeMode)
	return func() { retry(ctx, t.withdraw) }, retry(ctx, func() error { return t.advanceInHerd(ctx) })
}

func (t *ticket) advanceInHerd(ctx context.Context) error {
	if err := t.enqueue(); err != nil {
		return err
	}
	line, err := t.line()
	if err != nil {
		return err
	}
	switch slices.Index(line, t.name) {
	case 0:
		exists, stat, err := t.conn.Exists(t.node())
		if err != nil || exists && t.owns(stat) {
			return err
		}
		fallthrough // a node can outlast the session that the client has lost
	case -1:
		t.name = "" // its session has expired
		return errAgain
	}
	now, _, watch, err := t.conn.ChildrenW(t.dir)
	if err != nil {
		return err
	}
	if slices.Contains(now, line[0]) || t.mistake == herdListsThenWatches {
		await(ctx, watch)
	}
	return errAgain
}
