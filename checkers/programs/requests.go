package programs

import (
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// requestsBetween returns the ZooKeeper requests and handshakes that a client sent between two positions. The slice is shared.
func (x *run) requestsBetween(client int, from, to uint64) []*history.Op {
	if x.sent == nil {
		x.sent = map[int][]*history.Op{}
		for i := range x.Ops {
			if op := &x.Ops[i]; op.Kind == history.Wire {
				x.sent[op.Client] = append(x.sent[op.Client], op)
			}
		}
	}
	all := x.sent[client]
	all = all[sort.Search(len(all), func(i int) bool { return all[i].Call > from }):]
	return all[:sort.Search(len(all), func(i int) bool { return all[i].Call >= to })]
}

var reads = []string{
	wire.OpExists.String(), wire.OpGetData.String(), wire.OpGetChildren.String(), wire.OpGetChildren2.String(), wire.OpSync.String(),
}

func isRead(op *history.Op) bool   { return slices.Contains(reads, op.Name) }
func isDelete(op *history.Op) bool { return op.Name == wire.OpDelete.String() }
