package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// contradicted is a finding: an answer says something of a node that is not so. Which guarantee is
// broken depends on who had made the node what it is.
func (w *replay) contradicted(s *step, n *node, x sight) {
	id, shape := w.broken(s, n, x)
	by := "no write had changed it"
	if n.changed != nil {
		by = w.tell(n.changed) + " with zxid " + n.changed.zxid.String() + " and produced that state"
	}
	says := "found"
	if s.verb.writes() {
		says = "implied"
	}
	w.Find(id, shape, outcome.Bug, []uint64{n.changed.seq(), s.seq()}, "%s with zxid %s and %s %s at %s; expected %s: %s", w.tell(s), s.zxid, says, x, n.path, n.state, by)
}

// broken names the rule that an answer breaks, and how.
func (w *replay) broken(s *step, n *node, x sight) (id, shape string) {
	before := n.was.shows(x)
	c := n.changed
	switch {
	case c != nil && (c.verb == multi || c.part) && before:
		return AllOrNothing, "a part is missing"
	case n.torn != nil && (c == nil || c.zxid < n.torn.zxid) && n.leaves(x):
		return AllOrNothing, "a part is left"
	case c != nil && c.verb == endSession && x.there == yes:
		return Ephemerals, "outlived its session"
	case s.verb.writes():
		return w.brokenByWrite(s, n, x)
	case before:
		return StateOfZxid, "older than its zxid"
	case w.repeats(s, n, x):
		return AtMostOnce, "shown twice"
	case x.there == no && n.ephemeral == yes:
		return Ephemerals, "gone before its session"
	case x.there == no:
		return Persists, "gone"
	}
	return StateOfZxid, "never so"
}

// brokenByWrite is broken for the answer to a write.
func (w *replay) brokenByWrite(s *step, n *node, x sight) (id, shape string) {
	switch counts := s.verb == set && s.code == wire.OK && x.counted && n.counted && n.there == yes; {
	case counts && x.version < n.version:
		return Persists, "a change is not counted"
	case w.repeats(s, n, x):
		return AtMostOnce, "shown twice"
	case counts:
		return VersionsCount, "a change too many"
	}
	return LegalAnswer, s.name() + " " + s.code.String()
}

// leaves reports whether an answer shows what the part of a refused multi would have done.
func (n *node) leaves(x sight) bool {
	switch n.tears {
	case create:
		return n.there == no && x.there == yes
	case remove:
		return n.there == yes && x.there == no
	case set:
		return n.there == yes && x.there == yes && x.counted && n.counted && x.version == n.version+1
	}
	return false
}

// repeats reports whether writes of unknown outcome would explain an answer, had they taken effect
// more than once.
func (w *replay) repeats(s *step, n *node, x sight) bool {
	return slices.ContainsFunc(n.ways(x), func(way need) bool {
		if way.sum() > n.room(s) {
			return false
		}
		for does, times := range way {
			if times > 0 && !w.mayHave(effect(does), n, s) {
				return false
			}
		}
		return true
	})
}
