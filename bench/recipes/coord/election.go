package coord

import (
	"context"
	"errors"
	"sync"

	"github.com/go-zookeeper/zk"
)

// Campaign stands in the election at dir until ctx ends. It calls lead for each term, with a context that ends with the term.
func (c *Client) Campaign(ctx context.Context, dir string, lead func(term context.Context)) error {
	return retry(ctx, func() error {
		err := c.stand(ctx, dir+"/leader", lead)
		switch {
		case err == nil:
			return errAgain
		case c.mistake == electionStopsAtError:
			return nil
		case c.mistake == electionStopsAtExpiry && errors.Is(err, zk.ErrSessionExpired):
			return nil
		}
		return err
	})
}

// stand leads for one term, or waits until that of another client ends.
func (c *Client) stand(ctx context.Context, node string, lead func(context.Context)) error {
	down := c.nextDisconnect()
	_, createErr := c.create(node, zk.FlagEphemeral)
	if err := ignore(createErr, zk.ErrNodeExists); err != nil {
		return err
	}
	_, stat, watch, err := c.conn.GetW(node)
	if err != nil {
		return ignore(err, zk.ErrNoNode)
	}
	elected := c.owns(stat)
	if c.mistake == electionMissesOwnNode {
		elected = createErr == nil
	}
	if !elected {
		event := await(ctx, watch)
		if c.mistake != electionTrustsOneEvent || event.Type != zk.EventNodeDeleted {
			return event.Err
		}
		if err := c.ensure(node, zk.FlagEphemeral); err != nil {
			return err
		}
		watch = nil
	}
	return c.serveTerm(ctx, watch, down, lead)
}

// serveTerm runs lead until the leader's node changes, or the connection breaks.
func (c *Client) serveTerm(ctx context.Context, watch <-chan zk.Event, down <-chan struct{}, lead func(context.Context)) error {
	var leader sync.WaitGroup
	defer leader.Wait()
	term, end := context.WithCancel(ctx)
	defer end()
	leader.Go(func() { lead(term) })
	if c.mistake == leaderIgnoresDisconnect {
		down = nil
	}
	select {
	case event := <-watch:
		return event.Err
	case <-down:
		if c.mistake == leaderCountsFromDisconnect {
			sleep(ctx, sessionTimeout)
		}
	case <-ctx.Done():
	}
	return nil
}
