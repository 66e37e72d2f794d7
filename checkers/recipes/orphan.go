package recipes

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// unfinished counts the nodes of clients that still have something to do when the evidence ends.
// Nobody can say yet whether they will be left behind.
const unfinished = "node at the end of who had more to do"

// Orphan judges that nothing is left at the end of clients that want nothing any more, and
// whose sessions live: the service itself removes what others leave. Only who has come to the end
// of its program wants nothing any more: between two operations a client may keep nodes.
func Orphan() checkers.Checker {
	return checkers.New(orphanChecker, of(orphanChecker), func(e *checkers.Evidence, r *checkers.Result) {
		done, busy := finished(e), busyClients(e)
		r.Threat(unfinished, 0)
		for i := range e.Ops {
			if op := &e.Ops[i]; ByRecipe(op) && op.Text == GaveUp {
				r.Threat(GaveUp, 1)
			}
		}
		for _, n := range e.Ephemerals() {
			client, known := e.Owner(n.Session)
			there := n.Deleted == checkers.Endless
			switch {
			case !known:
				continue
			case there && !done[client]:
				r.Threat(unfinished, 1)
				continue
			case there && !busy[client]:
				r.Find(OrphanRule, "node left behind", outcome.Bug, []uint64{n.Created},
					"%s is idle and its session %s is alive, but its node %s (zxid %s) still exists",
					checkers.ClientName(client), n.Session, n.Path, n.Zxid)
			}
			r.Examined(1)
		}
	})
}

// finished are the clients that have come to the end of their programs, and have begun no other
// life since.
func finished(e *checkers.Evidence) map[int]bool {
	done := map[int]bool{}
	for i := range e.Facts {
		switch f := &e.Facts[i]; f.Kind {
		case history.ClientDone:
			done[f.Client] = true
		case history.ClientStopped:
			done[f.Client] = false
		}
	}
	return done
}

// tidying is how long a client may take to remove what is left of an operation that has ended, when
// nothing hinders it.
const tidying = 500 * time.Millisecond

// busyClients are those that hold something at the end, or wait for it, or did so just before.
func busyClients(e *checkers.Evidence) map[int]bool {
	busy := map[int]bool{}
	_, end := calm(e)
	for _, h := range e.Holds() {
		if h.Until == checkers.Endless {
			busy[h.Acquire.Client] = true
		}
	}
	for i := range e.Ops {
		op := &e.Ops[i]
		if !ByRecipe(op) {
			continue
		}
		if pending := op.Status == history.Pending; pending && !died(e, op) || !pending && end.Sub(op.ReturnAt) < tidying {
			busy[op.Client] = true
		}
	}
	return busy
}
