package races

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/wire"
)

// request is one that a client has written.
type request struct {
	wire.Request
	conn      *Conn
	packet    []byte
	class     *caveats.Class // nil for a request that is no step of a recipe
	selectors []string
	touches   footprint // what it may do; once it is answered, what it has done

	unwatched *request   // the read whose state it watches late, or nil
	reliesOn  []*request // the reads whose results it may act on without a guard
	acted     bool       // it is a read, and its client has since written what it read
}

// operations returns those of a multi, or else the request as one.
func (r *request) operations() []wire.Op {
	if len(r.Ops) > 0 {
		return r.Ops
	}
	return []wire.Op{{Type: r.Op, Path: r.Path, Flags: r.Flags, Version: r.Version}}
}

func (r *request) footprint() (f footprint) {
	for _, op := range r.operations() {
		f = append(f, footprintOf(op.Type, op.Path, op.Flags)...)
	}
	return f
}

func (r *request) setsWatch() bool { return r.Watch || r.Op == wire.OpAddWatch }

// complete corrects the footprint by the reply, which has the names of sequential nodes.
func (r *request) complete(reply *wire.Reply) {
	failed := func(result wire.Result) bool { return result.Err != wire.OK }
	switch {
	case !r.touches.changes() || r.Op == wire.OpCloseSession:
	case reply.Err != wire.OK || slices.ContainsFunc(reply.Results, failed):
		r.touches = r.touches.refused()
	default:
		if reply.Path.Valid() {
			r.Path = reply.Path
		}
		for i, result := range reply.Results {
			if i < len(r.Ops) && result.Path.Valid() {
				r.Ops[i].Path = result.Path
			}
		}
		r.touches = r.footprint()
	}
}

// record describes a request that has a footprint.
func (r *request) record(log *history.Log) recorded.Request {
	x := recorded.Request{Client: r.conn.client.number, Op: r.Op.String(), Path: string(r.touches[0].node), Watch: r.Watch}
	for i := len(log.Ops) - 1; i >= 0; i-- {
		if op := &log.Ops[i]; op.Kind == history.Wire && op.Client == x.Client && op.Xid == r.Xid && op.Name == x.Op {
			x.Position = op.Call
			break
		}
	}
	return x
}
