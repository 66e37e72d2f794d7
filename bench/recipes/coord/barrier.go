package coord

import (
	"context"
	"fmt"

	"github.com/go-zookeeper/zk"
)

// Barrier returns nil when that many parties have arrived in a round of the barrier at dir.
func (c *Client) Barrier(ctx context.Context, dir string, round, parties int) error {
	if c.mistake != barrierReusesDirectory {
		dir = fmt.Sprintf("%s/round-%d", dir, round)
	}
	if err := retry(ctx, func() error { return c.arrive(dir) }); err != nil {
		return err
	}
	return retry(ctx, func() error {
		arrived, _, watch, err := c.conn.ChildrenW(dir)
		if err != nil {
			return err
		}
		if len(arrived) >= parties {
			return c.pass(dir)
		}
		if await(ctx, watch).Type == zk.EventNotWatching && c.mistake == barrierOpensAtExpiry {
			return nil
		}
		return errAgain
	})
}

// arrive leaves a persistent node, because an arrival must count until the slowest party has seen it.
func (c *Client) arrive(dir string) error {
	var flags int32
	switch c.mistake {
	case barrierRetriesCreate:
		flags = zk.FlagSequence
	case barrierArrivalExpires:
		flags = zk.FlagEphemeral
	}
	return c.ensure(dir+"/"+c.id, flags)
}

func (c *Client) pass(dir string) error {
	if c.mistake == barrierCleansUpEarly {
		return c.remove(dir + "/" + c.id)
	}
	return nil
}

// ReadyBarrier is Barrier with one event for each party: the last to arrive creates a node for which the others wait.
func (c *Client) ReadyBarrier(ctx context.Context, dir string, round, parties int) error {
	arrivals, ready := fmt.Sprintf("%s/round-%d", dir, round), fmt.Sprintf("%s/ready-%d", dir, round)
	if err := retry(ctx, func() error { return c.arrive(arrivals) }); err != nil {
		return err
	}
	return retry(ctx, func() error {
		arrived, _, err := c.conn.Children(arrivals)
		if err != nil {
			return err
		}
		if len(arrived) >= parties {
			return c.ensure(ready, 0)
		}
		open, _, watch, err := c.conn.ExistsW(ready)
		if err != nil {
			return err
		}
		if !open || c.mistake == barrierMissesReady {
			await(ctx, watch)
		}
		return errAgain
	})
}
