package reports

import (
	"fmt"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// requester names the client that a server changes a node for. The change directly follows the transaction that makes it.
func (w wording) requester(f *history.Fact) string {
	if w.custom && !w.index.ZooKeeper || f.Kind != history.NodeChanged && f.Kind != history.NodeCreated && f.Kind != history.NodeDeleted {
		return ""
	}
	facts := w.log.Facts
	i := sort.Search(len(facts), func(i int) bool { return facts[i].Seq >= f.Seq })
	for i--; i >= 0 && facts[i].Zxid == f.Zxid; i-- {
		switch txn, client := &facts[i], w.owner[facts[i].Session]; {
		case txn.Kind != history.Applied || client == 0:
		case txn.Op == wire.OpCloseSession:
			return ", as the session of " + w.log.HostName(client) + " ends"
		default:
			return ", for " + w.log.HostName(client)
		}
	}
	return ""
}

func changeText(g *history.Guest, path string) string {
	switch g.Event {
	case wire.NodeCreated:
		return fmt.Sprintf("creates %s with %s", path, contentText(g))
	case wire.NodeDeleted:
		return "deletes " + path
	}
	return fmt.Sprintf("sets %s to %s", path, contentText(g))
}

func changeName(f *history.Fact) string {
	if f == nil {
		return ""
	}
	verbs := map[wire.EventType]string{wire.NodeCreated: "created", wire.NodeDeleted: "deleted", wire.NodeDataChanged: "set"}
	return fmt.Sprintf("%s was %s at %s", name(string(f.Path)), verbs[f.Guest.Event], f.At)
}
