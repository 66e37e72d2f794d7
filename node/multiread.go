package node

import (
	"cmp"
	"unicode/utf16"

	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// multiRead answers each of its reads by itself. None leaves a watch. As in ZooKeeper, an error
// on the way comes with the results before it.
func (x *reading) multiRead(req *wire.Request) {
	defaults := behaviors.Of(x.server.cfg.Version)
	maxOps, maxBytes := cmp.Or(x.server.cfg.MultiReadOps, defaults.MultiReadOps), cmp.Or(x.server.cfg.MultiReadBytes, defaults.MultiReadBytes)
	if maxOps > 0 && len(req.Ops) > maxOps {
		x.reply.Err = wire.BadArguments
		return
	}
	x.reply.Results = []wire.Result{}
	var size int64
	for i := range req.Ops {
		part := req.Ops[i].Request(req.Xid)
		if part.Op != wire.OpGetData && part.Op != wire.OpGetChildren {
			x.reply.Err = wire.MarshallingError
			return
		}
		r := x.result(&part)
		if maxBytes > 0 {
			if size += countedSize(&r); size > maxBytes {
				x.reply.Err = wire.BadArguments
				return
			}
		} else if size += encodedSize(&r); size > maxResults {
			x.reply.Err, x.reply.Results = wire.MarshallingError, nil
			return
		}
		x.reply.Results = append(x.reply.Results, r)
	}
}

func (x *reading) result(part *wire.Request) wire.Result {
	one := reading{x.server, x.tree, x.client, x.who, wire.Reply{}}
	one.do(part)
	if one.reply.Err != wire.OK {
		return wire.Result{Type: wire.OpError, Err: one.reply.Err}
	}
	return wire.Result{Type: part.Op, Data: one.reply.Data, Stat: one.reply.Stat, Children: one.reply.Children}
}

// countedSize is what a result counts toward multiRead.maxResponseBytes. A name counts by its length in Java.
func countedSize(r *wire.Result) int64 {
	n := len(r.Data)
	for _, name := range r.Children {
		n += 4
		for _, c := range name {
			n += utf16.RuneLen(c)
		}
	}
	return int64(n)
}

// maxResults bounds the reply to a multiRead where ZooKeeper has no limit. There, a reply that does not
// fit into memory ends the server.
const maxResults = 64 << 20

// encodedSize is about what a result takes in a reply.
func encodedSize(r *wire.Result) int64 {
	n := 100 + len(r.Data)
	for _, name := range r.Children {
		n += 4 + len(name)
	}
	return int64(n)
}
