package record

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// created is the detail of a create.
func created(o client.Op) history.Detail {
	return history.Detail{Mode: history.Mode(o.Mode.String()), TTLMillis: o.TTL.Milliseconds(), ACL: permitted(o.ACL), Entries: grants(o.ACL)}
}

// named returns the path of a node that was made, and the one that was asked for if that is another.
func named(made, asked client.Path) (path, other client.Path) {
	if made == asked {
		return made, ""
	}
	return made, asked
}

// Multi implements client.Client.
func (c *Client) Multi(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	return c.several(ctx, "multi", c.inner.Multi, ops)
}

// MultiRead implements client.Client.
func (c *Client) MultiRead(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	return c.several(ctx, "multiread", c.inner.MultiRead, ops)
}

func (c *Client) several(ctx context.Context, name string, do func(context.Context, ...client.Op) ([]client.Result, error), ops []client.Op) ([]client.Result, error) {
	asked := partsOf(ops)
	ctx, x := c.begin(ctx, history.Op{Name: name, Text: said(ops), Detail: &history.Detail{Parts: asked}})
	results, err := do(ctx, ops...)
	x.over(err, func(op *history.Op) { op.Detail = &history.Detail{Parts: with(asked, results, err)} })
	return results, err
}

// said lists operations for people.
func said(ops []client.Op) string {
	list := make([]string, len(ops))
	for i, o := range ops {
		list[i] = o.Kind.String() + " " + string(o.Path)
	}
	return strings.Join(list, ", ")
}

// partsOf is what a multi asks for.
func partsOf(ops []client.Op) []history.Part {
	parts := make([]history.Part, len(ops))
	for i, o := range ops {
		parts[i] = history.Part{Name: o.Kind.String(), Path: o.Path, Text: string(o.Data), Detail: history.Detail{Needs: o.Version}}
		if o.Kind == client.OpCreate {
			parts[i].Detail = created(o)
		}
	}
	return parts
}

// with returns the operations of a multi with what came of them.
func with(asked []history.Part, results []client.Result, err error) []history.Part {
	parts := slices.Clone(asked)
	var refused *client.MultiError
	if errors.As(err, &refused) && refused.Index < len(parts) {
		parts[refused.Index].Code = refused.Code
	}
	for i := range min(len(results), len(parts)) {
		answer(&parts[i], results[i])
	}
	return parts
}

// answer writes down the result of one operation.
func answer(p *history.Part, r client.Result) {
	var refused *client.Error
	if errors.As(r.Err, &refused) {
		p.Code = refused.Code
		return
	}
	p.Stat = history.Stat(r.Stat)
	switch p.Name {
	case "create":
		p.Path, p.Asked = named(r.Path, p.Path)
	case "get":
		p.Text = string(r.Data)
	case "children":
		p.Text, p.Names = list(r.Children)
	}
}
