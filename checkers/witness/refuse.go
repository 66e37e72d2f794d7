package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// refused judges a write that was refused: the tree must have the reason.
func (w *replay) refused(s *step) {
	w.Threat(refusal, 1)
	switch {
	case s.op == nil:
	case s.verb == multi:
		w.refusedMulti(s)
	case s.op.Kind == history.Call && s.path != "":
		w.refusedWrite(s)
	}
}

func (w *replay) refusedWrite(s *step) {
	if s.code == wire.BadArguments && s.verb == create && !s.path.Valid() {
		w.Threat(noPath, 1)
		return
	}
	n := w.at(s.path)
	switch s.code {
	case wire.NodeExists:
		if d := s.detail(); d == nil || !d.Mode.Sequential() || !n.numberMayBeTaken() {
			w.demand(s, n, present)
		}
	case wire.NoNode:
		if s.verb == create {
			n = n.parent
		}
		w.demand(s, n, absent)
	case wire.BadVersion:
		w.judgeVersion(s, n)
	case wire.NotEmpty:
		if len(n.children) == 0 && len(n.births) == 0 {
			w.Find(LegalAnswer, "not empty", outcome.Bug, []uint64{s.seq(), n.changed.seq()}, "%s with zxid %s, but the node had no children then; expected success", w.tell(s), s.zxid)
		}
	case wire.NoChildrenForEphemerals:
		w.demand(s, n.parent, present)
		if n.parent.ephemeral == no && !w.mayHave(making, n.parent, s) {
			w.Find(LegalAnswer, "no ephemeral", outcome.Bug, []uint64{s.seq(), n.parent.changed.seq()}, "%s with zxid %s, but its parent is not ephemeral; expected success", w.tell(s), s.zxid)
		}
	}
}

// numberMayBeTaken reports whether there may be a node with this path and a number. A sequential create
// that is refused for it is not told which.
func (n *node) numberMayBeTaken() bool {
	return len(n.parent.births) > 0 || slices.ContainsFunc(n.parent.children, func(c *node) bool { return mayBe(c.path, n.path) })
}

// judgeVersion judges that a write was refused for its version.
func (w *replay) judgeVersion(s *step, n *node) {
	w.demand(s, n, present)
	asked := s.needed().version
	if s.verb == setACL || asked != -1 && w.fits(s, n, otherVersion, s.needed()) {
		return
	}
	w.Find(LegalAnswer, "version", outcome.Bug, []uint64{s.seq(), n.changed.seq()}, "%s with zxid %s for version %d, but that was the node's version then; expected success", w.tell(s), s.zxid, asked)
}

// judgePath judges that a node which is made has a name that a node may have.
func (w *replay) judgePath(s *step) {
	if err := s.path.Validate(); err != nil {
		w.Threat(noPath, 1)
		w.Find(PathRefused, "accepted", outcome.Bug, []uint64{s.seq()}, "%s with zxid %s, but the path is invalid: %v; expected an error (%s)", w.tell(s), s.zxid, err, wire.BadArguments)
	}
}
