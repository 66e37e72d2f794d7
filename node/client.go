package node

import (
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/node/sasl"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// serving reports whether clients may be served: this server has its place in the
// ensemble, and has applied the history that the place came with.
func (n *Node) serving() bool {
	placed := n.leader != nil && n.leader.active || n.follower != nil && n.follower.serving
	return placed && n.tree.Last() >= n.serveFrom
}

// reached makes clients see the epoch once its history is applied. Any earlier, a client
// that has seen the end of that history would be let in, and see time go back.
func (n *Node) reached() {
	if !n.serving() {
		return
	}
	n.showConfig()
	if !n.cfg.Standalone {
		n.processed = max(n.processed, wire.MakeZxid(n.currentEpoch, 0))
	}
}

// client is one client's connection.
type client struct {
	conn    Conn
	session wire.SessionID
	timeout int32 // milliseconds
	who     []acl.Identity
	sasl    *sasl.Exchange // nil before the first SASL request
	began   bool           // here, as a session that this server alone knows
	old     bool           // it expects no read-only byte
	open    bool           // the handshake is done
	queue   []pending
	room    []pending // memory for it
	waiting int       // bytes of requests in queue
	out     outgoing  // replies and notifications for the reply stage
	last    bool      // close when out is sent
	deaf    bool      // a request was heard behind which nothing more is
	asker   uint64    // what transactions call it
	// Of this server's table.
	number               uint64 // of all that ever were
	gone, waits, replied bool
	// overtaken is how many of the leader's words on syncs will come too late.
	overtaken int
	hello     []byte              // its handshake, while this server moves to another place
	late      []wire.Notification // only by a bug
}

// pending is a request in a client's order. A read waits for the writes before it; a
// write, or a sync, for its transaction or the leader's word.
type pending struct {
	req       wire.Request
	size      int            // of its frame
	who       []acl.Identity // of the client when it asked
	malformed bool           // its body is: the answer to that keeps its place in the order
	remote    bool           // waits for the ensemble
	done      bool
	heard     bool      // sync: the leader has answered; the reply waits for
	after     wire.Zxid // this to be applied here
	reply     wire.Reply
}

func (n *Node) client(c Conn) *client {
	if l := n.conns[c]; l != nil {
		return l.client
	}
	return nil
}

// dropClient ends a client's connection from this side, after what is queued for it.
func (n *Node) dropClient(c *client) {
	n.flush(c)
	n.closeConn(c.conn)
	n.forgetClient(c)
}

func (n *Node) forgetClient(c *client) {
	if !n.cfg.Bugs.Has(bugs.WatchesStay) {
		n.watches.Forget(uint64(c.conn))
	}
	n.clients.remove(c)
	n.waiting -= c.waiting
	n.unsent -= c.out.bytes
	c.queue, c.waiting, c.out.weight = nil, 0, weight{}
}

func (n *Node) hearClient(c *client, frame []byte) {
	switch {
	case c.last || c.deaf: // what a client pipelines behind its closeSession is not heard
	case c.open:
		n.hearRequest(c, frame)
	case c.session != 0 || c.hello != nil: // it must wait for the answer to its handshake
		n.dropClient(c)
	default:
		n.handshake(c, frame)
	}
}

func (n *Node) tellClient(c *client, x wire.Notification) {
	if n.cfg.Bugs.Has(bugs.EventsBehindReplies) {
		c.late = append(c.late, x)
		return
	}
	n.sayTo(c, said{event: &x})
}

// hearRequest queues a request; what needs the ensemble is sent on at once, in order.
func (n *Node) hearRequest(c *client, frame []byte) {
	req, err := n.cfg.Version.DecodeRequest(frame)
	unreadable := errors.Is(err, wire.ErrNoHeader) || err != nil && (req.Op == wire.OpAuth || req.Op == wire.OpSASL)
	forbidden := req.Op == wire.OpDeleteContainer && behaviors.Of(n.cfg.Version).ClosesOnDeleteContainer
	if unreadable || forbidden {
		n.dropClient(c)
		return
	}
	n.touch(c)
	q := pending{req: req, size: len(frame), who: c.who, malformed: err != nil}
	switch {
	case req.Op == wire.OpAuth:
		n.authenticate(c, q)
	case req.Op == wire.OpSASL:
		n.stepSASL(c, q)
	case n.lacksLogin(c):
		n.refuseAnonymous(c, q)
	case n.readOnly.open() && needsLeader(req.Op):
		q.done, q.reply = true, wire.Reply{Xid: req.Xid, Zxid: n.shown(), Err: wire.NotReadOnly}
		n.enqueue(c, q)
	case req.Op == wire.OpCloseSession && n.endsHere(c):
		n.endLocal(c, q)
	case req.Op.IsWrite() && req.Op != wire.OpCreateSession || req.Op == wire.OpSync && err == nil:
		n.submit(c, q)
	default:
		n.enqueue(c, q)
	}
	n.answerReads(c)
}

// authenticate takes effect at once, for what is asked from here on; what was asked before
// and waits has the identities of then. The answer keeps its place in the order.
func (n *Node) authenticate(c *client, q pending) {
	q.done, q.reply = true, wire.Reply{Xid: q.req.Xid}
	var ok bool
	if c.who, ok = n.policy.Authenticate(c.who, q.req.Scheme, q.req.Data); !ok {
		q.reply.Err, c.deaf = wire.AuthFailed, true
	}
	n.enqueue(c, q)
}

// touch lets a session live on. A client that has attached again may have asked for
// another timeout than the one it began with: it counts from then on.
func (n *Node) touch(c *client) {
	if n.isLocal(c.session) {
		n.local.touch(n, c.session, c.timeout)
	} else if n.leader != nil {
		n.leader.sessions.heard(n, c.session, c.timeout, source{client: c.conn})
	} else if !n.cfg.Bugs.Has(bugs.OnlyWritesKeepAlive) {
		n.follower.touched[c.session] = c.timeout
	}
}

// submit sends a request to the leader and lets the client's queue wait for it.
func (n *Node) submit(c *client, q pending) {
	if !q.malformed {
		n.upgrade(c, &q.req)
	}
	if c.gone {
		return // the upgrade has met the end of the epoch, and nothing would take q out again
	}
	q.remote = true
	n.enqueue(c, q)
	switch {
	case q.req.Op == wire.OpSync && n.cfg.Bugs.Has(bugs.SyncsAskNobody):
		n.finishSync(c.conn)
	case q.req.Op == wire.OpSync && n.leader != nil:
		n.syncFor(pendingSync{conn: c.conn, local: true})
	case q.req.Op == wire.OpSync:
		var e wire.Encoder
		e.Int64(int64(c.conn))
		n.tellLeader(packet{typ: syncPacket, data: e.Buf})
	default:
		n.ask(c, prep.Request{Request: &q.req, Session: c.session, Who: q.who, Malformed: q.malformed, Local: n.isLocal(c.session)})
	}
}

// ask hands a request to the leader, which may be this server. It is nobody if this server
// has resigned for want of zxids over the request in front of it: the client is sent away.
func (n *Node) ask(c *client, q prep.Request) {
	q.Asker = c.asker
	switch {
	case n.leader != nil:
		n.prepare(q, source{client: c.conn})
	case n.follower != nil:
		n.tellLeader(packet{typ: request, data: encodeForwarded(q)})
	}
}

// synced handles the leader's answer to a sync: everything it had committed by then has
// come before it on the same link, but need not be applied yet.
func (n *Node) synced(p packet) {
	n.finishSync(Conn(wire.NewDecoder(p.data).Int64()))
}

// overtake answers the syncs that a client has asked for before a write that is about to be
// applied, and what it has asked for between. Without it:
//
//  1. A client pipelines sync, getData and setData.
//  2. The write is committed before the leader's word on the sync comes, and is applied.
//  3. The read behind the sync sees the write that was asked for after it, and the write is
//     answered with a zxid below the sync's.
//
// The word is not needed any more. The write was proposed behind the sync, so all that the
// sync waits for is applied; and the quorum that has acknowledged it has followed since.
func (n *Node) overtake(txn *tree.Txn) {
	if n.cfg.Bugs.Has(bugs.SyncsOvertaken) {
		return
	}
	for _, c := range n.clients.of(txn.Session) {
		if c.open && n.askedBy(txn, c) && c.answerSyncsBefore(txn.Xid, n.tree.Last()) {
			n.answerReads(c)
		}
	}
}

// answerSyncsBefore marks the syncs before a write in the queue as answered.
func (c *client) answerSyncsBefore(xid int32, applied wire.Zxid) (any bool) {
	isWrite := func(q pending) bool { return q.remote && !q.done && q.req.Op != wire.OpSync }
	i := slices.IndexFunc(c.queue, isWrite)
	if i < 0 || c.queue[i].req.Xid != xid {
		return false
	}
	for j := range c.queue[:i] {
		q := &c.queue[j]
		if q.req.Op != wire.OpSync || !q.remote || q.done {
			continue
		}
		if !q.heard {
			c.overtaken++
		}
		q.heard, q.after, any = true, applied, true
	}
	return any
}

func (n *Node) finishSync(conn Conn) {
	c := n.client(conn)
	if c == nil {
		return
	}
	if c.overtaken > 0 {
		c.overtaken-- // that sync has been answered
		return
	}
	for i := range c.queue {
		if q := &c.queue[i]; q.remote && !q.heard && q.req.Op == wire.OpSync {
			q.heard, q.after = true, n.committed
			break
		}
	}
	n.answerReads(c)
}

// complete answers the client that waits for a transaction, if it is one of ours, and
// ends the connections of a session that is gone.
func (n *Node) complete(txn *tree.Txn, stats []wire.Stat) {
	for _, c := range n.clients.of(txn.Session) {
		n.completeFor(c, txn, stats)
		if txn.Op == wire.OpCloseSession && !n.cfg.Bugs.Has(bugs.EndedGoOn) {
			n.dropAnswered(c)
		}
	}
	n.answerWaiting()
}

func (n *Node) completeFor(c *client, txn *tree.Txn, stats []wire.Stat) {
	switch {
	case !c.open:
		n.sessionCreated(c, txn)
		return
	case txn.Op == wire.OpCreateSession:
		return // a local one is global now: its client has not asked for that
	}
	for i := range c.queue {
		q := &c.queue[i]
		if !q.remote || q.done || q.req.Op == wire.OpSync {
			continue
		}
		if q.req.Xid == txn.Xid && n.askedBy(txn, c) && madeOf(txn, &q.req) {
			q.done, q.reply = true, n.replyTo(&q.req, txn, stats)
			if txn.Op == wire.OpMulti && n.cfg.Bugs.Has(bugs.FailedMultiTells) {
				n.tellFailed(&q.req, txn)
			}
		}
		break // transactions of a session come in the order of its requests
	}
	n.answerReads(c)
}

// askedBy reports whether a transaction was asked for by a client. Session and xid are not
// enough (Z59): a session that goes on at another connection may number its requests anew.
//
//  1. A client sends a write, xid 7, and goes to another server before it is answered.
//  2. There it sends another write, xid 7.
//  3. The first is committed, and the second is answered with it: with its path, its Stat
//     and its zxid, or with its refusal. What becomes of the second nobody is told.
func (n *Node) askedBy(txn *tree.Txn, c *client) bool {
	return txn.Asker == c.asker || n.cfg.Bugs.Has(bugs.RepliesByXid)
}

// askerOf names a connection of a client among those of all servers and of all their lives:
// the server is in the top byte.
func (n *Node) askerOf(c Conn) uint64 {
	return uint64(n.cfg.ID)<<56 | rng.Mix(n.life, uint64(c))>>8
}

// madeOf reports whether a transaction can be what a request became: a multi must not be
// taken apart for another, whatever the client has numbered alike.
func madeOf(txn *tree.Txn, req *wire.Request) bool {
	if txn.Op == wire.OpMulti || req.Op == wire.OpMulti && txn.Op != wire.OpError {
		return req.Op == txn.Op && len(req.Ops) == len(txn.Ops)
	}
	return true
}

// sessionCreated answers a handshake that asked for a new session. A client that is
// re-attaching has nothing queued: the creation that is applied here was answered long
// ago by another server.
func (n *Node) sessionCreated(c *client, txn *tree.Txn) {
	if len(c.queue) == 0 || c.queue[0].req.Op != wire.OpCreateSession {
		return
	}
	n.dequeue(c)
	if txn.Op == wire.OpCreateSession {
		n.admit(c, true)
	} else {
		n.dropClient(c)
	}
}

// replyTo makes the answer to a write; stats are those of a multi's operations.
func (n *Node) replyTo(req *wire.Request, txn *tree.Txn, stats []wire.Stat) wire.Reply {
	r := wire.Reply{Xid: req.Xid, Zxid: txn.Zxid, Path: txn.Path}
	switch txn.Op {
	case wire.OpError:
		r.Err = txn.Code
	case wire.OpMulti:
		r.Results = resultsOf(n.cfg.Version, req.Ops, txn.Ops, stats)
	default:
		if txn.Op == wire.OpReconfig {
			r.Data = txn.Data
		}
		if node := n.tree.Node(txn.Path); node != nil {
			r.Stat = node.Stat()
		}
	}
	return r
}

// resultsOf makes the results of a multi, which are all errors if it failed.
func resultsOf(v wire.Version, asked []wire.Op, done []tree.Txn, stats []wire.Stat) []wire.Result {
	results := make([]wire.Result, len(done))
	for i := range done {
		results[i] = wire.Result{Type: v.ResultType(&asked[i]), Path: done[i].Path, Stat: stats[i]}
		if done[i].Op == wire.OpError {
			results[i] = wire.Result{Type: wire.OpError, Err: done[i].Code}
		}
	}
	return results
}

// replyOne is the reply stage: what is queued for one client leaves as one write.
func (n *Node) replyOne() bool {
	for c := n.clients.nextReply(); c != nil; c = n.clients.nextReply() {
		switch {
		case c.out.sendable():
			n.flush(c)
			n.clients.reply(c) // it may have to go now, or later
			return true
		case c.last && len(c.out.Buf) == 0:
			n.dropClient(c)
			return true
		}
	}
	return false
}
