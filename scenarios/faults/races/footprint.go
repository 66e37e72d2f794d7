package races

import (
	"slices"

	"github.com/zoobreak/zoobreak/wire"
)

// footprint is the state on which a request depends, and that it changes. Requests whose footprints do not conflict commute.
type footprint []access

type access struct {
	state
	mode mode
	op   wire.OpCode // the operation that makes the access, which may be a part of a multi
	node wire.Path   // its path
}

// state is one aspect of a node.
type state struct {
	path   wire.Path
	aspect aspect
}

type aspect uint8

const (
	content  aspect = iota // its existence, data and ACL
	children               // their names
	counter                // the number of its next sequential child
)

type mode uint8

const (
	reads mode = iota
	edits      // adds or removes one child: that commutes with other edits
	writes
)

func footprintOf(op wire.OpCode, path wire.Path, flags int32) (f footprint) {
	add := func(p wire.Path, a aspect, m mode) { f = append(f, access{state{p, a}, m, op, path}) }
	switch op {
	case wire.OpCreate, wire.OpCreate2, wire.OpCreateContainer, wire.OpCreateTTL, wire.OpDelete:
		add(path, content, writes)
		add(path, children, writes)
		add(path.Parent(), children, edits)
		if flags&wire.FlagSequential != 0 {
			add(path.Parent(), counter, writes)
		}
	case wire.OpSetData, wire.OpSetACL:
		add(path, content, writes)
	case wire.OpExists, wire.OpGetData, wire.OpGetACL, wire.OpCheck:
		add(path, content, reads)
	case wire.OpGetChildren, wire.OpGetChildren2, wire.OpGetAllChildrenNumber:
		add(path, children, reads)
	case wire.OpAddWatch:
		add(path, content, reads)
		add(path, children, reads)
	}
	return f
}

// conflict returns the first access of f that conflicts with one of g.
func (f footprint) conflict(g footprint) (_ access, found bool) {
	for _, a := range f {
		for _, b := range g {
			if a.state == b.state && (a.mode != b.mode || a.mode == writes) {
				return a, true
			}
		}
	}
	return access{}, false
}

func (f footprint) conflicts(g footprint) bool {
	_, found := f.conflict(g)
	return found
}

func (f footprint) overlaps(g footprint) bool {
	return slices.ContainsFunc(f, func(a access) bool {
		return slices.ContainsFunc(g, func(b access) bool { return a.state == b.state })
	})
}

func (f footprint) changes() bool {
	return slices.ContainsFunc(f, func(a access) bool { return a.mode != reads })
}

// refused returns the footprint of a write that has failed: its client has only learned something about the nodes.
func (f footprint) refused() (g footprint) {
	for _, a := range f {
		if a.aspect == content {
			g = append(g, access{a.state, reads, wire.OpCheck, a.node})
		}
	}
	return g
}
