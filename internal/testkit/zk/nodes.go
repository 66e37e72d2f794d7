package zk

import (
	"context"
	"errors"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/wire"
)

func statOf(s *gozk.Stat) client.Stat {
	if s == nil {
		return client.Stat{}
	}
	return client.Stat{
		Czxid: client.Zxid(s.Czxid), Mzxid: client.Zxid(s.Mzxid), Ctime: s.Ctime, Mtime: s.Mtime,
		Version: s.Version, Cversion: s.Cversion, Aversion: s.Aversion, EphemeralOwner: client.SessionID(s.EphemeralOwner),
		DataLength: s.DataLength, NumChildren: s.NumChildren, Pzxid: client.Zxid(s.Pzxid),
	}
}

func aclOf(list []client.ACL) []gozk.ACL {
	acl := make([]gozk.ACL, len(list))
	for i, a := range list {
		acl[i] = gozk.ACL{Perms: a.Perms, Scheme: a.Scheme, ID: a.ID}
	}
	return acl
}

// flags are those of the library, by mode.
var flags = [...]int32{
	client.PersistentSequential: gozk.FlagSequence, client.Ephemeral: gozk.FlagEphemeral, client.EphemeralSequential: gozk.FlagEphemeralSequential,
	client.Container: gozk.FlagContainer, client.PersistentTTL: gozk.FlagTTL, client.PersistentSequentialTTL: gozk.FlagPersistentSequentialWithTTL,
}

// made is a node that was made.
type made struct {
	path client.Path
	stat client.Stat
}

// Create implements client.Client.
func (c *Client) Create(ctx context.Context, path client.Path, data []byte, mode client.Mode, with ...client.CreateOption) (client.Path, client.Stat, error) {
	o, r := client.Create(path, data, mode, with...), request{"create", path, true}
	if err := r.creates(&o); err != nil {
		return "", client.Stat{}, err
	}
	m, err := call(ctx, c, r, func() (made, error) {
		p, err := c.create(&o)
		if err != nil {
			return made{}, err
		}
		_, stat, _ := c.conn.Exists(p) // without an answer there is no Stat, but a node
		return made{client.Path(p), statOf(stat)}, nil
	})
	return m.path, m.stat, err
}

// creates looks at a create, and gives it an ACL if it has none.
func (r request) creates(o *client.Op) error {
	ttl := o.Mode == client.PersistentTTL || o.Mode == client.PersistentSequentialTTL
	switch {
	case ttl && o.TTL < time.Millisecond:
		return &client.Error{Op: r.op, Path: r.path, Code: wire.BadArguments, Cause: errors.New("the mode has a time to live, and there is none")}
	case !ttl && o.TTL != 0:
		return &client.Error{Op: r.op, Path: r.path, Code: wire.BadArguments, Cause: errors.New("there is a time to live, and the mode has none")}
	}
	if o.ACL == nil {
		o.ACL = wire.WorldACL(wire.PermAll)
	}
	switch o.Mode {
	case client.PersistentSequential, client.EphemeralSequential, client.PersistentSequentialTTL:
		return r.named(o.Path + "1")
	}
	return r.named(o.Path)
}

func (c *Client) create(o *client.Op) (string, error) {
	p, flag, acl := string(o.Path), flags[o.Mode], aclOf(o.ACL)
	switch o.Mode {
	case client.Container:
		return c.conn.CreateContainer(p, o.Data, flag, acl)
	case client.PersistentTTL, client.PersistentSequentialTTL:
		return c.conn.CreateTTL(p, o.Data, flag, acl, o.TTL)
	}
	return c.conn.Create(p, o.Data, flag, acl)
}

// Delete implements client.Client.
func (c *Client) Delete(ctx context.Context, path client.Path, version int32) error {
	r := request{"delete", path, true}
	if err := r.valid(); err != nil {
		return err
	}
	_, err := call(ctx, c, r, done(func() error { return c.conn.Delete(string(path), version) }))
	return err
}

// Set implements client.Client.
func (c *Client) Set(ctx context.Context, path client.Path, data []byte, version int32) (client.Stat, error) {
	return c.stat(ctx, request{"set", path, true}, func() (*gozk.Stat, error) { return c.conn.Set(string(path), data, version) })
}

// stat is a call that answers with a Stat alone.
func (c *Client) stat(ctx context.Context, r request, make func() (*gozk.Stat, error)) (client.Stat, error) {
	if err := r.valid(); err != nil {
		return client.Stat{}, err
	}
	s, err := call(ctx, c, r, make)
	if err != nil {
		return client.Stat{}, err
	}
	return statOf(s), nil
}

// Sync implements client.Client.
func (c *Client) Sync(ctx context.Context, path client.Path) error {
	r := request{"sync", path, false}
	if err := r.valid(); err != nil {
		return err
	}
	_, err := call(ctx, c, r, func() (string, error) { return c.conn.Sync(string(path)) })
	return err
}

// ACL implements client.Client.
func (c *Client) ACL(ctx context.Context, path client.Path) ([]client.ACL, client.Stat, error) {
	f, err := c.read(ctx, "acl", path, func(p string) (found, error) {
		list, s, err := c.conn.GetACL(p)
		f := found{stat: statOf(s)}
		for _, a := range list {
			f.acl = append(f.acl, client.ACL{Perms: a.Perms, Scheme: a.Scheme, ID: a.ID})
		}
		return f, err
	})
	return f.acl, f.stat, err
}

// SetACL implements client.Client.
func (c *Client) SetACL(ctx context.Context, path client.Path, acl []client.ACL, version int32) (client.Stat, error) {
	return c.stat(ctx, request{"setacl", path, true}, func() (*gozk.Stat, error) { return c.conn.SetACL(string(path), aclOf(acl), version) })
}

// AddAuth implements client.Client.
func (c *Client) AddAuth(ctx context.Context, scheme string, auth []byte) error {
	_, err := call(ctx, c, request{"addauth", "", false}, done(func() error { return c.conn.AddAuth(scheme, auth) }))
	return err
}

// WhoAmI implements client.Client.
func (c *Client) WhoAmI(context.Context) ([]client.Identity, error) {
	return nil, c.lacks("whoami", "")
}

// Ephemerals implements client.Client.
func (c *Client) Ephemerals(_ context.Context, prefix client.Path) ([]client.Path, error) {
	return nil, c.lacks("ephemerals", prefix)
}

// Descendants implements client.Client.
func (c *Client) Descendants(_ context.Context, path client.Path) (int, error) {
	return 0, c.lacks("descendants", path)
}
