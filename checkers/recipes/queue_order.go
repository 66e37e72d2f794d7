package recipes

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Order judges that elements come in the order in which they were put, among those of one rank, and
// that there are no others.
func Order() checkers.Checker {
	return judgeQueues(orderChecker, func(_ *checkers.Evidence, r *checkers.Result, q *queue) {
		ranks := map[int64][]*element{}
		for _, x := range q.taken() {
			r.Examined(1)
			if first := x.first(); x.put == nil || x.put.Call > first.Return || x.put.Status == history.Fail {
				r.Find(InventedRule, "taken, and not put", outcome.Bug, []uint64{first.Call}, "%s took element %d from %s at %s, but that element was never put, or its put failed",
					checkers.ClientName(first.Client), first.Value, first.Path, first.ReturnAt)
				continue
			}
			ranks[x.put.Version] = append(ranks[x.put.Version], x)
		}
		for _, rank := range sorting.Keys(ranks) {
			q.judgeFIFO(r, ranks[rank])
		}
	})
}

// judgeFIFO finds two elements of which one was put after the other and taken before anybody asked
// for that. Of all that were put before, the one that was asked for last tells, so one pass in the
// order of time is enough.
func (q *queue) judgeFIFO(r *checkers.Result, elements []*element) {
	before := slices.DeleteFunc(slices.Clone(elements), func(x *element) bool { return x.put.Status != history.OK || q.touched(x) })
	sorting.Func(before, func(a, b *element) int { return cmp.Compare(a.put.Return, b.put.Return) })
	sorting.Func(elements, func(a, b *element) int { return cmp.Compare(a.put.Call, b.put.Call) })
	var last *element
	for _, x := range elements {
		for ; len(before) > 0 && before[0].put.Return < x.put.Call; before = before[1:] {
			if last == nil || before[0].first().Call > last.first().Call {
				last = before[0]
			}
		}
		if last != nil && x.first().Return < last.first().Call {
			r.Find(QueueOrderRule, "taken out of order", outcome.Bug, []uint64{last.put.Call, x.put.Call, x.first().Call, last.first().Call},
				"element %d of %s was put at %s, before element %d, but the later one was taken at %s, before the take of the earlier one began",
				last.put.Value, last.put.Path, last.put.ReturnAt, x.put.Value, x.first().ReturnAt)
		}
	}
}

// touched reports whether somebody may have had an element for a moment, without being told:
// one that is kept comes back then, and others pass it. It may be there long before who puts it knows.
func (q *queue) touched(x *element) bool {
	first := x.first()
	return first.Token > 0 && slices.ContainsFunc(q.idle, func(op *history.Op) bool { return op.Call < first.Call && x.put.Call < checkers.End(op) })
}

// Priority judges that an element is taken only if at most bound are there of smaller rank.
func Priority(bound int) checkers.Checker {
	return judgeQueues(priorityChecker, func(_ *checkers.Evidence, r *checkers.Result, q *queue) {
		for _, x := range q.taken() {
			r.Examined(1)
			if passed := q.passed(x); len(passed) > bound {
				first := x.first()
				r.Find(PriorityRule, "more urgent ones passed", outcome.Bug, append(passed, first.Call),
					"%s took element %d from %s (rank %d) at %s, although %d elements of lower rank were queued before the take began",
					checkers.ClientName(first.Client), first.Value, first.Path, x.put.Version, first.ReturnAt, len(passed))
			}
		}
	})
}

// passed returns the puts of the elements of smaller rank that were there all the time while one
// was taken.
func (q *queue) passed(x *element) (puts []uint64) {
	first := x.first()
	for _, y := range q.taken() {
		if x.put != nil && y.putBefore(first.Call) && y.put.Version < x.put.Version && y.first().Call > first.Return {
			puts = append(puts, y.put.Call)
		}
	}
	return puts
}

// Due judges that nothing comes before its time.
func Due() checkers.Checker {
	return judgeQueues(dueChecker, func(_ *checkers.Evidence, r *checkers.Result, q *queue) {
		for _, x := range q.taken() {
			r.Examined(1)
			if t := x.first(); x.put != nil && t.Version < x.put.Version {
				r.Find(DueRule, "too early", outcome.Bug, []uint64{x.put.Call, t.Call},
					"%s took element %d from %s when its clock read %d ms, but the element was not due until %d ms",
					checkers.ClientName(t.Client), t.Value, t.Path, t.Version, x.put.Version)
			}
		}
	})
}
