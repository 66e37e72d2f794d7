package linearize

// Effect tells the search which orders of an operation it need not try.
type Effect uint8

// The effects. General is always correct.
const (
	General   Effect = iota
	ReadOnly         // changes no state, except that it may reveal an unknown one
	Overwrite        // is possible in every state, and always leaves the same one
)

// Op is one operation. It precedes another if its Return is less than the other's Call.
type Op[S comparable] struct {
	Call   uint64 // from 1
	Return uint64 // 0 if the outcome is indeterminate: it may take effect at any time after Call, or never
	// Step returns the next state, and whether the operation's result is possible. If nil, the operation is ignored.
	Step   func(S) (S, bool)
	Effect Effect
	// Indeterminate operations with the same non-empty Class must have the same Step and Expires.
	Class string
	// Expires, if not 0, is the last Return of any operation that can depend on this indeterminate one.
	Expires uint64

	optional bool // it takes effect between Call and Return, or not at all
}

// Problem is the history of one object.
type Problem[S comparable] struct {
	Initial S
	// Unknown must allow every sequence of operations that any state allows.
	Unknown S
	Ops     []Op[S]
	// Size, if set, returns the bytes that a state takes. It is for states that grow with the history.
	Size func(S) int
}

// Verdict is the answer of a search.
type Verdict uint8

// The verdicts.
const (
	Undecided Verdict = iota // the budget ran out, or more than MaxOpen operations overlap
	Linearizable
	Violated
)

// Result is a verdict and, unless that is Linearizable, where the search stopped. Both are indexes of operations.
type Result struct {
	Verdict Verdict
	Stuck   int // the first operation whose return no order passed
	Last    int // the last change in an order that got as far as that; -1 if there is none

	TooLarge bool // the verdict is Undecided because the states took too much memory
}

// The budget counts configurations, so the verdict does not depend on the machine.
const (
	firstEffort   = 1 << 12 // configurations without progress before another approach is tried
	thriftyEffort = 1 << 16
	lastEffort    = 1 << 20
	effortPerOp   = 25
	// thriftyPenalty is how many returns the second search backtracks before it spends an indeterminate operation.
	thriftyPenalty = 24
)

// maxStateBytes bounds the states that the searches of one timeline keep.
const maxStateBytes = 2 << 30

// memory counts them.
type memory[S comparable] struct {
	size func(S) int
	used int64
}

func (m *memory[S]) keep(state S) {
	if m.size != nil {
		m.used += int64(m.size(state))
	}
}

func (m *memory[S]) full() bool { return m.used > maxStateBytes }

// Check searches for an order of the operations that respects real time and in which every step is possible.
//
// A greedy search finds the order of most valid histories at once. Where it stalls, Check tries to refute the
// operations around that point alone, which avoids backtracking to the start. If that fails too, the greedy search may
// have wasted indeterminate operations, so a second one joins that avoids them.
func Check[S comparable](p Problem[S]) Result {
	t, crowded := newTimeline(p.Ops)
	if t == nil {
		return Result{Verdict: Undecided, Stuck: crowded, Last: -1}
	}
	t.memory.size = p.Size
	searches := []*search[S]{newSearch(t, p.Initial, len(t.returns))}
	furthest := searches[0]
	for effort := firstEffort; effort <= lastEffort; effort *= 4 {
		if effort == thriftyEffort {
			thrifty := newSearch(t, p.Initial, len(t.returns))
			thrifty.penalty = thriftyPenalty
			searches = append(searches, thrifty)
		}
		for _, s := range searches {
			if v := s.run(effort, 2*lastEffort+effortPerOp*len(p.Ops)); v != Undecided || t.memory.full() {
				return s.result(v)
			}
			if s.best.position > furthest.best.position {
				furthest = s
			}
		}
		if refuted(p, t, int(furthest.best.position), effort) {
			return furthest.result(Violated)
		}
	}
	return furthest.result(Undecided)
}

// refuted reports whether some window of the history that ends at a position has no order, even from an unknown state
// and with indeterminate operations taking effect any number of times. Then the whole history has none.
func refuted[S comparable](p Problem[S], t *timeline[S], position, effort int) bool {
	end := t.time(position)
	for width := 4; effort > 0; width *= 2 {
		from, start := p.Initial, uint64(0)
		if width <= position {
			from, start = p.Unknown, t.time(position-width)
		}
		w, _ := newTimeline(window(p.Ops, start, end))
		w.memory.size = p.Size
		s := newSearch(w, from, w.returnsUntil(end))
		s.reuse = true
		if v := s.run(effort, effort); v != Linearizable || width > position {
			return v == Violated
		}
		effort -= s.visited
	}
	return false
}

// window returns the operations that may take effect between two times. Those that are open at the start may have
// taken effect already, so they become optional.
func window[S comparable](ops []Op[S], start, end uint64) (within []Op[S]) {
	for _, op := range ops {
		if op.Call <= end && (op.Return == 0 || op.Return >= start) {
			op.optional = op.Call <= start
			within = append(within, op)
		}
	}
	return within
}
