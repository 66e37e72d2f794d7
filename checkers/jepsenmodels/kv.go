package models

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/internal/linearize"
	"github.com/zoobreak/zoobreak/history/jepsen"
)

var linKV = rule{"LIN-kv", "The operations on a key have one order that respects real time, in which each get returns the key's value."}

// The state of a key is one of these, or what kvState returns.
const (
	kvUnknown = ""
	kvUnread  = "-" // no get returns this value, whatever is appended to it
)

// kvState makes appending to a string the same as appending to its state. A missing key is the empty string.
func kvState(v jepsen.Value) string {
	if text, ok := v.Text(); ok {
		return "s" + text
	}
	if v.IsNil() {
		return "s"
	}
	return "v" + v.Canonical()
}

// observations are the states that operations found, sorted.
type observations []string

// reduce merges all states that cannot be observed. Otherwise each order of concurrent appends would be explored.
func (o observations) reduce(state string) string {
	if i, _ := slices.BinarySearch(o, state); i < len(o) && strings.HasPrefix(o[i], state) {
		return o[i][:len(state)]
	}
	return kvUnread
}

// checkKV is the key-value store of Porcupine's tests, with delete and compare-and-set.
func checkKV(c *checker, ops []*jepsen.Op) error {
	var seen observations
	p := linearize.Problem[string]{Initial: kvUnknown, Unknown: kvUnknown}
	ops = filter(ops, notFailed)
	for _, op := range ops {
		step, err := kvOp(op, &seen)
		if err != nil {
			return err
		}
		p.Ops = append(p.Ops, step)
	}
	slices.Sort(seen)
	if initial := c.start(jepsen.Nil); initial != nil {
		p.Initial = kvState(*initial)
	}
	c.searched(linKV, "", linearize.Check(p), ops)
	return nil
}

// kvOp adds to seen, which must be complete and sorted before the first step is taken.
func kvOp(op *jepsen.Op, seen *observations) (linearize.Op[string], error) {
	step := linearize.Op[string]{Call: op.From, Return: returned(op), Class: op.F + op.Arg.Canonical()}
	value, err := argument(op)
	switch op.F {
	case "get", "read":
		found := kvState(op.Result)
		*seen, step.Effect = append(*seen, found), linearize.ReadOnly
		step.Step = func(s string) (string, bool) { return found, s == found || s == kvUnknown }
		return step, nil
	case "put", "write", "delete":
		if op.F == "delete" {
			value, err = jepsen.Nil, nil
		}
		written := kvState(value)
		step.Effect = linearize.Overwrite
		step.Step = func(string) (string, bool) { return seen.reduce(written), true }
	case "append":
		suffix, ok := value.Text()
		if !ok {
			return step, expected(op.Line, op, "a string", value)
		}
		step.Step = func(s string) (string, bool) {
			if s == kvUnknown {
				return s, true
			}
			return seen.reduce(s + suffix), true
		}
	case "cas":
		first, second, ok := value.Pair()
		if !ok {
			return step, expected(op.Line, op, "[OLD NEW]", value)
		}
		old, written := kvState(first), kvState(second)
		*seen = append(*seen, old)
		step.Step = func(s string) (string, bool) { return seen.reduce(written), s == old || s == kvUnknown }
	}
	return step, err
}
