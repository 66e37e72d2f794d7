package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// multi carries out a multi. Whether it was refused is known only if its client was told.
func (w *replay) multi(s *step) {
	w.Threat(multiDone, 1)
	if s.op == nil || !s.told {
		w.unclearMulti(s)
		return
	}
	parts, whole := s.op.Parts()
	if !whole {
		w.vagueMulti(s)
		return
	}
	for i := range parts {
		x := s.operation(&parts[i])
		switch n := w.at(x.path); x.verb {
		case create:
			w.create(x, n)
		case check:
			w.demand(x, n, x.needed())
		case set:
			w.set(x, n)
		case remove:
			w.remove(x, n)
		}
	}
}

// operation is one of a multi as a step of its own, with the same place in the order.
func (s *step) operation(p *history.Part) *step {
	op := *s.op
	op.Name, op.Path, op.Text, op.Code, op.Detail = p.Name, p.Path, p.Text, p.Code, &p.Detail
	if op.Version = int64(p.Stat.Version); p.Name == "delete" {
		op.Version = int64(p.Needs)
	}
	x := *s
	x.verb, x.path, x.op, x.part, x.code, x.named = verbOf(p.Name), p.Path, &op, true, p.Code, true
	return &x
}

// vagueMulti carries out a multi of which the evidence has only the names and paths.
func (w *replay) vagueMulti(s *step) {
	for _, p := range w.parts(s) {
		n := w.at(p.path)
		switch p.verb {
		case create:
			w.createSomewhere(s, p)
		case check:
			w.demand(s, n, present)
		case set:
			w.demand(s, n, present)
			w.rewrite(s, n, present)
			n.own = false
			w.note(s, n, wire.NodeDataChanged, false)
		case remove:
			w.remove(s, n)
		}
	}
}

// refusedMulti judges the operation for which a multi was refused, if none before it was about the same nodes.
// What a call says of its operations is the answer to its last try: an earlier one may have been refused for
// another reason, such as that the session had moved.
func (w *replay) refusedMulti(s *step) {
	for _, p := range w.parts(s) {
		n := w.at(p.path)
		n.torn, n.tears = s, p.verb
	}
	parts, _ := s.op.Parts()
	i := slices.IndexFunc(parts, func(p history.Part) bool { return p.Code != wire.OK })
	if i < 0 || !s.told || s.op.Kind != history.Call {
		return
	}
	if !slices.ContainsFunc(parts[:i], func(p history.Part) bool { return bearsOn(&p, &parts[i]) }) {
		w.refusedWrite(s.operation(&parts[i]))
	}
}

// bearsOn reports whether an operation of a multi may have changed what a later one finds.
func bearsOn(first, later *history.Part) bool {
	names := func(p *history.Part, path wire.Path) bool {
		return p.Path == path || p.Mode.Sequential() && mayBe(path, p.Path)
	}
	return first.Name != "check" && (names(first, later.Path) || names(later, first.Path) || names(first, later.Path.Parent()) || first.Path.Parent() == later.Path)
}

// unclearMulti forgets what is known of all nodes that a multi may have changed.
func (w *replay) unclearMulti(s *step) {
	all := w.parts(s)
	if len(all) == 0 {
		w.lose(s)
	}
	for _, p := range all {
		n := w.at(p.path)
		n.murky, n.parent.murky = true, true
		n.own, n.kin, n.parent.kin = false, false, false
		if p.verb == create {
			n.parent.births = append(n.parent.births, &doubt{part: p, does: making, by: s, times: 1})
		}
		if p.verb != check && (n.parent != n || p.verb == set) && p.numbered != yes {
			n.record(s, trace{kind: born, state: state{there: unclear}})
			n.was, n.changed = n.state, s
			w.become(n, unclear)
			n.counted, n.read, n.ephemeral, n.owner, n.maker = false, false, unclear, 0, nil
		}
		if p.verb == remove { // another may be in its place
			n.container, n.number = false, -1
		}
		if p.verb != check {
			w.note(s, n, events[p.verb], true)
		}
	}
}

// events are what a write tells of its node.
var events = map[verb]wire.EventType{create: wire.NodeCreated, set: wire.NodeDataChanged, remove: wire.NodeDeleted}
