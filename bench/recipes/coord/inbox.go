package coord

import (
	"context"
	"slices"
)

// Drain hands each child of dir to process, at least once, and deletes it. It returns when ctx ends.
func (c *Client) Drain(ctx context.Context, dir string, process func(name string)) error {
	return retry(ctx, func() error {
		names, _, err := c.conn.Children(dir)
		if err != nil {
			return err
		}
		if len(names) == 0 {
			return c.awaitChild(ctx, dir)
		}
		process(slices.Min(names))
		if err := c.remove(dir + "/" + slices.Min(names)); err != nil {
			return err
		}
		return errAgain
	})
}

func (c *Client) awaitChild(ctx context.Context, dir string) error {
	names, _, watch, err := c.conn.ChildrenW(dir)
	if err != nil {
		return err
	}
	if len(names) == 0 || c.mistake == inboxListsThenWatches {
		await(ctx, watch)
	}
	return errAgain
}
