package linear

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Counter judges numbers that many add to: operations "add" (Value is what was added, and Version the sum that was
// answered) and "sum".
func Counter() *Model {
	return New(counterRule, each(0, func(op *history.Op) func(int64) (int64, bool) {
		switch op.Name {
		case "add":
			return func(sum int64) (int64, bool) {
				return sum + op.Value, op.Status != history.OK || op.Version == sum+op.Value
			}
		case "sum":
			return func(sum int64) (int64, bool) { return sum, op.Value == sum }
		}
		return nil
	}))
}

// Sequencer judges what gives numbers: operations "next". How many smaller ones were given says where in the order a
// number belongs, so that the search has nothing to try.
func Sequencer() *Model {
	return New(numbersRule, func(e *checkers.Evidence) (all []*Object[int]) {
		names, about := subjects(e)
		for _, name := range names {
			given := slices.DeleteFunc(slices.Clone(about[name]), func(op *history.Op) bool { return op.Name != "next" || op.Status != history.OK })
			slices.SortStableFunc(given, func(a, b *history.Op) int { return cmp.Compare(a.Value, b.Value) })
			o := &Object[int]{Name: name}
			smaller := 0
			for i, op := range given {
				if i > 0 && given[i-1].Value < op.Value {
					smaller = i
				}
				place := smaller
				o.Steps = append(o.Steps, asked(op, "next", func(before int) (int, bool) { return before + 1, before == place }))
			}
			if len(given) > 0 {
				all = append(all, o)
			}
		}
		return all
	})
}

// edition is a value, and which edition it is. That of a change is known only when somebody has read it.
type edition struct {
	Value   int64
	At      int64 // if it is not known, the one before
	Unknown bool
}

// is reports whether an edition may be the one with a number.
func (e edition) is(at int64) bool { return at == e.At && !e.Unknown || at > e.At && e.Unknown }

// Value judges values that are replaced if nobody else has meanwhile: operations "get" (Token is the edition) and
// "set" (Token is the edition that was to be replaced). Every change writes another value.
func Value() *Model {
	return New(valueRule, each(edition{Unknown: true, At: -1}, func(op *history.Op) func(edition) (edition, bool) {
		switch op.Name {
		case "get":
			return func(e edition) (edition, bool) {
				return edition{Value: op.Value, At: op.Token}, e.Value == op.Value && e.is(op.Token)
			}
		case "set":
			return func(e edition) (edition, bool) {
				return edition{Value: op.Value, At: op.Token, Unknown: true}, e.is(op.Token)
			}
		}
		return nil
	}))
}

// Rendezvous judges what is filled in once: operations "fill" and "meet", whose Value is what was filled in. To fill in
// the same again is no mistake. Who was cut off while it filled something in, and is told then that all is over, may have
// been met before: recipes.ErrNobody does not say that nothing was filled in.
func Rendezvous() *Model {
	return New(meetingRule, split(0, func(e *checkers.Evidence, op *history.Op) []*Step[int64] {
		do := meeting(op)
		if do == nil || op.Status == history.Fail && (op.Name != "fill" || !e.CutOff(op.Client, op.Call, op.Return)) {
			return nil
		}
		return []*Step[int64]{asked(op, op.Name, do)}
	}))
}

func meeting(op *history.Op) func(int64) (int64, bool) {
	switch op.Name {
	case "fill":
		return func(filled int64) (int64, bool) { return op.Value, filled == 0 || filled == op.Value }
	case "meet":
		return func(filled int64) (int64, bool) { return filled, op.Value == filled }
	}
	return nil
}
