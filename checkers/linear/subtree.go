package linear

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Subtree judges what Node does, and takes all nodes below one child of the root together: a node is made below one that is
// there and is not ephemeral, and goes only without children; a multi changes its nodes at one moment; and lists of
// children are answers, too. There is more to search then, so that Node comes to an end where this may not.
func Subtree() *Model { return OldSubtree(0) }

// OldSubtree is to Subtree what OldNode is to Node.
func OldSubtree(first int32) *Model {
	return New(nodeRule, func(e *checkers.Evidence) (all []*Object[past[subtree]]) {
		n := newNodes(e, first)
		for i := range e.Ops {
			for _, child := range listed(&e.Ops[i]) {
				n.touch(child)
			}
		}
		for _, z := range e.InitialZnodes() { // a node that no call names still keeps its parent from being deleted
			n.touch(z.Path)
		}
		n.read()
		for _, p := range plants(n) {
			p.grow(n)
			for i := range e.Ops {
				p.look(&e.Ops[i])
			}
			all = append(all, ofThePast(string(p.top), p.atFirst(n), p.steps))
		}
		return all
	})
}

// InSubtree reports whether an operation is one that Subtree gives a place in an order, with all that was told of it. Of a
// multi it does not look at every answer.
func InSubtree(op *history.Op) bool { return OnNode(op) || isList(op) }

func isList(op *history.Op) bool {
	return op.Kind == history.Call && strings.TrimSuffix(op.Name, "w") == "children"
}

// listed returns the nodes that a list of children names.
func listed(op *history.Op) (all []wire.Path) {
	if !isList(op) || op.Status != history.OK {
		return nil
	}
	for _, name := range op.Names() {
		all = append(all, join(op.Path, name))
	}
	return all
}

func join(path wire.Path, name string) wire.Path {
	return wire.Path(strings.TrimSuffix(string(path), "/") + "/" + name)
}

// plant is a child of the root, and everything below it that clients have named.
type plant struct {
	top    wire.Path
	paths  []wire.Path
	place  map[wire.Path]int // of each in paths
	under  [][]int           // the places of the children of each
	parent []int             // -1: nobody has named it
	steps  []told[subtree]
	forms  []node // what a node there may be, by number; 0 is that it is not there
	number map[node]int64
}

// system is the subtree that is there from the beginning.
const system wire.Path = "/zookeeper"

// plants divides the nodes among the children of the root.
func plants(n *nodes) (all []*plant) {
	of := map[wire.Path]*plant{}
	for _, path := range slices.Sorted(slices.Values(n.paths)) { // each behind its parent
		name, _, _ := strings.Cut(strings.TrimPrefix(string(path), "/"), "/")
		top := join("/", name)
		if name == "" || top == system {
			continue
		}
		p := of[top]
		if p == nil {
			p = &plant{top: top, place: map[wire.Path]int{}, forms: []node{{}}, number: map[node]int64{{}: 0}}
			of[top], all = p, append(all, p)
		}
		p.add(path)
	}
	return all
}

func (p *plant) add(path wire.Path) {
	at := len(p.paths)
	parent, named := p.place[path.Parent()]
	if named {
		p.under[parent] = append(p.under[parent], at)
	} else {
		parent = -1
	}
	p.place[path], p.paths, p.parent, p.under = at, append(p.paths, path), append(p.parent, parent), append(p.under, nil)
}

// deed is what a step does to one node, or a multi to several.
type deed struct {
	told[node]
	parts []deedPart
}

type deedPart struct {
	place int
	do    func(node) (node, bool)
}

// grow adds what was done to single nodes.
func (p *plant) grow(n *nodes) {
	var deeds []*deed
	together := map[joint]*deed{}
	for _, path := range n.paths {
		at, here := p.place[path]
		if !here {
			continue
		}
		for _, s := range n.steps[path] {
			all, several := n.joint[s.Step]
			d := together[all]
			if !several || d == nil {
				d = &deed{told: s}
				deeds = append(deeds, d)
			}
			if several {
				together[all] = d
			}
			d.parts = append(d.parts, deedPart{at, s.Do})
		}
	}
	for _, d := range deeds {
		p.steps = append(p.steps, told[subtree]{&Step[subtree]{Does: d.Does, Op: d.Op, Call: d.Call, Return: d.Return, Maybe: d.Maybe, Do: d.do}, d.line, d.place, d.reads})
	}
}

// do carries out all parts, or none.
func (d *deed) do(t subtree) (subtree, bool) {
	next := t
	for _, part := range d.parts {
		is, possible := part.do(t.at(part.place))
		if !possible {
			return t, false
		}
		next = next.with(part.place, is)
	}
	for _, part := range d.parts {
		if !next.rooted(part.place) {
			return t, false
		}
	}
	return next, true
}

// look adds what a call says of more than its own node: who is below it, or why it was refused.
func (p *plant) look(op *history.Op) {
	if op.Kind != history.Call {
		return
	}
	sees, reads := p.seen(op)
	if sees == nil {
		return
	}
	s := asked(op, op.Name, func(t subtree) (subtree, bool) { return t, sees(t) })
	s.Return, s.Maybe = op.Return, false
	p.steps = append(p.steps, told[subtree]{s, line{session: op.Session}, int64(op.Xid), reads})
}

func (p *plant) seen(op *history.Op) (sees func(t subtree) bool, reads bool) {
	at, named := p.place[op.Path]
	parent, inside := p.place[op.Path.Parent()]
	switch failed := op.Status == history.Fail; {
	case isList(op) && op.Status == history.OK && op.Path == "/":
		if at, named = p.place[p.top]; !named {
			return nil, true
		}
		there := slices.Contains(listed(op), p.top)
		return func(t subtree) bool { return t.at(at).There == there }, true
	case isList(op) && op.Status == history.OK && named:
		var there []int
		for _, child := range listed(op) {
			there = append(there, p.place[child])
		}
		slices.Sort(there)
		return func(t subtree) bool {
			return t.at(at).There && t.at(at).Version == int32(op.Version) && slices.Equal(t.children(at), there)
		}, true
	case isList(op) && failed && op.Code == wire.NoNode && named:
		return func(t subtree) bool { return !t.at(at).There }, true
	case op.Name == "delete" && failed && op.Code == wire.NotEmpty && named:
		return func(t subtree) bool { return t.at(at).There && len(t.children(at)) > 0 }, false
	case op.Name == "create" && failed && op.Code == wire.NoNode && inside:
		return func(t subtree) bool { return !t.at(parent).There }, false
	}
	return nil, false
}
