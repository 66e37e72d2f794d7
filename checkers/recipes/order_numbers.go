package recipes

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

// Numbers judges what gives numbers.
func Numbers() checkers.Checker {
	return checkers.New(numbersChecker, of(numbersChecker), func(e *checkers.Evidence, r *checkers.Result) {
		given := map[wire.Path][]*history.Op{} // in the order in which they were asked for
		var from []wire.Path
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Recipe || op.Name != "next" || op.Status != history.OK {
				continue
			}
			if given[op.Path] == nil {
				from = append(from, op.Path)
			}
			given[op.Path] = append(given[op.Path], op)
		}
		for _, path := range from {
			r.Examined(len(given[path]))
			twice(r, given[path])
			growing(r, given[path])
		}
	})
}

// twice finds a number that was given to two.
func twice(r *checkers.Result, given []*history.Op) {
	by := map[int64]*history.Op{}
	for _, op := range given {
		if first := by[op.Value]; first != nil {
			r.Find(NumbersRule, "given twice", outcome.Bug, []uint64{first.Call, op.Call},
				"%s got the number %d from %s at %s, which %s had got at %s",
				checkers.ClientName(op.Client), op.Value, op.Path, op.ReturnAt, checkers.ClientName(first.Client), first.ReturnAt)
		}
		by[op.Value] = op
	}
}

// growing compares each number with the greatest that was known when it was asked for.
func growing(r *checkers.Result, given []*history.Op) {
	known := slices.SortedFunc(slices.Values(given), func(a, b *history.Op) int { return cmp.Compare(a.Return, b.Return) })
	var greatest *history.Op
	for i, op := range given {
		for ; known[0].Return < op.Call; known = known[1:] {
			if greatest == nil || known[0].Value > greatest.Value {
				greatest = known[0]
			}
		}
		if i > 0 && given[i-1].Return > op.Call {
			r.Threat(Drawn, 1)
		}
		if greatest != nil && greatest.Value > op.Value {
			r.Find(NumbersRule, "smaller than before", outcome.Bug, []uint64{greatest.Call, op.Call},
				"%s requested a number from %s at %s and got %d, but %s had already got %d at %s",
				checkers.ClientName(op.Client), op.Path, op.CallAt, op.Value, checkers.ClientName(greatest.Client), greatest.Value, greatest.ReturnAt)
		}
	}
}
