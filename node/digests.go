package node

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/wire"
)

// StateDigest is the digest of the state behind a transaction.
type StateDigest struct {
	Zxid   wire.Zxid
	Digest uint64
}

// Every server notes the digest behind the same transactions, and keeps as many, as ZooKeeper
// does: two servers whose digests differ have come apart there.
const (
	digestEvery = 128
	digestsKept = 1024
)

func (n *Node) noteDigest(z wire.Zxid) {
	if z%wire.Zxid(cmp.Or(n.cfg.DigestEvery, digestEvery)) != 0 {
		return
	}
	if n.digests = append(n.digests, StateDigest{z, n.tree.Digest()}); len(n.digests) > cmp.Or(n.cfg.DigestsKept, digestsKept) {
		n.digests = n.digests[1:]
	}
}

// Digests returns the digests that were noted last, oldest first.
func (n *Node) Digests() []StateDigest { return slices.Clone(n.digests) }
