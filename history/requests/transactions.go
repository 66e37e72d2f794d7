package requests

import (
	"cmp"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// transaction is the first Applied fact with its zxid, and the nodes that the server reported as changed by it.
type transaction struct {
	*history.Fact
	changed []wire.Path
}

// transactions returns them in zxid order.
func transactions(facts []history.Fact) (all []*transaction) {
	byZxid := map[wire.Zxid]*transaction{}
	for i := range facts {
		switch f := &facts[i]; f.Kind {
		case history.Applied:
			if byZxid[f.Zxid] == nil {
				byZxid[f.Zxid] = &transaction{Fact: f}
				all = append(all, byZxid[f.Zxid])
			}
		case history.NodeChanged, history.NodeCreated, history.NodeDeleted:
			if t := byZxid[f.Zxid]; t != nil && t.Server == f.Server {
				t.changed = append(t.changed, f.Path)
			}
		}
	}
	sorting.Func(all, func(a, b *transaction) int { return cmp.Compare(a.Zxid, b.Zxid) })
	return all
}
