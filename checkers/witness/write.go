package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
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
func (w *replay) demand(s *step, n *node, x sight) { w.demandAs(seen, s, n, x) }

func (w *replay) demandAs(kind traceKind, s *step, n *node, x sight) {
	if !n.exempt && !w.fits(s, n, kind, x) {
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

// replace is changed, for a write that makes a node or takes it away.
func (w *replay) replace(s *step, n *node, is state) {
	t := trace{kind: born, state: is}
	if s.verb == create {
		t.life = w.lifetimeOf(s, s.detail())
	}
	n.record(s, t)
	w.changed(s, n, is)
}

// rewrite is changed, for a set. Its answer may have told nobody the version.
func (w *replay) rewrite(s *step, n *node, is state) {
	n.record(s, trace{kind: written, state: is})
	if !is.counted {
		is = w.rewritten(n.state, is.data, is.read)
	}
	w.changed(s, n, is)
}

// rewritten is a state behind one more change of its data.
func (w *replay) rewritten(was state, data string, read bool) state {
	is := state{there: yes, data: data, read: read}
	if was.counted && !(w.cfg.Aged && was.version == 0) {
		is.counted, is.version = true, was.version+1
	}
	return is
}

func (w *replay) create(s *step, n *node) {
	w.judgePath(s)
	w.demand(s, n.parent, present)
	w.demand(s, n, absent)
	if n.parent.ephemeral == yes && !w.mayHave(making, n.parent, s) {
		w.Find(Ephemerals, "child", outcome.Bug, []uint64{n.parent.changed.seq(), s.seq()}, "%s, but its parent is ephemeral; expected an error (%s)", w.tell(s), wire.NoChildrenForEphemerals)
	}
	w.judgeNumber(s, n)
	is := fresh
	is.data, is.read = s.data()
	parent := n.parent.about
	w.replace(s, n, is)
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
		if i := slices.IndexFunc(s.txn.made, p.fits); i >= 0 {
			n = w.at(s.txn.made[i])
			w.replace(s, n, fresh)
			w.note(s, n, wire.NodeCreated, false)
			return
		}
	}
	d := &doubt{part: p, does: making, by: s, times: 1}
	n.parent.births, n.parent.murky, n.parent.kin = append(n.parent.births, d), true, false
	if p.numbered != yes {
		n.record(s, trace{kind: born, state: state{there: unclear}})
	}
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
	w.demandAs(pick(w.cfg.Aged && s.told && before.version < 0, seenOrNew, seen), s, n, before)
	w.judgeNeeded(s, before)
	is := s.stat()
	is.data, is.read = s.data()
	w.rewrite(s, n, is)
	w.written(s, n)
	w.note(s, n, wire.NodeDataChanged, false)
}

// judgeNeeded compares the version that a set asked for with the one that its answer says it has found.
func (w *replay) judgeNeeded(s *step, found sight) {
	if s.detail() == nil || !s.told {
		return
	}
	if x := s.needed(); !x.shows(found) && !(w.cfg.Aged && x.version == 0) {
		w.Find(LegalAnswer, "another version", outcome.Bug, []uint64{s.seq()}, "%s with zxid %s: it required %s but found %s; expected an error (%s)", w.tell(s), s.zxid, x, found, wire.BadVersion)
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
		if !w.fits(s, child, seen, absent) {
			w.leftBehind(s, child)
		}
		w.vanish(child)
	}
	parent := n.parent.about
	w.replace(s, n, absent)
	w.family(s, n.parent, parent, -1)
	w.note(s, n, wire.NodeDeleted, false)
}

// leftBehind is a node that was deleted while it had a child.
func (w *replay) leftBehind(s *step, child *node) {
	id := LegalAnswer
	if s.verb == removeIdle {
		id = ContainerIdle
	}
	w.Find(id, "with children", outcome.Bug, []uint64{child.changed.seq(), s.seq()}, "%s with zxid %s, but the child %s existed; expected an error (%s)", w.tell(s), s.zxid, child.path, wire.NotEmpty)
}
