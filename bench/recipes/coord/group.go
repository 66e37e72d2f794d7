package coord

import (
	"context"
	"errors"

	"github.com/go-zookeeper/zk"
)

// Join keeps this client in the group at dir until ctx ends.
func (c *Client) Join(ctx context.Context, dir string) error {
	return retry(ctx, func() error {
		node, err := c.register(dir)
		if err != nil || c.mistake == memberRegistersOnce {
			return err
		}
		_, _, watch, err := c.conn.GetW(node)
		if err != nil {
			return err
		}
		await(ctx, watch)
		return errAgain
	})
}

func (c *Client) register(dir string) (string, error) {
	node := dir + "/" + c.id
	if c.mistake == memberRetriesCreate {
		return c.create(node+"-", zk.FlagEphemeral|zk.FlagSequence)
	}
	return node, c.ensure(node, zk.FlagEphemeral)
}

// Members reports the members of the group at dir, and each change, until ctx ends.
func (c *Client) Members(ctx context.Context, dir string, report func(names []string)) error {
	return retry(ctx, func() error {
		names, _, watch, err := c.conn.ChildrenW(dir)
		if c.mistake == groupStopsAtError && errors.Is(err, zk.ErrConnectionClosed) {
			return nil
		}
		if err != nil {
			return err
		}
		report(names)
		if await(ctx, watch).Type == zk.EventNotWatching && c.mistake == groupDropsWatch {
			return nil
		}
		return errAgain
	})
}
