package node

import (
	"bytes"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// handshake handles the first packet of a connection (A2).
func (n *Node) handshake(c *client, frame []byte) {
	if n.moving {
		c.hello = slices.Clone(frame)
		return
	}
	req, err := wire.DecodeConnectRequest(frame)
	if err == nil && n.notForReadOnly(&req) {
		n.dropClient(c)
		return
	}
	newer := err == nil && req.LastZxidSeen > n.shown()
	n.sometimes(newer, newerClient)
	if err != nil || newer && !n.cfg.Bugs.Has(bugs.NewerClientsLetIn) {
		// A client that has seen more than this server must find one that has too, or it
		// would see time go back (A12, A28.30). It gets no answer and tries the next.
		n.dropClient(c)
		return
	}
	c.timeout, c.old = n.clampTimeout(req.TimeoutMillis), req.NoReadOnly && !behaviors.Of(n.cfg.Version).AlwaysSendsReadOnly
	if req.Session == 0 {
		n.clients.attach(c, n.freshSession())
		if n.readOnly.open() && n.cfg.Bugs.Has(bugs.ReadOnlyLogs) {
			// Z22: (1) a server without a leader numbers a session as its transaction 1; (2) its log now ends in front
			// of where it begins; (3) it votes, and is synchronised, by that end.
			n.appendLog(tree.Txn{Zxid: 1, Op: wire.OpCreateSession, Session: c.session})
		}
		if n.beginLocal(c) {
			return
		}
		n.submit(c, pending{req: wire.Request{Op: wire.OpCreateSession, TimeoutMillis: c.timeout}})
		return
	}
	for _, old := range n.clients.of(req.Session) {
		n.dropClient(old)
	}
	n.clients.attach(c, req.Session)
	if !bytes.Equal(req.Password, password(req.Session)) && !n.cfg.Bugs.Has(bugs.PasswordsUnchecked) {
		n.refuseSession(c)
		return
	}
	n.reattach(c)
}

func (n *Node) clampTimeout(ms int32) int32 {
	d := time.Duration(ms) * time.Millisecond
	return int32(min(max(d, n.cfg.MinSession), n.cfg.MaxSession) / time.Millisecond)
}

// reattach asks the leader whether the session may continue here.
func (n *Node) reattach(c *client) {
	if n.isLocal(c.session) {
		n.admitAgain(c, n.local.touch(n, c.session, c.timeout))
		return
	}
	if n.readOnly.open() {
		n.refuseSession(c)
		return
	}
	if n.leader != nil {
		n.attach(attaching{id: c.session, millis: c.timeout, from: source{client: c.conn}, answer: func(valid bool) {
			if !c.gone {
				n.admitAgain(c, valid)
			}
		}})
		return
	}
	if _, known := n.tree.SessionTimeout(c.session); known && n.cfg.Bugs.Has(bugs.ReattachesUnasked) {
		n.admitAgain(c, true)
		return
	}
	if _, due := n.follower.touched[c.session]; due {
		n.follower.touched[c.session] = c.timeout // the report follows the question, and would restore the old timeout
	}
	n.follower.asking[c.session] = question{c.conn, n.follower.asking[c.session].open + 1}
	var e wire.Encoder
	e.Int64(int64(c.session))
	e.Int32(c.timeout)
	n.tellLeader(packet{typ: revalidate, data: e.Buf})
}

// question is what a learner has asked its leader about a session.
type question struct {
	conn Conn // that it has asked for last
	open int  // answers that are due: they come in order, and name the session only
}

// revalidated handles the leader's word. A client is let in by the answer to its own question, not by
// one for a connection that it has given up. Otherwise:
//
//  1. It is let in and writes, while its question and the write are still on a slow way to the leader.
//  2. It goes to another server, and a later write is committed.
//  3. The question arrives, and gives the session back to this server: the earlier write is carried out last.
func (n *Node) revalidated(p packet) {
	d := wire.NewDecoder(p.data)
	id, valid := wire.SessionID(d.Int64()), d.Bool()
	q := n.follower.asking[id]
	if q.open--; q.open > 0 {
		n.follower.asking[id] = q
		return
	}
	delete(n.follower.asking, id)
	if c := n.client(q.conn); c != nil && c.session == id && !c.open {
		n.admitAgain(c, valid)
	}
}

func (n *Node) admitAgain(c *client, valid bool) {
	n.sometimes(valid, sessionReattached)
	n.sometimes(!valid, sessionRefused)
	if !valid && n.cfg.Bugs.Has(bugs.ExpiredBeginsAnew) {
		n.beginAnew(c)
		return
	}
	n.admit(c, valid)
}

// beginAnew is a bug: a client whose session has ended gets another, and is not told.
func (n *Node) beginAnew(c *client) {
	n.clients.remove(c)
	c.gone = false
	n.clients.add(c)
	n.clients.attach(c, n.freshSession())
	n.submit(c, pending{req: wire.Request{Op: wire.OpCreateSession, TimeoutMillis: c.timeout}})
}

func (n *Node) admit(c *client, valid bool) {
	if !valid {
		n.refuseSession(c)
		return
	}
	c.open = true
	n.answerHandshake(c, wire.ConnectResponse{TimeoutMillis: c.timeout, Session: c.session, Password: password(c.session)})
}

// refuseSession is the only way in which a client learns that its session is gone.
func (n *Node) refuseSession(c *client) {
	n.answerHandshake(c, wire.ConnectResponse{Password: make([]byte, 16)})
	n.dropClient(c)
}

func (n *Node) answerHandshake(c *client, r wire.ConnectResponse) {
	r.NoReadOnly, r.ReadOnly = c.old, n.readOnly.open()
	n.clients.reply(c)
	mark := c.out.Begin()
	r.Encode(&c.out.Encoder)
	c.out.End(mark)
}
