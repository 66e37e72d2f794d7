package linear

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/grants"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Group judges who is said to be in a group: who joins it acquires it, and who leaves releases it. Operations "see" are
// views, whose text is the names of the members, which are those of the clients.
func Group() *Model {
	return New(groupRule, func(e *checkers.Evidence) (all []*Object[past[set]]) {
		closing, closed := grants.SessionEnds(e.Log)
		names, about := subjects(e)
		for _, name := range names {
			g := &group{Evidence: e, sessions: callsOf(e), closing: closing, closed: closed, joined: map[int]*history.Op{}}
			for i := range e.Ops {
				if op := &e.Ops[i]; op.Name == name {
					g.see(op)
				}
			}
			for _, op := range about[name] {
				if op.Name == "see" && op.Status == history.OK {
					g.add(asked(op, "see", sees(op)), true)
				}
			}
			if len(g.steps) > 0 {
				all = append(all, ofThePast(name, set(""), g.steps))
			}
		}
		return all
	})
}

// group is what happened to one.
type group struct {
	*checkers.Evidence
	sessions        sessions
	closing, closed map[wire.SessionID]uint64
	joined          map[int]*history.Op // the last join of each client
	steps           []told[set]
}

func (g *group) add(s *Step[set], reads bool) {
	g.steps = append(g.steps, told[set]{s, g.sessions.line(s.Op), int64(s.Call), reads})
}

func (g *group) see(op *history.Op) {
	switch join := g.joined[op.Client]; {
	case op.Kind == history.Acquire:
		g.joined[op.Client] = op
		g.add(asked(op, "join", func(s set) (set, bool) { return s.with(id(op)), true }), false)
		g.ends(op)
	case op.Kind == history.Release && join != nil && !g.Died.Between(op.Client, join.Call, op.Call):
		g.add(asked(op, "leave", leaves(join)), false)
	}
}

// ends adds how a membership may end without its owner's asking: with its session; or at any time, if nobody knows what
// became of the join.
func (g *group) ends(join *history.Op) {
	s := asked(join, "lose a membership", leaves(join))
	s.Maybe, s.Return = true, checkers.Endless
	if join.Status == history.OK && join.Session != 0 {
		if g.closing[join.Session] == 0 {
			return
		}
		s.Call = g.closing[join.Session]
		if closed := g.closed[join.Session]; closed != 0 {
			s.Return = closed
		}
	}
	g.add(s, false)
}

// id is a membership, which has the client in it.
func id(join *history.Op) int64 { return int64(join.Call)<<8 | int64(join.Client) }

func leaves(join *history.Op) func(set) (set, bool) {
	return func(s set) (set, bool) { return s.without(id(join)), true }
}

// sees is whether the members are those that an operation was shown.
func sees(op *history.Op) func(set) (set, bool) {
	names := op.Names()
	return func(s set) (set, bool) {
		var there []string
		for _, m := range s.values() {
			there = append(there, string(rune('A'+m&0xff-1)))
		}
		slices.Sort(there)
		return s, slices.Equal(slices.Compact(there), names)
	}
}
