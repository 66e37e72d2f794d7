package guest

import (
	"path"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// ReportNode records that a node of the service has been created or changed. A service of guests calls it once for
// each change, in order, and declarations such as View are checked against these reports. If a session or lease owns
// the node, session is its number and client is the Index of its holder; otherwise both are 0. It does not block.
func (p *Process) ReportNode(at string, data []byte, session int64, client int) {
	p.report(at, session, client, &history.Guest{Data: history.Abridge(data)})
}

// ReportDeleted is ReportNode for a deletion. Session and client are those that owned the node.
func (p *Process) ReportDeleted(at string, session int64, client int) {
	p.report(at, session, client, &history.Guest{Missing: true, Event: wire.NodeDeleted})
}

func (p *Process) report(at string, session int64, client int, detail *history.Guest) {
	f := history.Fact{Kind: history.NodeChanged, Path: wire.Path(path.Clean("/" + at)), Session: wire.SessionID(session), Client: client, Guest: detail}
	p.b.inbox.post(p, 0, func() {
		if !p.b.over.Load() {
			f.At = p.b.k.Now()
			p.spec.Log.Fact(f)
		}
	})
}
