package linearize

import (
	"container/heap"
	"slices"
)

// place is the part of a configuration that must be equal for one configuration to replace another.
type place[S comparable] struct {
	done     slots // the open operations that took effect
	state    S
	position int32
}

// config is a valid order of a prefix of the history, reduced to what matters for the rest.
type config[S comparable] struct {
	place[S]
	// An open overwrite that was called by the time hidden need not take effect any more: it may have done so just
	// before another overwrite.
	hidden uint64
	used   []int32 // sorted: the class of each indeterminate operation that took effect, unless it has expired
	spent  int32   // how many did, expired or not
	last   int32   // the operation that last changed the state, or -1
	// from is the previous configuration if the last move was an overwrite or indeterminate and nothing has depended
	// on it yet. Moves that make it pointless are left to from.
	from  *config[S]
	rival *config[S] // the next one at the same place
}

// covers reports whether every continuation of other, at the same place, is possible from c.
func (c *config[S]) covers(other *config[S]) bool {
	if c.hidden < other.hidden {
		return false
	}
	rest := other.used
	for _, class := range c.used {
		at, found := slices.BinarySearch(rest, class)
		if !found {
			return false
		}
		rest = rest[at+1:]
	}
	return true
}

// search explores configurations, the furthest first. It can be resumed.
type search[S comparable] struct {
	*timeline[S]
	goal    int32
	penalty int32 // positions that one indeterminate operation costs in priority
	reuse   bool  // indeterminate operations may take effect repeatedly

	seen    map[place[S]]*config[S]
	queue   tasks[S]
	best    *config[S]
	visited int
}

func newSearch[S comparable](t *timeline[S], initial S, goal int) *search[S] {
	s := &search[S]{timeline: t, goal: int32(goal), seen: map[place[S]]*config[S]{}}
	s.visit(config[S]{place: place[S]{state: initial}, last: -1})
	return s
}

// run pauses with Undecided after stall configurations without progress, or when total have been visited.
func (s *search[S]) run(stall, total int) Verdict {
	for best, since := s.best, s.visited; s.best.position < s.goal; {
		if best != s.best {
			best, since = s.best, s.visited
		}
		if len(s.queue) == 0 {
			return Violated
		}
		if s.visited-since > stall || s.visited > total || s.memory.full() {
			return Undecided
		}
		if next := heap.Pop(&s.queue).(task[S]); next.indeterminate {
			s.tryIndeterminate(next.config)
		} else {
			s.tryOpen(next.config)
		}
	}
	return Linearizable
}

func (s *search[S]) result(v Verdict) Result {
	if v == Linearizable {
		return Result{Verdict: v, Stuck: -1, Last: -1}
	}
	return Result{v, int(s.returns[s.best.position]), int(s.best.last), v == Undecided && s.memory.full()}
}

// tryOpen queues the most promising move last: that of the operation that is about to return.
func (s *search[S]) tryOpen(c *config[S]) {
	if len(s.live[c.position]) > 0 {
		s.push(c, true)
	}
	for _, i := range s.open[c.position] {
		if c.done.has(s.slot[i]) {
			continue
		}
		if next, ok := s.move(c, i); ok {
			next.done.flip(s.slot[i])
			s.visit(next)
		}
	}
	if i := s.returns[c.position]; s.ops[i].optional || s.ops[i].Effect == Overwrite && s.ops[i].Call <= c.hidden {
		next := *c
		next.done.flip(s.slot[i])
		s.visit(next)
	}
}

func (s *search[S]) tryIndeterminate(c *config[S]) {
	for _, class := range s.live[c.position] {
		first, _ := slices.BinarySearch(c.used, class.id)
		end, _ := slices.BinarySearch(c.used, class.id+1)
		n := end - first
		if n == len(class.members) || s.ops[class.members[n]].Call > s.time(int(c.position)) {
			continue
		}
		next, ok := s.move(c, class.members[n])
		if !ok {
			continue
		}
		if !s.reuse {
			next.used = slices.Concat(c.used[:end], []int32{class.id}, c.used[end:])
			next.spent++
		}
		s.visit(next)
	}
}

// move applies an operation, unless it is impossible or makes the previous move pointless.
func (s *search[S]) move(c *config[S], i int32) (config[S], bool) {
	op, next := &s.ops[i], *c
	state, ok := op.Step(c.state)
	if !ok || c.from != nil && s.pointless(c, op, state) {
		return next, false
	}
	next.state, next.from = state, nil
	if op.Effect != ReadOnly || state != c.state {
		next.last = i
	}
	if op.Effect == Overwrite {
		next.hidden = s.time(int(c.position))
	}
	if op.Effect == Overwrite || op.Return == 0 {
		next.from = c
	}
	return next, true
}

// pointless reports whether op has the same result without the move that led to c.
func (s *search[S]) pointless(c *config[S], op *Op[S], result S) bool {
	if s.ops[c.last].Effect == Overwrite {
		return op.Effect == Overwrite
	}
	without, ok := op.Step(c.from.state)
	return ok && without == result
}

// visit queues a configuration unless a known one covers it.
func (s *search[S]) visit(c config[S]) {
	s.visited++
	s.advance(&c)
	c.rival = s.seen[c.place]
	for rival, n := c.rival, 0; rival != nil; rival, n = rival.rival, n+1 {
		if n%32 == 31 {
			s.visited++ // long lists of rivals cost time, too
		}
		if rival.covers(&c) {
			return
		}
	}
	kept := new(config[S])
	*kept = c
	s.memory.keep(c.state)
	s.seen[c.place] = kept
	if s.best == nil || c.position > s.best.position {
		s.best = kept
	}
	s.push(kept, false)
}

// advance applies every read that is possible, which never loses an order, and passes the returns of all operations
// that took effect. It then drops what no longer distinguishes configurations.
func (s *search[S]) advance(c *config[S]) {
	for ; c.position < s.goal; c.position++ {
		for _, i := range s.open[c.position] {
			if op := &s.ops[i]; op.Effect == ReadOnly && !c.done.has(s.slot[i]) {
				if state, ok := op.Step(c.state); ok && state == c.state {
					c.done.flip(s.slot[i])
					c.from = nil
				}
			}
		}
		slot := s.slot[s.returns[c.position]]
		if !c.done.has(slot) {
			s.forget(c)
			return
		}
		c.done.flip(slot)
		c.from = nil
	}
}

func (s *search[S]) forget(c *config[S]) {
	hidden := uint64(0)
	for _, i := range s.open[c.position] {
		if op := &s.ops[i]; op.Effect == Overwrite && op.Call <= c.hidden && !c.done.has(s.slot[i]) {
			hidden = max(hidden, op.Call)
		}
	}
	c.hidden = hidden
	expired := func(class int32) bool { return s.expired(class, int(c.position)) }
	if slices.ContainsFunc(c.used, expired) {
		c.used = slices.DeleteFunc(slices.Clone(c.used), expired)
	}
}

func (s *search[S]) push(c *config[S], indeterminate bool) {
	t := task[S]{c, indeterminate, c.position - s.penalty*c.spent, s.visited}
	if indeterminate {
		t.priority -= s.penalty
	}
	heap.Push(&s.queue, t)
}

// task is a configuration whose moves of one kind have not been tried.
type task[S comparable] struct {
	*config[S]
	indeterminate bool
	priority      int32
	queued        int
}

// tasks is a heap: the highest priority first, and among equals the newest.
type tasks[S comparable] []task[S]

func (q tasks[S]) Len() int      { return len(q) }
func (q tasks[S]) Swap(i, j int) { q[i], q[j] = q[j], q[i] }
func (q *tasks[S]) Push(x any)   { *q = append(*q, x.(task[S])) }

func (q tasks[S]) Less(i, j int) bool {
	if q[i].priority != q[j].priority {
		return q[i].priority > q[j].priority
	}
	return q[i].queued > q[j].queued
}

func (q *tasks[S]) Pop() any {
	last := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return last
}
