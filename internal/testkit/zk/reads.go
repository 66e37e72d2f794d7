package zk

import (
	"context"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
)

// found is what a read answers. Whatever a call returns is handed over with its end: the
// goroutine that made it may still run when nobody waits any more.
type found struct {
	data  []byte
	names []string
	acl   []client.ACL
	stat  client.Stat
	there bool
	event <-chan gozk.Event // nil: no watch was left
}

// read makes a call that reads.
func (c *Client) read(ctx context.Context, op string, path client.Path, make func(path string) (found, error)) (found, error) {
	r := request{op, path, false}
	if err := r.valid(); err != nil {
		return found{}, err
	}
	f, err := call(ctx, c, r, func() (found, error) { return make(string(path)) })
	if err != nil {
		return found{}, err
	}
	return f, nil
}

// Get implements client.Client.
func (c *Client) Get(ctx context.Context, path client.Path) ([]byte, client.Stat, error) {
	f, err := c.read(ctx, "get", path, func(p string) (found, error) {
		data, s, err := c.conn.Get(p)
		return found{data: data, stat: statOf(s)}, err
	})
	return f.data, f.stat, err
}

// GetW implements client.Client.
func (c *Client) GetW(ctx context.Context, path client.Path) ([]byte, client.Stat, client.Watch, error) {
	f, err := c.read(ctx, "getw", path, func(p string) (found, error) {
		data, s, event, err := c.conn.GetW(p)
		return found{data: data, stat: statOf(s), event: event}, err
	})
	return f.data, f.stat, c.watched(path, f), err
}

// Exists implements client.Client.
func (c *Client) Exists(ctx context.Context, path client.Path) (client.Stat, bool, error) {
	f, err := c.read(ctx, "exists", path, func(p string) (found, error) {
		there, s, err := c.conn.Exists(p)
		return found{there: there, stat: statOf(s)}, err
	})
	return f.stat, f.there, err
}

// ExistsW implements client.Client.
func (c *Client) ExistsW(ctx context.Context, path client.Path) (client.Stat, bool, client.Watch, error) {
	f, err := c.read(ctx, "existsw", path, func(p string) (found, error) {
		there, s, event, err := c.conn.ExistsW(p)
		return found{there: there, stat: statOf(s), event: event}, err
	})
	return f.stat, f.there, c.watched(path, f), err
}

// Children implements client.Client.
func (c *Client) Children(ctx context.Context, path client.Path) ([]string, client.Stat, error) {
	f, err := c.read(ctx, "children", path, func(p string) (found, error) {
		names, s, err := c.conn.Children(p)
		return found{names: names, stat: statOf(s)}, err
	})
	return f.names, f.stat, err
}

// ChildrenW implements client.Client.
func (c *Client) ChildrenW(ctx context.Context, path client.Path) ([]string, client.Stat, client.Watch, error) {
	f, err := c.read(ctx, "childrenw", path, func(p string) (found, error) {
		names, s, event, err := c.conn.ChildrenW(p)
		return found{names: names, stat: statOf(s), event: event}, err
	})
	return f.names, f.stat, c.watched(path, f), err
}

// configPath is the node that holds the configuration of the ensemble.
const configPath client.Path = "/zookeeper/config"

// Config implements client.Client.
func (c *Client) Config(ctx context.Context) ([]byte, client.Stat, error) {
	return c.Get(ctx, configPath)
}

// ConfigW implements client.Client.
func (c *Client) ConfigW(ctx context.Context) ([]byte, client.Stat, client.Watch, error) {
	return c.GetW(ctx, configPath)
}
