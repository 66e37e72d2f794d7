package node

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// source is where a request came from: the owner of a session may write for it.
type source struct {
	learner ID   // 0: a client of the leader itself
	client  Conn // then: which
}

func (c *Config) policy() acl.Policy {
	return acl.Policy{Skip: c.SkipACL, SuperDigest: c.SuperDigest, X509: c.X509, SuperSubject: c.SuperSubject, SASL: c.SASL, SASLSuperUser: c.SASLSuperUser}
}

func (c *Config) prep() prep.Config {
	return prep.Config{
		ACL: c.policy(), ExtendedTypes: c.ExtendedTypes, EnforceQuota: c.EnforceQuota, Standalone: c.Standalone, Reconfig: c.ReconfigEnabled,
		NeverUsedMillis: c.neverUsedMillis(), Bugs: c.Bugs, FirstSequence: c.FirstSequence, FirstVersion: c.FirstVersion,
		Version: c.Version,
	}
}

// prepare turns a request into a transaction and proposes it. A request that must be
// refused becomes a transaction too, so that its client is answered in order (A28.21).
func (n *Node) prepare(q prep.Request, from source) {
	if n.leader.retired() {
		return // nothing more is committed here, and who asks is about to lose its connection
	}
	if n.outOfZxids() {
		return // the connection of who asks is closed
	}
	txn := tree.Txn{Session: q.Session, Xid: q.Xid, Asker: q.Asker, Op: wire.OpError}
	if !q.Local { // its own server answers for it
		txn.Code = n.leader.sessions.check(q.Session, q.Request, from)
	}
	if txn.Code == wire.OK {
		txn = n.validate(q)
	}
	switch txn.Op {
	case wire.OpCreateSession:
		n.leader.sessions.known[q.Session].owner = from // it may never write, and outlive must find it all the same
	case wire.OpCloseSession:
		n.closing(q.Session)
	}
	n.propose(txn)
}

func (n *Node) validate(q prep.Request) tree.Txn {
	if q.Op != wire.OpCreateSession {
		return n.leader.changes.Prepare(q)
	}
	// Tracked from here on, not from when it is applied: the session's first request may
	// come before this server has applied what its client's server has.
	n.leader.sessions.add(n, q.Session, q.TimeoutMillis)
	n.leader.sessions.known[q.Session].made = n.nextZxid()
	n.fact(history.Fact{Kind: history.SessionOpening, Session: q.Session})
	return tree.Txn{Session: q.Session, Xid: q.Xid, Asker: q.Asker, Op: wire.OpCreateSession, TimeoutMillis: q.TimeoutMillis}
}

// closing marks a session: from now on it is refused everything. What is still in the
// pipeline commits before the close (A28.26, Z45).
func (n *Node) closing(s wire.SessionID) {
	n.leader.sessions.close(s)
	n.fact(history.Fact{Kind: history.SessionClosing, Session: s})
}
