package linear

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Programs write down that an element was put (a Recipe, "put"), and taken (Acquire). Path is the queue, Value the
// element, which is put once, and Version its rank, when it is put.

// waiting is what a queue has. An element is known by its place among all, by rank.
type waiting struct {
	Elements set
	Looked   set // those that somebody has seen to be the first, if it takes them later
	Doubtful int // takes of which nobody knows what they have taken, if anything
}

// perRank is more than there are elements of one rank.
const perRank = 1 << 20

// element is one that was put, or taken.
type element struct {
	put   *history.Op
	takes []*history.Op
	place int64 // by rank
}

// contents is what was in one queue.
type contents struct {
	name     string
	elements []*element    // in the order in which they appear
	doubtful []*history.Op // takes of which nobody knows what they got
	empty    []*history.Op // somebody has found nothing
}

// contentsOf returns what was in each queue, in the order of first use.
func contentsOf(e *checkers.Evidence) (all []*contents) {
	type name struct {
		queue   string
		element int64
	}
	of, elements := map[string]*contents{}, map[name]*element{}
	for i := range e.Ops {
		op := &e.Ops[i]
		on := string(op.Path)
		put, empty := op.Kind == history.Recipe && op.Name == "put", op.Kind == history.Recipe && op.Name == "empty"
		if on == "" || !put && !empty && op.Kind != history.Acquire {
			continue
		}
		q := of[on]
		if q == nil {
			q = &contents{name: on}
			of[on], all = q, append(all, q)
		}
		switch {
		case empty && op.Status == history.OK:
			q.empty = append(q.empty, op)
		case op.Status == history.Fail || empty:
		case op.Kind == history.Acquire && op.Status != history.OK:
			q.doubtful = append(q.doubtful, op)
		default:
			at := name{on, op.Value}
			if elements[at] == nil {
				elements[at] = &element{}
				q.elements = append(q.elements, elements[at])
			}
			if put {
				elements[at].put = op
			} else {
				elements[at].takes = append(elements[at].takes, op)
			}
		}
	}
	for _, q := range all {
		q.rank()
	}
	return all
}

// rank gives each element its place.
func (q *contents) rank() {
	var ranks []int64
	for _, x := range q.elements {
		if x.put != nil {
			ranks = append(ranks, x.put.Version)
		}
	}
	slices.Sort(ranks)
	ranks = slices.Compact(ranks)
	for i, x := range q.elements {
		if x.put != nil {
			rank, _ := slices.BinarySearch(ranks, x.put.Version)
			x.place = int64(rank)*perRank + int64(i)
		} else {
			x.place = -1 - int64(i) // it is never there
		}
	}
}

// first reports whether nothing of smaller rank is there.
func (w waiting) first(place int64) bool {
	return w.Elements.has(place) && w.Elements.at(0)/perRank == place/perRank
}

// PriorityQueue judges queues that give what has the smallest rank.
func PriorityQueue() *Model { return ranked(false) }

// RelaxedPriorityQueue judges those in which who takes has looked some time before, and does not look again: what has come
// since is passed.
func RelaxedPriorityQueue() *Model { return ranked(true) }

func ranked(relaxed bool) *Model {
	rule := priorityRule
	if relaxed {
		rule = relaxedRule
	}
	return New(rule, func(e *checkers.Evidence) (all []*Object[waiting]) {
		for _, q := range contentsOf(e) {
			o := &Object[waiting]{Name: q.name}
			for _, x := range q.elements {
				o.Steps = append(o.Steps, x.steps(relaxed)...)
				if len(x.takes) == 0 && len(q.doubtful) > 0 {
					o.Steps = append(o.Steps, x.vanish())
				}
			}
			for _, op := range q.doubtful {
				o.Steps = append(o.Steps, asked(op, "take", func(w waiting) (waiting, bool) {
					return waiting{w.Elements, w.Looked, w.Doubtful + 1}, true
				}))
			}
			for _, op := range q.empty {
				o.Steps = append(o.Steps, asked(op, "empty", func(w waiting) (waiting, bool) { return w, w.Elements == "" }))
			}
			all = append(all, o)
		}
		return all
	})
}

func (x *element) steps(relaxed bool) (all []*Step[waiting]) {
	if x.put != nil {
		all = append(all, asked(x.put, "put", func(w waiting) (waiting, bool) {
			return waiting{w.Elements.with(x.place), w.Looked, w.Doubtful}, true
		}))
	}
	for _, op := range x.takes {
		if relaxed {
			look := asked(op, "look", func(w waiting) (waiting, bool) {
				return waiting{w.Elements, w.Looked.with(x.place), w.Doubtful}, w.first(x.place)
			})
			if x.put != nil {
				look.Call = min(x.put.Call, op.Call)
			}
			all = append(all, look)
		}
		all = append(all, asked(op, "take", func(w waiting) (waiting, bool) {
			next := waiting{w.Elements.without(x.place), w.Looked.without(x.place), w.Doubtful}
			return next, relaxed && w.Looked.has(x.place) && w.Elements.has(x.place) || !relaxed && w.first(x.place)
		}))
	}
	return all
}

// vanish is that one of the takes of unknown outcome has got an element.
func (x *element) vanish() *Step[waiting] {
	return &Step[waiting]{Does: "take", Op: x.put, Call: x.put.Call, Return: checkers.Endless, Maybe: true, Do: func(w waiting) (waiting, bool) {
		return waiting{w.Elements.without(x.place), w.Looked, w.Doubtful - 1}, w.Doubtful > 0 && w.first(x.place)
	}}
}
