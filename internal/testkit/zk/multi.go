package zk

import (
	"context"
	"errors"
	"fmt"
	"strings"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/wire"
)

// Multi implements client.Client.
func (c *Client) Multi(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	r := request{"multi", "", true}
	var parts []any
	for i, o := range ops {
		part, err := c.change(r, o)
		if err != nil {
			return nil, at(err, i, len(ops), o)
		}
		parts = append(parts, part)
	}
	answers, err := call(ctx, c, r, func() ([]gozk.MultiResponse, error) {
		got, err := c.conn.Multi(parts...)
		if len(got) > 0 { // it was answered; the library has an error if an operation was refused
			err = nil
		}
		return got, err
	})
	if err != nil {
		return nil, err
	}
	if refused := refusal(ops, answers); refused != nil {
		return nil, refused
	}
	results := make([]client.Result, len(answers))
	for i, a := range answers {
		results[i] = client.Result{Path: client.Path(a.String), Stat: statOf(a.Stat)}
	}
	return results, nil
}

// at says which operation of a multi cannot be asked for.
func at(err error, i, of int, o client.Op) error {
	var e *client.Error
	if errors.As(err, &e) && e.Cause != nil {
		e.Path, e.Cause = o.Path, fmt.Errorf("operation %d of %d, %v: %w", i+1, of, o.Kind, e.Cause)
	}
	return err
}

// change turns an operation of a multi into the library's.
func (c *Client) change(r request, o client.Op) (any, error) {
	switch o.Kind {
	case client.OpCreate:
		return c.createPart(r, o)
	case client.OpDelete:
		return &gozk.DeleteRequest{Path: string(o.Path), Version: o.Version}, r.named(o.Path)
	case client.OpSet:
		return &gozk.SetDataRequest{Path: string(o.Path), Data: o.Data, Version: o.Version}, r.named(o.Path)
	case client.OpCheck:
		return &gozk.CheckVersionRequest{Path: string(o.Path), Version: o.Version}, r.named(o.Path)
	}
	return nil, &client.Error{Op: r.op, Code: wire.BadArguments, Cause: errors.New("it reads; that is for MultiRead")}
}

func (c *Client) createPart(r request, o client.Op) (any, error) {
	if o.Mode > client.EphemeralSequential {
		return nil, c.lacks("multi", o.Path)
	}
	err := r.creates(&o)
	return &gozk.CreateRequest{Path: string(o.Path), Data: o.Data, Acl: aclOf(o.ACL), Flags: flags[o.Mode]}, err
}

// refusal returns which operation was refused, or nil. What stands behind it has no code of
// its own.
func refusal(ops []client.Op, got []gozk.MultiResponse) error {
	for i, g := range got {
		if g.Error == nil {
			continue
		}
		if code, ok := codeOf(g.Error); ok && i < len(ops) {
			return &client.MultiError{Index: i, Op: ops[i], Code: code, Of: len(ops)}
		}
	}
	return nil
}

// MultiRead implements client.Client.
func (c *Client) MultiRead(context.Context, ...client.Op) ([]client.Result, error) {
	return nil, c.lacks("multiread", "")
}

// Reconfig implements client.Client.
func (c *Client) Reconfig(ctx context.Context, change client.Reconfig) ([]byte, client.Stat, error) {
	f, err := call(ctx, c, request{"reconfig", "", true}, func() (found, error) {
		if err := c.reconfig(change); err != nil {
			return found{}, err
		}
		data, s, err := c.conn.Get(string(configPath))
		return found{data: data, stat: statOf(s)}, err
	})
	if err != nil {
		return nil, client.Stat{}, err
	}
	return f.data, f.stat, nil
}

func (c *Client) reconfig(change client.Reconfig) error {
	list := func(s string) []string {
		if s == "" {
			return nil
		}
		return strings.Split(s, ",")
	}
	var err error
	if change.Members != "" {
		_, err = c.conn.Reconfig(list(change.Members), change.FromVersion)
	} else {
		_, err = c.conn.IncrementalReconfig(list(change.Joining), list(change.Leaving), change.FromVersion)
	}
	return err
}
