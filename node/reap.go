package node

import (
	"cmp"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/internal/prep"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// reapedPerMinute bounds how fast containers and TTL nodes go (A16).
const reapedPerMinute = 10_000

// reapDue returns when the leader looks for containers and TTL nodes next, or 0. A
// retired one does not: it proposes nothing more.
func (n *Node) reapDue() clock.Instant {
	if n.cfg.ContainerCheck == 0 || n.leader == nil || !n.leader.active || n.leader.retired() {
		return 0
	}
	return n.leader.reapAt
}

// neverUsedMillis is the time after which a container that never had a child is deleted; 0: never.
func (c *Config) neverUsedMillis() int64 {
	if c.Bugs.Has(bugs.NewContainersGo) {
		return 1
	}
	return max(0, cmp.Or(c.NeverUsed, behaviors.Of(c.Version).NeverUsed).Milliseconds())
}

// reap asks for the deletion of what is due, by the ordinary way of all requests: until it
// is their turn a container may get a child, and a TTL node be written.
func (n *Node) reap() bool {
	if n.reapDue() == 0 || n.reapDue() > n.now.Mono {
		return false
	}
	n.leader.reapAt = n.now.Mono.Add(n.cfg.ContainerCheck)
	due := n.tree.Due(tree.Passing{NowMillis: n.now.Wall.Millis(), NeverUsedMillis: n.cfg.neverUsedMillis()})
	if most := max(1, int(reapedPerMinute*n.cfg.ContainerCheck/time.Minute)); len(due) > most {
		due = due[:most]
	}
	for _, p := range due {
		q := prep.Request{Request: &wire.Request{Op: wire.OpDeleteContainer, Path: p}, Millis: n.now.Wall.Millis()}
		if n.outOfZxids() {
			break
		}
		if txn := n.leader.changes.Prepare(q); txn.Op != wire.OpError {
			n.propose(txn)
		}
	}
	return true
}
