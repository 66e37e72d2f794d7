package node

import (
	"bytes"
	"fmt"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node/sasl"
	"github.com/zoobreak/zoobreak/wire"
)

// stepSASL handles one token of a SASL exchange. As with auth, the identity counts at once and the
// reply keeps its place in the order. A failure closes the connection.
func (n *Node) stepSASL(c *client, q pending) {
	first := c.sasl == nil
	if first {
		c.sasl = sasl.New(n.cfg.SASLUsers, fmt.Sprintf("%016x%016x", rng.Mix(n.life, uint64(c.conn)), uint64(c.session)))
	}
	q.done, q.reply = true, wire.Reply{Xid: q.req.Xid}
	if first && n.cfg.SASLUsers == nil && !otherMechanism(q.req.Data) {
		// A ZooKeeper without a JAAS file returns a null token, and Java clients then go on
		// unauthenticated. Other clients ask again for ever, so the second request fails.
		n.enqueue(c, q)
		return
	}
	reply, user, err := c.sasl.Step(q.req.Data)
	switch q.reply.Data = reply; {
	case err != nil:
		q.reply.Err, c.deaf = n.saslFailure(), true
	case user != "":
		c.who = n.policy.WithSASLUser(c.who, user)
	}
	n.enqueue(c, q)
}

// otherMechanism recognizes the first token of GSSAPI (an ASN.1 application tag) and of PLAIN.
func otherMechanism(token []byte) bool {
	return bytes.HasPrefix(token, []byte{0x60}) || bytes.IndexByte(token, 0) >= 0
}
