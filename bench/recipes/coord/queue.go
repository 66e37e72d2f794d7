package coord

import (
	"context"
	"errors"
	"slices"

	"github.com/go-zookeeper/zk"
)

// Queue hands each item to exactly one client. Each change also writes a receipt, from which a client learns the
// outcome if the reply is lost.
type Queue struct {
	*Client
	items, puts, takes string
}

// Queue opens the queue at dir.
func (c *Client) Queue(ctx context.Context, dir string) (*Queue, error) {
	q := &Queue{Client: c, items: dir + "/items", puts: dir + "/puts", takes: dir + "/takes"}
	return q, retry(ctx, func() error {
		return errors.Join(c.ensure(q.items, 0), c.ensure(q.puts, 0), c.ensure(q.takes, 0))
	})
}

// Put adds an item, which must be unique and valid as the name of a node.
func (q *Queue) Put(ctx context.Context, item string) error {
	receipt := &zk.CreateRequest{Path: q.puts + "/" + item, Acl: openACL}
	element := &zk.CreateRequest{Path: q.items + "/item-", Data: []byte(item), Acl: openACL, Flags: zk.FlagSequence}
	if q.mistake == queueItemsExpire {
		element.Flags |= zk.FlagEphemeral
	}
	return retry(ctx, func() error {
		if q.mistake == queueRetriesPut {
			_, err := q.conn.Create(element.Path, element.Data, element.Flags, element.Acl)
			return err
		}
		_, err := q.conn.Multi(receipt, element)
		return ignore(err, zk.ErrNodeExists)
	})
}

// Take waits for an item, and removes it.
func (q *Queue) Take(ctx context.Context) (string, error) {
	var item []byte
	err := retry(ctx, func() error {
		names, _, watch, err := q.conn.ChildrenW(q.items)
		if err != nil {
			return err
		}
		if len(names) == 0 {
			await(ctx, watch)
			return errAgain
		}
		head := slices.Min(names)
		if item, _, err = q.conn.Get(q.items + "/" + head); err != nil {
			return err
		}
		var won bool
		err = retry(ctx, func() (err error) {
			won, err = q.claim(head)
			return err
		})
		if err == nil && !won {
			return errAgain
		}
		return err
	})
	return string(item), err
}

// claim reports whether this client has removed an element, now or in an earlier attempt.
func (q *Queue) claim(name string) (bool, error) {
	node := q.items + "/" + name
	switch q.mistake {
	case queueClaimsByDelete:
		err := q.conn.Delete(node, -1)
		return err == nil, ignore(err, zk.ErrNoNode)
	case queueClaimsMissingItem:
		return true, q.remove(node)
	}
	receipt := &zk.CreateRequest{Path: q.takes + "/" + name, Data: []byte(q.id), Acl: openACL}
	_, err := q.conn.Multi(receipt, &zk.DeleteRequest{Path: node, Version: -1})
	if !errors.Is(err, zk.ErrNodeExists) {
		return err == nil, ignore(err, zk.ErrNoNode)
	}
	if q.mistake == queueMissesOwnClaim {
		return false, nil
	}
	taker, _, err := q.conn.Get(receipt.Path)
	return string(taker) == q.id, err
}
