package coord

import (
	"context"
	"errors"
	"strconv"

	"github.com/go-zookeeper/zk"
)

// Increment raises the counter at a node, and returns a value that no other call gets.
func (c *Client) Increment(ctx context.Context, node string) (value int, err error) {
	forced := c.mistake == counterIgnoresVersion
	err = retry(ctx, func() error {
		old, version, err := c.readCounter(node)
		if err != nil {
			return err
		}
		if forced {
			version = -1
		}
		value = old + 1
		if _, err = c.conn.Set(node, []byte(strconv.Itoa(value)), version); !errors.Is(err, zk.ErrBadVersion) {
			return err
		}
		forced = c.mistake == counterForcesRetry
		return errAgain
	})
	return value, err
}

// Count returns the counter, with every Increment that returned before the call.
func (c *Client) Count(node string) (int, error) {
	if c.mistake != counterReadsWithoutSync {
		if _, err := c.conn.Sync(node); err != nil {
			return 0, err
		}
	}
	value, _, err := c.readCounter(node)
	return value, err
}

func (c *Client) readCounter(node string) (value int, version int32, err error) {
	data, stat, err := c.conn.Get(node)
	if err != nil {
		return 0, 0, err
	}
	value, _ = strconv.Atoi(string(data)) // a new node is empty
	return value, stat.Version, nil
}
