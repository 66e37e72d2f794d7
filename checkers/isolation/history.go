package isolation

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// History is the input of Check.
type History struct {
	Txns []listappend.Txn
	// Name returns how to print a key or a value. If it is nil, they are printed as numbers.
	Name func(int) string
}

// place identifies a step.
type place struct{ txn, step int32 }

func (h *History) at(p place) *listappend.Step { return &h.Txns[p.txn].Steps[p.step] }

func (h *History) name(n int) string {
	if h.Name == nil {
		return strconv.Itoa(n)
	}
	return h.Name(n)
}

// shownValues is how much of a long list is printed. Its end matters most, since that identifies the version.
const shownValues = 8

// list prints values. Of a long list it prints the end, and the cited values wherever they are.
func (h *History) list(values []int, cited ...int) string {
	if len(cited) == 0 {
		values = values[max(0, len(values)-shownValues-1):] // the others would only be skipped
	}
	var words []string
	skipping := false
	for i, v := range values {
		shown := len(values) <= shownValues || i > len(values)-shownValues || slices.Contains(cited, v)
		if shown {
			words = append(words, h.name(v))
		} else if !skipping {
			words = append(words, "...")
		}
		skipping = !shown
	}
	return "[" + strings.Join(words, " ") + "]"
}

// shownSteps is the length of the longest transaction that is always printed in full. A final read has dozens of steps.
const shownSteps = 8

// Describe returns the steps of a transaction, such as "read(4) = [1 2], append(5, 3)". If sorted keys are given, a long
// transaction's steps on other keys are only counted.
func (h *History) Describe(t listappend.Txn, keys ...int) string {
	var steps []string
	for _, s := range t.Steps {
		_, involved := slices.BinarySearch(keys, s.Key)
		switch {
		case len(t.Steps) > shownSteps && len(keys) > 0 && !involved:
		case s.Append:
			steps = append(steps, fmt.Sprintf("append(%s, %s)", h.name(s.Key), h.name(s.Value)))
		case t.Status == listappend.Committed:
			steps = append(steps, fmt.Sprintf("read(%s) = %s", h.name(s.Key), h.list(s.List)))
		default:
			steps = append(steps, fmt.Sprintf("read(%s)", h.name(s.Key)))
		}
	}
	if hidden := len(t.Steps) - len(steps); hidden > 0 {
		steps = append(steps, fmt.Sprintf("and %d more on other keys", hidden))
	}
	return strings.Join(steps, ", ")
}

// RepeatedAppendError says that a history cannot be checked, because a read would not show whose append it has seen.
type RepeatedAppendError struct {
	First, Second int // indexes of History.Txns; they may be equal
	Key, Value    string
}

func (e *RepeatedAppendError) Error() string {
	return fmt.Sprintf("%s is appended to key %s twice, but the values of a key must be unique", e.Value, e.Key)
}
