package jepsen

import (
	"fmt"
	"slices"
)

// ChooseKeys sets each operation's Key, from :key fields and from values of the form [key value]. If keyed is nil it
// decides by the shape of the values, and adds a note. An error means that the keys are not understood.
func (h *History) ChooseKeys(keyed *bool) error {
	if keyed != nil && !*keyed {
		for i := range h.Ops {
			h.Ops[i].Key = ""
		}
		return nil
	}
	with := slices.IndexFunc(h.Ops, func(op Op) bool { return op.Key != "" })
	without := slices.IndexFunc(h.Ops, func(op Op) bool { return op.Key == "" })
	switch {
	case with >= 0 && without >= 0:
		return fmt.Errorf("line %d has a :key and line %d has none; --keys=false ignores keys", h.Ops[with].Line, h.Ops[without].Line)
	case h.looksKeyed():
		if keyed == nil {
			h.Notes = append(h.Notes, "guessed that values are [key value] and keys are independent (--keys)")
		}
		return h.splitKeys()
	case with >= 0:
		h.Notes = append(h.Notes, "each :key is checked independently (--keys)")
		return nil
	case keyed != nil:
		return h.splitKeys()
	}
	return h.checkUnkeyed()
}

// checkUnkeyed refuses a register history in which only some values have keys.
func (h *History) checkUnkeyed() error {
	read := slices.IndexFunc(h.Ops, func(op Op) bool {
		key, arg, ok := op.Arg.Pair()
		return op.F == "read" && ok && !key.IsNil() && arg.IsNil()
	})
	if read >= 0 && slices.ContainsFunc(h.Ops, func(op Op) bool { return op.F == "write" || op.F == "cas" }) {
		return fmt.Errorf("line %d reads a key, but not all values are [key value]; choose --keys or --keys=false", h.Ops[read].Line)
	}
	return nil
}

// looksKeyed reports whether every value has the shape [key value] of jepsen.independent.
func (h *History) looksKeyed() bool {
	for i := range h.Ops {
		op := &h.Ops[i]
		key, arg, ok := op.Arg.Pair()
		if _, isMicroOp := MicroOpOf(key); !ok || key.IsNil() || isMicroOp || op.checkKey() != nil {
			return false
		}
		if _, _, isPair := arg.Pair(); op.F == "cas" && !isPair {
			return false
		}
	}
	// Compare-and-set of pairs, [[1 2] [3 4]], has that shape too. Keys that are collections need a read as evidence.
	return slices.ContainsFunc(h.Ops, func(op Op) bool {
		key, _, _ := op.Arg.Pair()
		return op.F != "cas" || len(key.items) == 0
	})
}

// checkKey returns an error unless the operation names exactly one key. Either of its values may be nil.
func (op *Op) checkKey() error {
	key, _, invoked := op.Arg.Pair()
	again, _, returned := op.Result.Pair()
	switch {
	case !invoked && (!op.Arg.IsNil() || op.Outcome == OK && !returned):
		return fmt.Errorf("line %d: expected :value [KEY VALUE], found %s", op.Line, op.Arg.Short())
	case op.Outcome != OK || op.Result.IsNil():
	case !returned:
		return fmt.Errorf("line %d: expected :value [KEY VALUE], found %s", op.ReturnLine, op.Result.Short())
	case invoked && key.Canonical() != again.Canonical():
		return fmt.Errorf("line %d: the key is %s, but %s in the :invoke of line %d", op.ReturnLine, again.Short(), key.Short(), op.Line)
	}
	return nil
}

// splitKeys moves the first element of each value to Key. After an error the history is unchanged.
func (h *History) splitKeys() error {
	for i := range h.Ops {
		if err := h.Ops[i].checkKey(); err != nil {
			return err
		}
	}
	for i := range h.Ops {
		op := &h.Ops[i]
		key, arg, invoked := op.Arg.Pair()
		again, result, returned := op.Result.Pair()
		if op.Arg, op.Result = arg, result; !invoked && !returned {
			continue
		}
		if !invoked {
			key = again
		}
		if text := key.Canonical(); op.Key == "" || op.Key == text {
			op.Key = text
		} else {
			op.Key = "[" + op.Key + " " + text + "]"
		}
	}
	return nil
}

// MicroOp is one step of a transaction: [f key value].
type MicroOp struct {
	F          string
	Key, Value Value
}

// MicroOpOf recognizes the reads, writes and appends of Knossos and Elle.
func MicroOpOf(v Value) (MicroOp, bool) {
	items, ok := v.Sequence()
	if !ok || len(items) != 3 || !slices.Contains([]string{"r", "w", "read", "write", "append"}, items[0].Name()) {
		return MicroOp{}, false
	}
	return MicroOp{items[0].Name(), items[1], items[2]}, true
}

// Transaction returns the steps of a value that is a sequence of micro-operations.
func Transaction(v Value) (steps []MicroOp, ok bool) {
	items, ok := v.Sequence()
	for i := 0; ok && i < len(items); i++ {
		var step MicroOp
		step, ok = MicroOpOf(items[i])
		steps = append(steps, step)
	}
	return steps, ok
}
