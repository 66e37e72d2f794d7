package node

import (
	"slices"

	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/wire"
)

// lacksLogin reports whether the server requires a login, and the connection has none of the accepted schemes.
func (n *Node) lacksLogin(c *client) bool {
	isAccepted := func(id acl.Identity) bool { return slices.Contains(n.cfg.LoginSchemes, id.Scheme) }
	return len(n.cfg.LoginSchemes) > 0 && !slices.ContainsFunc(c.who, isAccepted)
}

// refuseAnonymous answers any request but auth and SASL, even a ping, and then closes the connection. As in ZooKeeper,
// the session lives on until it expires.
func (n *Node) refuseAnonymous(c *client, q pending) {
	q.done, q.reply, c.deaf = true, wire.Reply{Xid: q.req.Xid, Err: wire.SessionClosedRequireSaslAuth}, true
	n.enqueue(c, q)
}

// saslFailure is the answer to a SASL exchange that has failed.
func (n *Node) saslFailure() wire.Code {
	if slices.Contains(n.cfg.LoginSchemes, "sasl") {
		return wire.SessionClosedRequireSaslAuth
	}
	return wire.AuthFailed
}
