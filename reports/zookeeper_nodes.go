package reports

import (
	"fmt"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// pathsOf returns the nodes that the evidence names, or else those of the requests.
func (n *narrator) pathsOf(requests []event) map[wire.Path]bool {
	paths := map[wire.Path]bool{}
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; n.evidence[f.Seq] && f.Path != "" {
			paths[f.Path] = true
		}
	}
	if len(paths) > 0 {
		return paths
	}
	for _, e := range requests {
		paths[e.op.Path] = true
	}
	return paths
}

// guestFacts returns the last watch events and session ends of the clients, and the last changes of some nodes and their children.
func (n *narrator) guestFacts(paths map[wire.Path]bool) []event {
	var fired, ends, writes []event
	type change struct {
		zxid wire.Zxid
		path wire.Path
	}
	reported, expired := map[change]bool{}, map[wire.SessionID]bool{}
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if f.Seq > n.to {
			break
		}
		step := func() event {
			return event{pos: f.Seq, weight: context, Step: n.factStep(f)}
		}
		concerns := func(client int) bool { return client != 0 && (len(n.clients) == 0 || n.clients[client]) }
		switch c := (change{f.Zxid, f.Path}); {
		case f.Kind == history.WatchFired && concerns(f.Client):
			fired = append(fired, step())
		case f.Kind == history.SessionExpired && concerns(n.owner[f.Session]) && !expired[f.Session] && f.Seq < n.from:
			expired[f.Session], ends = true, append(ends, step()) // later ones are in every timeline
		case f.Kind == history.NodeChanged && !reported[c] && !n.hasChange(f) && (paths[f.Path] || f.Path != "/" && paths[f.Path.Parent()]):
			reported[c], writes = true, append(writes, step())
		}
	}
	return slices.Concat(tail(fired, lastWatchEvents), tail(ends, lastSessionEnds), tail(writes, lastWrites))
}

// hasChange reports whether some server's report of this change is evidence.
func (n *narrator) hasChange(f *history.Fact) bool {
	return slices.ContainsFunc(n.proof, func(e *history.Fact) bool { return e.Zxid == f.Zxid && e.Path == f.Path })
}

// requester names the client that a server changes a node for. The change directly follows the transaction that makes it.
func (n *narrator) requester(f *history.Fact) string {
	if n.custom || f.Kind != history.NodeChanged && f.Kind != history.NodeCreated && f.Kind != history.NodeDeleted {
		return ""
	}
	facts := n.log.Facts
	i := sort.Search(len(facts), func(i int) bool { return facts[i].Seq >= f.Seq })
	for i--; i >= 0 && facts[i].Zxid == f.Zxid; i-- {
		switch txn, client := &facts[i], n.owner[facts[i].Session]; {
		case txn.Kind != history.Applied || client <= 0:
		case txn.Op == wire.OpCloseSession:
			return ", as the session of " + n.log.HostName(client) + " ends"
		default:
			return ", for " + n.log.HostName(client)
		}
	}
	return ""
}

func changeText(g *history.Guest, path string) string {
	switch g.Event {
	case wire.NodeCreated:
		return fmt.Sprintf("creates %s with %s", path, name(g.Content()))
	case wire.NodeDeleted:
		return "deletes " + path
	}
	return fmt.Sprintf("sets %s to %s", path, name(g.Content()))
}
