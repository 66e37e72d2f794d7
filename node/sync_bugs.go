package node

import (
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/wire"
)

// diffsWrongly reports whether a buggy leader sends a DIFF to a learner whose log ends before the window,
// although only a snapshot can cover the gap.
func (w window) diffsWrongly(peer wire.Zxid) bool {
	switch {
	case w.bugs.Has(bugs.DiffAcrossGap):
		return true // Z12: the learner never receives the transactions in the gap
	case peer == 0 && w.bugs.Has(bugs.DiffForEmpty):
		// Z21: (1) this log begins after a snapshot; (2) a server with an empty disk joins; (3) it gets the
		// log, but never the snapshot.
		return true
	}
	// Z20: (1) this log ended at 10 when a snapshot of 50 arrived, and continues with 51; (2) this server leads;
	// (3) a learner at 10 gets 51.
	return w.replaced[0] <= peer && w.before == w.replaced[1] && w.bugs.Has(bugs.DiffAcrossState)
}
