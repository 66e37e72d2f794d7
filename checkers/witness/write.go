package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// write judges a write that succeeded by the tree before it, and carries it out.
func (w *replay) write(s *step) {
	switch s.verb {
	case create:
		if p := w.parts(s)[0]; s.named || p.numbered == no {
			w.create(s, w.at(s.path))
		} else {
			w.createSomewhere(s, p)
		}
	case removeIdle:
		w.Threat(removedByItself, 1)
		w.remove(s, w.at(s.path))
	case remove:
		w.remove(s, w.at(s.path))
	case set:
		w.set(s, w.at(s.path))
	case setACL:
		n := w.at(s.path)
		w.demand(s, n, s.stat())
		n.Aversion++
		w.judgeStat(s, n)
	case multi:
		w.multi(s)
	case endSession:
		w.takeOwned(s)
	}
	if s.txn != nil {
		w.compareEphemerals(s)
	}
}

// stat is what the answer says of a node that is there.
func (s *step) stat() sight {
	if !s.told {
		return present
	}
	return sight{there: yes, counted: true, version: int32(s.op.Version)}
}

// needed is what a write that names a version says of the node before it, whether or not it was refused.
func (s *step) needed() sight {
	version := int32(s.op.Version)
	if d := s.detail(); d != nil {
		version = d.Needs
	}
	return sight{there: yes, counted: version != -1, version: version}
}

// demand judges a node by what an answer says of it, and goes on with that.
func (w *replay) demand(s *step, n *node, x sight) {
	if !n.exempt && !n.shows(x) && !w.explained(s, n, x) {
		w.contradicted(s, n, x)
	}
	w.learn(n, x)
}

// changed makes a node what a write has made of it.
func (w *replay) changed(s *step, n *node, is state) {
	n.was, n.changed, n.told = n.state, s, s.zxid
	n.counted, n.read = false, false
	if w.learn(n, is); is.there == no {
		n.parent.emptied = s
	}
}

// changedUntold is changed, for a set whose answer has told nobody the version. Writes of unknown outcome may
// stand in front of it, so that the room for them still begins at the last answer that did.
func (w *replay) changedUntold(s *step, n *node, is state) {
	floating, told := n.floating+1, n.told
	w.changed(s, n, is)
	n.floating, n.told = floating, told
}

// next is a node behind one more change of its data, which nobody has told of.
func (w *replay) next(n *node) state {
	return state{there: yes, counted: n.counted && !(w.cfg.Aged && n.version == 0), version: n.version + 1}
}

func (w *replay) create(s *step, n *node) {
	w.judgePath(s)
	w.demand(s, n.parent, present)
	w.demand(s, n, absent)
	if n.parent.ephemeral == yes {
		w.Find(Ephemerals, "child", outcome.Bug, []uint64{n.parent.changed.seq(), s.seq()}, "%s, and its parent is ephemeral; it had to be refused (%s)", w.tell(s), wire.NoChildrenForEphemerals)
	}
	w.judgeNumber(s, n)
	is := sight{there: yes, counted: true}
	is.data, is.read = s.data()
	parent := n.parent.about
	w.changed(s, n, is)
	w.family(s, n.parent, parent, 1)
	w.begun(s, n)
	n.container = s.detail() != nil && s.detail().Mode == "container"
	n.ephemeral, n.owner = unclear, s.session
	if s.txn != nil {
		n.ephemeral = no // or compareEphemerals says otherwise
	}
	w.note(s, n, wire.NodeCreated, false)
}

// createSomewhere makes a node that may have got a number behind its name. Of an ephemeral one the
// servers tell which that is.
func (w *replay) createSomewhere(s *step, p part) {
	n := w.at(p.path)
	w.demand(s, n.parent, present)
	if s.txn != nil {
		if i := slices.IndexFunc(s.txn.made, (&doubt{path: p.path, numbered: p.numbered}).fits); i >= 0 {
			n = w.at(s.txn.made[i])
			w.changed(s, n, sight{there: yes, counted: true})
			w.note(s, n, wire.NodeCreated, false)
			return
		}
	}
	d := &doubt{does: making, by: s, times: 1, path: p.path, numbered: p.numbered, data: p.data, read: p.read}
	n.parent.births, n.parent.murky, n.parent.kin = append(n.parent.births, d), true, false
	if n.there == no && p.numbered != yes {
		w.changed(s, n, sight{there: yes})
		w.become(n, unclear)
		n.ephemeral, n.owner = unclear, s.session
	}
	w.note(s, n, wire.NodeCreated, true)
}

func (w *replay) set(s *step, n *node) {
	w.Threat(versionRaised, 1)
	before := s.stat()
	before.version--
	if d := s.detail(); d != nil && !s.told {
		before = s.needed()
	}
	if w.cfg.Aged && before.counted && before.version < 0 && !n.shows(before) && w.isNew(s, n) {
		before.version = 0
	}
	w.demand(s, n, before)
	w.judgeNeeded(s, before)
	is := w.next(n)
	if s.told {
		is = s.stat()
	}
	is.data, is.read = s.data()
	if s.told {
		w.changed(s, n, is)
	} else {
		w.changedUntold(s, n, is)
	}
	w.written(s, n)
	w.note(s, n, wire.NodeDataChanged, false)
}

// isNew reports whether a node may be one that nobody has changed yet, or is made so by writes of unknown outcome. Where nodes
// are old, the first change leads from version 0 to one below zero, and its answer does not say from where.
func (w *replay) isNew(s *step, n *node) bool {
	zero := sight{there: yes, counted: true}
	return n.shows(zero) || w.explained(s, n, zero)
}

// judgeNeeded compares the version that a set asked for with the one that its answer says it has found.
func (w *replay) judgeNeeded(s *step, found sight) {
	if s.detail() == nil || !s.told {
		return
	}
	if x := s.needed(); !x.shows(found) && !(w.cfg.Aged && x.version == 0) {
		w.Find(LegalAnswer, "another version", outcome.Bug, []uint64{s.seq()}, "%s, with zxid %s: it was for %s, and has found %s; it had to be refused (%s)", w.tell(s), s.zxid, x, found, wire.BadVersion)
	}
}

// age forgets the version of a node that an answer shows near the end of its count, if its first change may
// have led there.
func (w *replay) age(n *node, x sight) {
	if w.cfg.Aged && n.version == 0 && x.counted && x.version < 0 {
		n.counted = false
	}
}

func (w *replay) remove(s *step, n *node) {
	x := present
	if s.verb == remove && s.op != nil && s.op.Kind == history.Call {
		x = s.needed()
	}
	w.demand(s, n, x)
	for _, child := range slices.Clone(n.children) {
		if !child.shows(absent) && !w.explained(s, child, absent) {
			w.leftBehind(s, child)
		}
		w.vanish(child)
	}
	parent := n.parent.about
	w.changed(s, n, absent)
	w.family(s, n.parent, parent, -1)
	w.note(s, n, wire.NodeDeleted, false)
}

// leftBehind is a node that was deleted while it had a child.
func (w *replay) leftBehind(s *step, child *node) {
	id := LegalAnswer
	if s.verb == removeIdle {
		id = ContainerIdle
	}
	w.Find(id, "with children", outcome.Bug, []uint64{child.changed.seq(), s.seq()}, "%s, with zxid %s, and there was a node %s; it had to be refused (%s)", w.tell(s), s.zxid, child.path, wire.NotEmpty)
}
