package isolation

import "slices"

// findCycles searches once for each kind of cycle, and if there is none, once more with the edges of real time.
//
// The components alone decide whether a level's cycles exist, in linear time: a search follows only edges within one. So a
// history that keeps a level costs its searches nothing, and a budget can run out only while a violation is being named.
func (c *checker) findCycles(g *graph, keys []key, budget int) {
	if !g.components(view{upTo: RW, realTime: true}).cyclic {
		return
	}
	w := &walker{graph: g, marks: make([]mark, states*g.nodes())}
	for _, realTime := range []bool{false, true} {
		for _, s := range searches(g, realTime) {
			if !c.first(s.kind) || !s.within.cyclic {
				continue
			}
			if cycle, finished := w.shortest(s, budget); cycle != nil {
				c.add(c.explain(s.kind, cycle, keys))
			} else if !finished {
				open := Type{Kind: s.kind, RealTime: realTime && c.sessions == nil, Session: realTime && c.sessions != nil}
				c.report.Unfinished = append(c.report.Unfinished, open)
			}
		}
	}
}

// search describes the cycles of one kind, as walks that leave a transaction by a given dependency and return to it.
type search struct {
	kind   Kind
	begin  Dependency
	within *components
	// flow, for G-single, is the components without rw edges. The rest of its walk descends them, so it stays at or above its start.
	flow *components
}

func searches(g *graph, realTime bool) []search {
	all := g.components(view{upTo: RW, realTime: realTime})
	if !all.cyclic {
		return nil
	}
	spaced := g.components(view{upTo: RW, realTime: realTime, spaced: true})
	list := []search{{kind: G2Item, begin: RW, within: all}}
	if !spaced.cyclic {
		return list
	}
	flow := g.components(view{upTo: WR, realTime: realTime})
	list = append(list, search{kind: GNonadjacent, begin: RW, within: spaced}, search{kind: GSingle, begin: RW, within: spaced, flow: flow})
	if !flow.cyclic {
		return list
	}
	return append(list, search{kind: G1c, begin: WR, within: flow}, search{kind: G0, begin: WW, within: g.components(view{upTo: WW, realTime: realTime})})
}

// state is what a search remembers of a walk.
type state int32

const (
	afterRW  state = 1 << iota // its last dependency is rw
	secondRW                   // it has another rw edge than its first; kept only for G-nonadjacent
	initial                    // it has no edge yet

	states = int32(initial) // how many a walk with an edge can have
)

// advance returns the state of a walk from start after one more edge, and whether it can still become a cycle of the kind.
func (s *search) advance(start int32, st state, e *edge) (next state, ok bool) {
	isAfterRW, ok := s.within.follow(st&afterRW != 0, e.dependency)
	again := e.dependency == RW && st != initial
	switch {
	case !ok, st == initial && e.dependency != s.begin, s.within.of(e.to.txn, isAfterRW) != s.within.of(start, false):
		return 0, false
	case s.kind == GSingle && (again || s.below(e.to.txn, start)):
		return 0, false
	}
	if next = st & secondRW; isAfterRW {
		next |= afterRW
	}
	if again && s.kind == GNonadjacent {
		next |= secondRW
	}
	return next, true
}

// below reports whether a node cannot reach start without an rw edge. A junction that only rw edges lead to has no number.
func (s *search) below(node, start int32) bool {
	n := s.flow.number[node]
	return n != 0 && n < s.flow.number[start]
}

// closes reports whether a walk that has returned to its start is of the kind.
func (s *search) closes(st state) bool {
	switch s.kind {
	case GNonadjacent:
		return st == secondRW
	case G2Item:
		return st == afterRW
	}
	return true
}

// walker makes breadth-first searches. A position is a node and a state.
type walker struct {
	*graph
	marks       []mark // by position
	round       int32
	level, next []int32 // the positions at this distance in transactions, and at the next
	left        int     // of the budget
}

// mark says how a position was first reached.
type mark struct{ round, from, edge int32 }

// polishShare is the part of the budget that is spent on a shorter cycle when one has been found.
const polishShare = 8

// shortest returns the shortest cycle that it finds, and whether the budget sufficed for all starts.
func (w *walker) shortest(s search, budget int) (best []edge, finished bool) {
	w.left = budget
	limit := int(w.txns)
	for start := int32(0); start < w.txns && limit >= 2; start++ {
		cycle := w.cycleFrom(&s, start, limit)
		if cycle != nil && isSimple(cycle) {
			best, limit, w.left = cycle, len(cycle)-1, min(w.left, budget/polishShare)
		}
		if w.left < 0 {
			return best, false
		}
	}
	return best, true
}

// isSimple reports whether a walk visits no transaction twice. Only one for G-nonadjacent can, and it then contains a shorter
// cycle that snapshot isolation forbids too, which another start or another search finds.
func isSimple(cycle []edge) bool {
	nodes := make([]int32, len(cycle))
	for i, e := range cycle {
		nodes[i] = e.from.txn
	}
	slices.Sort(nodes)
	return len(slices.Compact(nodes)) == len(cycle)
}

// origin is the position of a walk that has no edge yet.
const origin = -1

// cycleFrom returns a shortest walk of the kind from start to itself that has at most limit transactions, or nil.
func (w *walker) cycleFrom(s *search, start int32, limit int) []edge {
	w.round++
	w.level, w.next = append(w.level[:0], origin), w.next[:0]
	for length := 1; length <= limit && len(w.level) > 0; length++ {
		for i := 0; i < len(w.level) && w.left >= 0; i++ { // junctions are added to the level while it is read
			if last, closed := w.expand(s, start, w.level[i]); closed {
				return w.trace(w.level[i], last)
			}
		}
		w.level, w.next = w.next, w.level[:0]
	}
	return nil
}

// expand follows the edges of a position. If one of them closes the cycle, it returns that.
func (w *walker) expand(s *search, start, position int32) (last int32, closed bool) {
	node, st := start, initial
	if position != origin {
		node, st = position/states, state(position%states)
		w.left -= int(w.first[node+1] - w.first[node])
	}
	for i := w.first[node]; i < w.first[node+1]; i++ {
		e := &w.edges[i]
		next, ok := s.advance(start, st, e)
		switch to := e.to.txn*states + int32(next); {
		case !ok:
		case e.to.txn == start:
			if s.closes(next) {
				return i, true
			}
		case w.marks[to].round == w.round:
		case e.to.txn >= w.txns:
			w.marks[to], w.level = mark{w.round, position, i}, append(w.level, to)
		default:
			w.marks[to], w.next = mark{w.round, position, i}, append(w.next, to)
		}
	}
	return 0, false
}

// trace returns the walk that ends with an edge from a position, without its junctions.
func (w *walker) trace(position, last int32) (cycle []edge) {
	cycle = []edge{w.edges[last]}
	for ; position != origin; position = w.marks[position].from {
		e := w.edges[w.marks[position].edge]
		if later := &cycle[len(cycle)-1]; later.dependency == onward {
			later.from, later.dependency = e.from, e.dependency
		} else {
			cycle = append(cycle, e)
		}
	}
	slices.Reverse(cycle)
	return cycle
}
