package coord

import (
	"context"

	"github.com/go-zookeeper/zk"
)

// Watch reports the data of a node, and each change, until ctx ends.
func (c *Client) Watch(ctx context.Context, node string, report func(data []byte)) error {
	changed := true
	return retry(ctx, func() error {
		data, watch, err := c.readAndWatch(node)
		if err != nil {
			return err
		}
		if changed || c.mistake != watcherAwaitsOnlyChanges {
			report(data)
		}
		event := await(ctx, watch)
		if event.Type == zk.EventNotWatching && c.mistake == watcherDropsWatch {
			return nil
		}
		changed = event.Type == zk.EventNodeDataChanged
		return errAgain
	})
}

func (c *Client) readAndWatch(node string) ([]byte, <-chan zk.Event, error) {
	if c.mistake != watcherReadsFirst && c.mistake != subscriberReadsFirst {
		data, _, watch, err := c.conn.GetW(node)
		return data, watch, err
	}
	data, _, err := c.conn.Get(node)
	if err != nil {
		return nil, nil, err
	}
	_, _, watch, err := c.conn.ExistsW(node)
	return data, watch, err
}
