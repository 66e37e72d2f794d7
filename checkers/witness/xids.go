package witness

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// The protocol does not require xids to be unique or to grow, and some clients number their requests anew.

// reusedXids returns how many further writes were sent with the session and xid of an earlier one.
func reusedXids(ops []history.Op) map[request]int {
	reused := map[request]int{}
	for i := range ops {
		if op := &ops[i]; op.Kind == history.Wire && verbOf(op.Name).writes() {
			r := request{op.Session, op.Xid}
			if n, sent := reused[r]; sent {
				reused[r] = n + 1
			} else {
				reused[r] = 0
			}
		}
	}
	return reused
}

// unorderedXids returns the sessions in which a request was sent after one with a higher xid.
func unorderedXids(ops []history.Op) map[wire.SessionID]bool {
	highest, unordered := map[wire.SessionID]int32{}, map[wire.SessionID]bool{}
	for i := range ops {
		if op := &ops[i]; op.Kind == history.Wire && op.Xid > 0 {
			unordered[op.Session] = unordered[op.Session] || op.Xid < highest[op.Session]
			highest[op.Session] = max(highest[op.Session], op.Xid)
		}
	}
	return unordered
}
