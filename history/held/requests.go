package held

import (
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Requests returns the ZooKeeper requests and handshakes that a client sent between two positions.
func (x *Index) Requests(client int, from, to uint64) []*history.Op {
	all := lazily(&x.requests, x.requestsByClient)[client]
	all = all[sort.Search(len(all), func(i int) bool { return all[i].Call > from }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].Call >= to })]
}

func (x *Index) requestsByClient() map[int][]*history.Op {
	sent := map[int][]*history.Op{}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Wire {
			sent[op.Client] = append(sent[op.Client], op)
		}
	}
	return sent
}

// SentBy returns a copy of the requests of a guest's last incarnation, up to a position.
func (x *Index) SentBy(p *Process, before uint64) []*history.Op {
	if len(p.Dials) == 0 {
		return nil
	}
	return slices.Clone(x.Requests(p.Client, p.Born, before))
}

func is(op *history.Op, codes ...wire.OpCode) bool {
	return slices.ContainsFunc(codes, func(c wire.OpCode) bool { return op.Name == c.String() })
}

// IsHandshake reports whether a request begins a connection.
func IsHandshake(op *history.Op) bool { return op.Name == history.Handshake }

// IsCreate reports whether a request creates a plain or an ephemeral node.
func IsCreate(op *history.Op) bool { return is(op, wire.OpCreate, wire.OpCreate2) }

// IsDelete reports whether a request deletes a node.
func IsDelete(op *history.Op) bool { return is(op, wire.OpDelete) }

// IsClose reports whether a request closes its session.
func IsClose(op *history.Op) bool { return is(op, wire.OpCloseSession) }

// IsAuth reports whether a request carries credentials.
func IsAuth(op *history.Op) bool { return is(op, wire.OpAuth, wire.OpSASL) }

// IsRead reports whether a request only looks at a node.
func IsRead(op *history.Op) bool {
	return is(op, wire.OpExists, wire.OpGetData, wire.OpGetChildren, wire.OpGetChildren2, wire.OpSync)
}

// IsListing reports whether a request reads the children of a node.
func IsListing(op *history.Op) bool { return is(op, wire.OpGetChildren, wire.OpGetChildren2) }

// IsAnswered reports whether a reply has reached the client.
func IsAnswered(op *history.Op) bool { return op.Status == history.OK || op.Status == history.Fail }
