package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// takeOwned lets a session's ephemeral nodes go with it, where servers have told which those are.
func (w *replay) takeOwned(s *step) {
	if s.txn == nil {
		return
	}
	for _, path := range s.txn.gone {
		if n := w.at(path); n.there != no && n.ephemeral != no && (n.owner == 0 || n.owner == s.session) {
			w.replace(s, n, absent)
			w.note(s, n, wire.NodeDeleted, false)
		}
	}
	for _, n := range w.session(s.session).owned {
		if n.there == yes && n.ephemeral == yes && n.owner == s.session && !w.mayHave(removing, n, s) {
			w.Find(Ephemerals, "left behind", outcome.Bug, []uint64{n.changed.seq(), s.seq()}, "session %s was closed at zxid %s, but its ephemeral node %s was not deleted", s.session, s.zxid, n.path)
		}
	}
}

// compareEphemerals takes in which ephemeral nodes a transaction has made and deleted. If its client was
// told how it ended, those are made and deleted already.
func (w *replay) compareEphemerals(s *step) {
	for _, path := range s.txn.made {
		n := w.at(path)
		if n.there != yes && !s.told && !slices.Contains(s.txn.gone, path) {
			w.replace(s, n, sight{there: yes})
			w.note(s, n, wire.NodeCreated, s.verb == multi) // which has noted it in its place already
		}
		if w.madeToStay(s, path) {
			n.ephemeral = unclear // it has made one of each kind
		} else if n.there == yes {
			n.ephemeral, n.owner = yes, s.txn.fact.Session
			x := w.session(n.owner)
			x.owned = append(x.owned, n)
		}
	}
	for _, path := range s.txn.gone {
		if n := w.at(path); n.there != no && !slices.Contains(s.txn.made, path) && !w.madeToStay(s, path) {
			w.judgeTaken(s, n)
			w.replace(s, n, absent)
		}
	}
}

// madeToStay reports whether a multi may have put a node that is not ephemeral in the place of one that was. Servers tell
// only of the one that went.
func (w *replay) madeToStay(s *step, path wire.Path) bool {
	return s.verb == multi && slices.Contains(s.txn.gone, path) && slices.ContainsFunc(w.parts(s), func(p part) bool {
		return p.verb == create && p.path == path && (p.detail == nil || !p.detail.Mode.Ephemeral())
	})
}

// judgeTaken judges that an ephemeral node went with its own session, or because somebody asked for that.
func (w *replay) judgeTaken(s *step, n *node) {
	if others := n.owner != 0 && n.owner != s.session || n.ephemeral == no; others && s.verb != multi && !w.mayHave(making, n, s) {
		w.Find(Ephemerals, "taken", outcome.Bug, []uint64{n.changed.seq(), s.seq()}, "transaction %s (%s of session %s) wrongly deleted the ephemeral node %s of session %s", s.zxid, s.name(), s.session, n.path, n.owner)
	}
}
