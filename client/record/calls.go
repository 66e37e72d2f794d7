package record

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// Runtime implements client.Client.
func (c *Client) Runtime() client.Runtime { return c.inner.Runtime() }

// Session implements client.Client.
func (c *Client) Session() client.Session { return c.inner.Session() }

// Nonce implements client.Client.
func (c *Client) Nonce() string { return c.inner.Nonce() }

// needs is the detail of a call that may ask for a version of its node.
func needs(version int32) *history.Detail { return &history.Detail{Needs: version} }

// saw writes down a node's Stat. What the call asked for is kept, in a detail of its own: copies of
// the evidence may share the first one.
func saw(op *history.Op, s client.Stat) {
	d := history.Detail{}
	if op.Detail != nil {
		d = *op.Detail
	}
	d.Stat = history.Stat(s)
	op.Version, op.Detail = int64(s.Version), &d
}

// changed writes down a node behind its change.
func changed(s client.Stat) func(*history.Op) {
	return func(op *history.Op) { saw(op, s) }
}

// Create implements client.Client.
func (c *Client) Create(ctx context.Context, path client.Path, data []byte, mode client.Mode, with ...client.CreateOption) (client.Path, client.Stat, error) {
	asked := created(client.Create(path, data, mode, with...))
	ctx, x := c.begin(ctx, history.Op{Name: "create", Path: path, Text: string(data), Detail: &asked})
	made, stat, err := c.inner.Create(ctx, path, data, mode, with...)
	x.end(err, func(op *history.Op) {
		saw(op, stat)
		op.Path, op.Detail.Asked = named(made, path)
	})
	return made, stat, err
}

// Delete implements client.Client.
func (c *Client) Delete(ctx context.Context, path client.Path, version int32) error {
	ctx, x := c.begin(ctx, history.Op{Name: "delete", Path: path, Version: int64(version), Detail: needs(version)})
	err := c.inner.Delete(ctx, path, version)
	x.end(err, nil)
	return err
}

// Set implements client.Client.
func (c *Client) Set(ctx context.Context, path client.Path, data []byte, old int32) (client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "set", Path: path, Text: string(data), Version: int64(old), Detail: needs(old)})
	stat, err := c.inner.Set(ctx, path, data, old)
	x.end(err, changed(stat))
	return stat, err
}

// Get implements client.Client.
func (c *Client) Get(ctx context.Context, path client.Path) ([]byte, client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "get", Path: path})
	data, stat, err := c.inner.Get(ctx, path)
	x.end(err, got(data, stat))
	return data, stat, err
}

func got(data []byte, s client.Stat) func(*history.Op) {
	return func(op *history.Op) {
		op.Text = string(data)
		saw(op, s)
	}
}

// GetW implements client.Client.
func (c *Client) GetW(ctx context.Context, path client.Path) ([]byte, client.Stat, client.Watch, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "getw", Path: path})
	data, stat, w, err := c.inner.GetW(ctx, path)
	x.end(err, got(data, stat))
	return data, stat, x.watched(w), err
}

// Exists implements client.Client.
func (c *Client) Exists(ctx context.Context, path client.Path) (client.Stat, bool, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "exists", Path: path})
	stat, there, err := c.inner.Exists(ctx, path)
	x.end(err, found(stat, there))
	return stat, there, err
}

func found(s client.Stat, there bool) func(*history.Op) {
	return func(op *history.Op) {
		op.Text = fmt.Sprint(there)
		saw(op, s)
	}
}

// ExistsW implements client.Client.
func (c *Client) ExistsW(ctx context.Context, path client.Path) (client.Stat, bool, client.Watch, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "existsw", Path: path})
	stat, there, w, err := c.inner.ExistsW(ctx, path)
	x.end(err, found(stat, there))
	return stat, there, x.watched(w), err
}

// Children implements client.Client.
func (c *Client) Children(ctx context.Context, path client.Path) ([]string, client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "children", Path: path})
	names, stat, err := c.inner.Children(ctx, path)
	x.end(err, listed(names, stat))
	return names, stat, err
}

func listed(names []string, s client.Stat) func(*history.Op) {
	return func(op *history.Op) {
		saw(op, s)
		op.Text, op.Detail.Names = list(names)
	}
}

// list sorts names or paths, which come in no order, and returns them as text and as values.
func list[S ~string](names []S) (text string, words []string) {
	words = make([]string, len(names))
	for i, n := range names {
		words[i] = string(n)
	}
	slices.Sort(words)
	return strings.Join(words, " "), words
}

// ChildrenW implements client.Client.
func (c *Client) ChildrenW(ctx context.Context, path client.Path) ([]string, client.Stat, client.Watch, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "childrenw", Path: path})
	names, stat, w, err := c.inner.ChildrenW(ctx, path)
	x.end(err, listed(names, stat))
	return names, stat, x.watched(w), err
}

// ACL implements client.Client.
func (c *Client) ACL(ctx context.Context, path client.Path) ([]client.ACL, client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "acl", Path: path})
	acl, stat, err := c.inner.ACL(ctx, path)
	x.end(err, func(op *history.Op) {
		saw(op, stat)
		op.Detail.ACL, op.Detail.Entries = permitted(acl), grants(acl)
	})
	return acl, stat, err
}

// SetACL implements client.Client.
func (c *Client) SetACL(ctx context.Context, path client.Path, acl []client.ACL, old int32) (client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "setacl", Path: path, Version: int64(old), Detail: &history.Detail{Needs: old, ACL: permitted(acl), Entries: grants(acl)}})
	stat, err := c.inner.SetACL(ctx, path, acl, old)
	x.end(err, changed(stat))
	return stat, err
}

// permitted is who may do what, for each the permissions first.
func permitted(acl []client.ACL) string {
	words := make([]string, len(acl))
	for i, a := range acl {
		words[i] = fmt.Sprintf("%d %s:%s", a.Perms, a.Scheme, a.ID)
	}
	return strings.Join(words, ", ")
}

func grants(acl []client.ACL) (all []history.Grant) {
	for _, a := range acl {
		all = append(all, history.Grant{Perms: int(a.Perms), Scheme: a.Scheme, ID: a.ID})
	}
	return all
}

// Sync implements client.Client.
func (c *Client) Sync(ctx context.Context, path client.Path) error {
	ctx, x := c.begin(ctx, history.Op{Name: "sync", Path: path})
	err := c.inner.Sync(ctx, path)
	x.end(err, nil)
	return err
}

// AddWatch implements client.Client.
func (c *Client) AddWatch(ctx context.Context, path client.Path, mode client.WatchMode) (client.Watch, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "addwatch", Path: path, Detail: &history.Detail{Mode: history.Mode(mode.String())}})
	w, err := c.inner.AddWatch(ctx, path, mode)
	x.end(err, nil)
	return x.watched(w), err
}

// Ephemerals implements client.Client.
func (c *Client) Ephemerals(ctx context.Context, prefix client.Path) ([]client.Path, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "ephemerals", Path: prefix})
	paths, err := c.inner.Ephemerals(ctx, prefix)
	x.end(err, func(op *history.Op) { op.Text, _ = list(paths) })
	return paths, err
}

// Descendants implements client.Client.
func (c *Client) Descendants(ctx context.Context, path client.Path) (int, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "descendants", Path: path})
	n, err := c.inner.Descendants(ctx, path)
	x.end(err, func(op *history.Op) { op.Value = int64(n) })
	return n, err
}

// AddAuth implements client.Client. What proves an identity is not evidence.
func (c *Client) AddAuth(ctx context.Context, scheme string, auth []byte) error {
	ctx, x := c.begin(ctx, history.Op{Name: "addauth", Text: scheme})
	err := c.inner.AddAuth(ctx, scheme, auth)
	x.end(err, nil)
	return err
}

// WhoAmI implements client.Client.
func (c *Client) WhoAmI(ctx context.Context) ([]client.Identity, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "whoami"})
	who, err := c.inner.WhoAmI(ctx)
	x.end(err, func(op *history.Op) {
		op.Detail = &history.Detail{}
		for _, id := range who {
			op.Detail.Entries = append(op.Detail.Entries, history.Grant{Scheme: id.Scheme, ID: id.User})
		}
	})
	return who, err
}

// Config implements client.Client.
func (c *Client) Config(ctx context.Context) ([]byte, client.Stat, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "config"})
	data, stat, err := c.inner.Config(ctx)
	x.end(err, got(data, stat))
	return data, stat, err
}

// ConfigW implements client.Client.
func (c *Client) ConfigW(ctx context.Context) ([]byte, client.Stat, client.Watch, error) {
	ctx, x := c.begin(ctx, history.Op{Name: "configw"})
	data, stat, w, err := c.inner.ConfigW(ctx)
	x.end(err, got(data, stat))
	return data, stat, x.watched(w), err
}

// Reconfig implements client.Client.
func (c *Client) Reconfig(ctx context.Context, change client.Reconfig) ([]byte, client.Stat, error) {
	args := &history.Detail{Names: []string{change.Joining, change.Leaving, change.Members, fmt.Sprint(change.FromVersion)}}
	ctx, x := c.begin(ctx, history.Op{Name: "reconfig", Text: fmt.Sprintf("%+v", change), Detail: args})
	data, stat, err := c.inner.Reconfig(ctx, change)
	x.end(err, got(data, stat))
	return data, stat, err
}

// Close implements client.Client.
func (c *Client) Close(ctx context.Context) error {
	ctx, x := c.begin(ctx, history.Op{Name: "close"})
	err := c.inner.Close(ctx)
	x.end(err, nil)
	return err
}
