package models

import (
	"cmp"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

var linFIFO = rule{"LIN-fifo-queue", "Enqueues and dequeues have one order that respects real time, in which each dequeue returns the oldest element."}

// checkFIFO is Knossos's FIFO queue. A dequeue of nil requires an empty queue.
func checkFIFO(c *checker, ops []*jepsen.Op) error {
	q, err := readQueue(ops)
	if err != nil {
		return err
	}
	before := c.violations
	if c.checkSources(q, false); c.violations == before {
		c.checkOrder(q, ops)
	}
	return nil
}

// checkOrder needs no search in the usual case: with distinct elements and only known, non-empty results, a history
// is valid unless one element overtakes another (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability
// proofs", 2013).
func (c *checker) checkOrder(q *queueHistory, ops []*jepsen.Op) {
	distinct := !slices.ContainsFunc(q.items, func(it *item) bool { return len(it.enqueues) != 1 })
	if distinct {
		if first, second := q.overtaken(); first != nil {
			c.find(linFIFO, "dequeue", []*jepsen.Op{first.enqueues[0], second.enqueues[0], second.dequeues[0]},
				"%s overtakes the older element of %s", second.dequeues[0], first.enqueues[0])
			return
		}
	}
	ops = filter(ops, notFailed)
	foundEmpty := func(op *jepsen.Op) bool { return op.F == "dequeue" && succeeded(op) && op.Result.IsNil() }
	if !distinct || q.unseen > 0 || slices.ContainsFunc(ops, foundEmpty) {
		c.searched(linFIFO, "", linearize.Check(q.problem(ops, distinct)), ops)
	}
}

// leavesFrom is the earliest time at which a distinct element can leave the queue.
func (q *queueHistory) leavesFrom(it *item) uint64 {
	switch {
	case len(it.dequeues) > 0:
		return it.dequeues[0].From
	case q.unseen > 0:
		return 0
	}
	return math.MaxUint64
}

// overtaken returns two distinct elements of which the first was enqueued before the second and left after it.
func (q *queueHistory) overtaken() (first, second *item) {
	byCall := slices.SortedFunc(slices.Values(q.items), func(a, b *item) int { return cmp.Compare(a.enqueues[0].Call, b.enqueues[0].Call) })
	certain := slices.DeleteFunc(slices.Clone(byCall), func(it *item) bool { return !succeeded(it.enqueues[0]) })
	slices.SortStableFunc(certain, func(a, b *item) int { return cmp.Compare(a.enqueues[0].To, b.enqueues[0].To) })
	for _, second := range byCall {
		for ; len(certain) > 0 && certain[0].enqueues[0].To < second.enqueues[0].From; certain = certain[1:] {
			if first == nil || q.leavesFrom(certain[0]) > q.leavesFrom(first) {
				first = certain[0]
			}
		}
		if first != nil && len(second.dequeues) > 0 && second.dequeues[0].To < q.leavesFrom(first) {
			return first, second
		}
	}
	return nil, nil
}

// unknownQueue differs from every list of codes by its length.
const unknownQueue = "?"

// problem has the codes of the queue's elements as its state.
func (q *queueHistory) problem(ops []*jepsen.Op, distinct bool) linearize.Problem[string] {
	p := linearize.Problem[string]{Unknown: unknownQueue}
	p.Size = func(state string) int { return len(state) / 2 } // a dequeue shares the bytes of the state before it
	codes, leaves := numbering{}, map[string]uint64{}
	for _, it := range q.items {
		leaves[codes.code(it.value)] = q.leavesFrom(it)
	}
	for _, op := range ops {
		step := linearize.Op[string]{Call: op.From, Return: returned(op), Class: op.F + op.Arg.Canonical()}
		value, _ := argument(op)
		switch {
		case op.F == "enqueue":
			gone := uint64(math.MaxUint64)
			if it := q.item(value); distinct && len(it.dequeues) > 0 {
				gone = it.dequeues[0].To
			}
			step.Step = enqueue(codes.code(value), gone, leaves)
		case !succeeded(op):
			step.Step = dequeue(func(head string) bool { return head != "" })
		case op.Result.IsNil():
			step.Step = dequeue(func(head string) bool { return head == "" })
		default:
			code := codes.code(op.Result)
			step.Step = dequeue(func(head string) bool { return head == code })
		}
		p.Ops = append(p.Ops, step)
	}
	return p
}

// enqueue refuses to put an element after one that is still there when it is gone: the search would otherwise notice
// that mistake only at the dequeue. It looks at the last elements only, so that a long queue costs no more.
func enqueue(code string, gone uint64, leaves map[string]uint64) func(string) (string, bool) {
	return func(s string) (string, bool) {
		if s == unknownQueue {
			return s, true
		}
		for i := max(0, len(s)-codeSize*linearize.MaxOpen); i < len(s); i += codeSize {
			if leaves[s[i:i+codeSize]] > gone {
				return s, false
			}
		}
		return s + code, true
	}
}

func dequeue(accepts func(head string) bool) func(string) (string, bool) {
	return func(s string) (string, bool) {
		if s == unknownQueue {
			return s, true
		}
		head := s[:min(len(s), codeSize)]
		return s[len(head):], accepts(head)
	}
}
