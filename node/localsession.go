package node

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/wire"
)

// Local sessions (A10): the server that a client has come to makes the session and keeps its
// time, and nobody else hears of it. That spares the ensemble two transactions for each
// client that only reads and writes. It ends when the server changes its part, or the client
// goes elsewhere, unless it has become global meanwhile: for the first ephemeral node, which
// all servers must be able to delete when its owner ends.

// isLocal reports whether this server alone knows a session.
func (n *Node) isLocal(id wire.SessionID) bool { return n.local.known[id] != nil }

// beginLocal begins a new session as a local one, where they do.
func (n *Node) beginLocal(c *client) bool {
	if !n.readOnly.open() && (!n.cfg.LocalSessions || n.cfg.Standalone) {
		return false
	}
	c.began = true
	n.local.add(n, c.session, c.timeout)
	n.admit(c, true)
	return true
}

// upgrade makes a local session global in front of a request that needs it. From here on it
// is global, and not from when the leader has said so: what the client has pipelined behind,
// its closeSession above all, must go the same way as the request (Z51).
func (n *Node) upgrade(c *client, req *wire.Request) {
	if !n.cfg.UpgradeSessions || !n.isLocal(c.session) || !needsGlobal(req) {
		return
	}
	n.sometimes(true, localUpgraded)
	n.local.forget(c.session)
	n.ask(c, prep.Request{Request: &wire.Request{Op: wire.OpCreateSession, TimeoutMillis: c.timeout}, Session: c.session})
}

func needsGlobal(req *wire.Request) bool {
	if req.Op == wire.OpMulti {
		return slices.ContainsFunc(req.Ops, func(o wire.Op) bool { return prep.MakesEphemeral(o.Type, o.Flags) })
	}
	return prep.MakesEphemeral(req.Op, req.Flags)
}

// endsHere reports whether the end of a client's session is no business of the leader's. It
// is judged now, when the request is handed on: a request in front of it may have made the
// session global.
func (n *Node) endsHere(c *client) bool {
	if n.cfg.Bugs.Has(bugs.CloseStaysLocal) {
		return c.began // Z51
	}
	return n.isLocal(c.session)
}

// endLocal lets a client end its local session, in its turn. Nothing that comes behind is
// heard: the leader, which does not know the session, would carry it out.
func (n *Node) endLocal(c *client, q pending) {
	n.enqueue(c, q)
	c.deaf = true
}

// localDue returns when the next local session may expire, or 0.
func (n *Node) localDue() clock.Instant {
	return n.local.due()
}

// expireLocal ends a local session whose time has run out.
func (n *Node) expireLocal() bool {
	if n.localDue() == 0 || n.localDue() > n.now.Mono {
		return false
	}
	id, any := n.local.overdue(n.now.Mono, func(*session) bool { return true })
	if !any {
		return true
	}
	n.sometimes(true, localExpired)
	n.fact(history.Fact{Kind: history.SessionExpired, Session: id})
	n.local.forget(id)
	for _, c := range n.clients.of(id) {
		n.dropClient(c)
	}
	return true
}

// sendClientsAway ends all connections of clients, and with them the local sessions: the
// next part that this server plays has its own.
func (n *Node) sendClientsAway() {
	n.dropClients()
	if !n.cfg.Bugs.Has(bugs.LocalOutlivesPart) {
		n.local = noSessions(&n.cfg)
	}
}
