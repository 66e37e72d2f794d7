package node

import "github.com/zoobreak/zoobreak/node/bugs"

// forgetTailWrongly drops the uncommitted end of the log from memory when an election begins.
func (n *Node) forgetTailWrongly() {
	if n.cfg.Bugs.Has(bugs.TailForgotten) {
		// Z01: the disk has the tail, and memory goes on without it. (1) This server votes, and is
		// synchronised, as if it had no tail; (2) others commit something else; (3) it restarts,
		// and the tail is back, in front of that.
		n.cutLog(n.committed)
	}
}

// beats is vote.beats, and what it once was.
func (n *Node) beats(v, w vote) bool {
	if n.cfg.Bugs.Has(bugs.VoteOrderNotTotal) {
		// Z39: (1) votes have one zxid, and epochs 2 and 3, of leaders that fell before they proposed
		// anything; (2) the one with the higher id beats the one with the later epoch, and is beaten by it.
		return v.beats(w) || v.zxid == w.zxid && v.leader > w.leader
	}
	return v.beats(w)
}
