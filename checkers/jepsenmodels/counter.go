package models

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/history/jepsen"
)

var counterBounds = rule{"COUNTER-bounds", "A read of a counter includes every add that completed before it, and only adds that were invoked before it completed."}

// sums answers how much was added up to a time, increments and decrements apart.
type sums []sum

type sum struct {
	at       uint64
	up, down int64
}

func (s *sums) add(at uint64, n int64) { *s = append(*s, sum{at, max(n, 0), min(n, 0)}) }

// accumulate must be called between add and before.
func (s sums) accumulate() {
	slices.SortFunc(s, func(a, b sum) int { return cmp.Compare(a.at, b.at) })
	for i := 1; i < len(s); i++ {
		s[i].up, s[i].down = s[i].up+s[i-1].up, s[i].down+s[i-1].down
	}
}

func (s sums) before(at uint64) sum {
	if n := sort.Search(len(s), func(i int) bool { return s[i].at >= at }); n > 0 {
		return s[n-1]
	}
	return sum{}
}

// checkCounter follows Jepsen's counter checker, and also allows negative amounts. Where reads are marked :final?, as
// for Maelstrom's eventually consistent counters, only those are checked.
func checkCounter(c *checker, ops []*jepsen.Op) error {
	initial := int64(0)
	if c.initial != nil {
		initial, _ = c.initial.Int()
	}
	invoked, completed, err := additions(filter(ops, is("add")), initial)
	if err != nil {
		return err
	}
	reads := filter(filter(ops, is("read")), succeeded)
	if final := filter(reads, func(op *jepsen.Op) bool { return op.Final }); len(final) > 0 {
		c.note("only the reads that are marked :final? are checked")
		reads = final
	}
	if len(reads) == 0 {
		c.unread++
		c.note("a counter was never read, so nothing could contradict its adds")
	}
	for _, read := range reads {
		n, ok := read.Result.Int()
		if !ok {
			return expected(read.ReturnLine, read, "an integer", read.Result)
		}
		certain, possible := completed.before(read.From), invoked.before(read.To+1)
		low, high := initial+certain.up+possible.down, initial+possible.up+certain.down
		if n < low {
			c.find(counterBounds, "too low", []*jepsen.Op{read}, "%s is too low: the counter was between %d and %d", read, low, high)
		} else if n > high {
			c.find(counterBounds, "too high", []*jepsen.Op{read}, "%s is too high: the counter was between %d and %d", read, low, high)
		}
	}
	return nil
}

func additions(adds []*jepsen.Op, initial int64) (invoked, completed sums, err error) {
	magnitude := math.Abs(float64(initial))
	for _, op := range filter(adds, notFailed) {
		// The completion may hold the new total, so the invocation counts.
		n, ok := op.Arg.Int()
		if !ok {
			return nil, nil, expected(op.Line, op, "an integer", op.Arg)
		}
		if magnitude += math.Abs(float64(n)); magnitude > 1<<62 {
			return nil, nil, fmt.Errorf("line %d: the adds exceed 2^62 in total", op.Line)
		}
		if invoked.add(op.From, n); succeeded(op) {
			completed.add(op.To, n)
		}
	}
	invoked.accumulate()
	completed.accumulate()
	return invoked, completed, nil
}
