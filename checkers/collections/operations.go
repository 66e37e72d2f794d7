package collections

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
)

// decode makes the check undecided if the JSON is not a T.
func decode[T any](r *checkers.Result, j history.JSON) (v T) {
	if err := j.Decode(&v); err != nil {
		r.Undecided(err.Error())
	}
	return v
}

// write is an attempt to add a value.
type write struct {
	*history.Op
	value string
}

// writes are all attempts, whatever their outcome.
type writes struct {
	inOrder []write
	byValue map[string]*history.Op
	rules   valueRules
}

func writesOf(e *checkers.Evidence, r *checkers.Result, rules valueRules) writes {
	all := writes{byValue: map[string]*history.Op{}, rules: rules}
	for i := range e.Ops {
		if op := &e.Ops[i]; opname.IsWrite(op) {
			w := write{op, decode[string](r, op.Args)}
			all.inOrder, all.byValue[w.value] = append(all.inOrder, w), op
		}
	}
	return all
}

// succeeded returns the operations of these names that returned OK, in the order of their calls.
func succeeded(e *checkers.Evidence, names ...string) (all []*history.Op) {
	for i := range e.Ops {
		if op := &e.Ops[i]; opname.Is(op, names...) && op.Status == history.OK {
			all = append(all, op)
		}
	}
	return all
}

// deciding returns the last successful operation of a name, or nil unless the probe succeeded. The probe repeats the
// final read while a replica may still be catching up, so an earlier one proves no loss.
func deciding(e *checkers.Evidence, name string) *history.Op {
	recovered := slices.ContainsFunc(e.Ops, func(op history.Op) bool { return op.Kind == history.Probe && op.Status == history.OK })
	if all := succeeded(e, name); recovered && len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}
