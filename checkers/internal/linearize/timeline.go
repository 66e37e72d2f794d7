package linearize

import (
	"cmp"
	"slices"
	"sort"
)

// MaxOpen is how many operations with a known outcome may overlap.
const MaxOpen = 256

// slots is a set of open operations. Each has a slot from its call to its return.
type slots [MaxOpen / 64]uint64

func (s *slots) has(slot uint8) bool { return s[slot/64]&(1<<(slot%64)) != 0 }
func (s *slots) flip(slot uint8)     { s[slot/64] ^= 1 << (slot % 64) }

// class is a list of interchangeable indeterminate operations, in call order. A search spends them in that order.
type class struct {
	id      int32
	members []int32
}

// timeline indexes a history by position: position p is the instant just before the p-th return.
type timeline[S comparable] struct {
	ops     []Op[S]
	memory  memory[S]
	slot    []uint8    // by operation
	returns []int32    // by position: the operation that returns
	open    [][]int32  // by position: operations that are called and have not returned, the latest return first
	live    [][]*class // by position: classes with a member that is called and has not expired
}

func (t *timeline[S]) time(position int) uint64 { return t.ops[t.returns[position]].Return }

func (t *timeline[S]) returnsUntil(time uint64) int {
	return sort.Search(len(t.returns), func(p int) bool { return t.time(p) > time })
}

// newTimeline returns nil and an operation if that one finds no free slot.
func newTimeline[S comparable](ops []Op[S]) (*timeline[S], int) {
	t := &timeline[S]{ops: ops, slot: make([]uint8, len(ops))}
	var indeterminate []int32
	for i, op := range ops {
		switch {
		case op.Step == nil:
		case op.Return != 0:
			t.returns = append(t.returns, int32(i))
		case op.Effect != ReadOnly:
			indeterminate = append(indeterminate, int32(i))
		}
	}
	byCall := func(a, b int32) int { return cmp.Compare(ops[a].Call, ops[b].Call) }
	calls := slices.SortedStableFunc(slices.Values(t.returns), byCall)
	slices.SortFunc(t.returns, t.byReturn)
	slices.SortStableFunc(indeterminate, byCall)
	if crowded := t.indexOpen(calls); crowded >= 0 {
		return nil, crowded
	}
	t.indexLive(indeterminate)
	return t, -1
}

func (t *timeline[S]) byReturn(a, b int32) int {
	return cmp.Or(cmp.Compare(t.ops[a].Return, t.ops[b].Return), cmp.Compare(a, b))
}

func (t *timeline[S]) indexOpen(calls []int32) (crowded int) {
	var open []int32
	var taken slots
	t.open = make([][]int32, len(t.returns))
	for p, returning := range t.returns {
		for ; len(calls) > 0 && t.ops[calls[0]].Call <= t.time(p); calls = calls[1:] {
			op := calls[0]
			if len(open) == MaxOpen {
				return int(op)
			}
			for taken.has(t.slot[op]) {
				t.slot[op]++
			}
			taken.flip(t.slot[op])
			at, _ := slices.BinarySearchFunc(open, op, func(a, b int32) int { return t.byReturn(b, a) })
			open = slices.Insert(open, at, op)
		}
		t.open[p] = slices.Clone(open)
		open = open[:len(open)-1]
		taken.flip(t.slot[returning])
	}
	return -1
}

// indexLive shares one slice among positions until a class expires.
func (t *timeline[S]) indexLive(calls []int32) {
	var live []*class
	named := map[string]*class{}
	t.live = make([][]*class, len(t.returns))
	for p := range t.returns {
		for ; len(calls) > 0 && t.ops[calls[0]].Call <= t.time(p); calls = calls[1:] {
			name := t.ops[calls[0]].Class
			if name == "" || named[name] == nil {
				named[name] = &class{id: calls[0]}
				live = append(live, named[name])
			}
			named[name].members = append(named[name].members, calls[0])
		}
		expired := func(c *class) bool { return t.expired(c.id, p) }
		if slices.ContainsFunc(live, expired) {
			live = slices.DeleteFunc(slices.Clone(live), expired)
		}
		t.live[p] = live
	}
}

func (t *timeline[S]) expired(op int32, p int) bool {
	return t.ops[op].Expires != 0 && t.ops[op].Expires < t.time(p)
}
