package habits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Kind is the first word of a habit's name. Plans and signatures store it.
type Kind string

// The kinds. Requests that a correct program may exchange for each other have the same.
const (
	Read      Kind = "read" // getData and exists, with or without a watch
	List      Kind = "list"
	Create    Kind = "create"
	Set       Kind = "set"
	Delete    Kind = "delete"
	Multi     Kind = "multi"
	Attempt   Kind = "attempt"
	Grant     Kind = "grant"
	Ephemeral Kind = "ephemeral"
	Watch     Kind = "watch"
	Alive     Kind = "alive"
)

// kinds has first those whose end tends to explain the end of the others. Findings are in this order.
var kinds = []Kind{Alive, Attempt, Grant, Set, Multi, Create, Delete, List, Read, Ephemeral, Watch}

// Class is what all occurrences of a habit have in common.
type Class struct {
	Kind Kind `json:"kind"`
	// Of is a path or a name, with * for each number or id. For Alive it is the role.
	Of string `json:"of,omitempty"`
}

// String returns the name by which a test accepts the habit.
func (c Class) String() string { return strings.TrimSpace(string(c.Kind) + " " + c.Of) }

// Signature returns that of the finding that the habit has stopped.
func (c Class) Signature() string { return Rule + ": " + c.String() }

func (c Class) compare(other Class) int {
	return cmp.Or(slices.Index(kinds, c.Kind)-slices.Index(kinds, other.Kind), strings.Compare(c.Of, other.Of))
}

// Habit is a class that lasts in a run without faults.
type Habit struct {
	Class
	// Gap is its longest pause there.
	Gap clock.Span `json:"gap,omitempty"`
	// Processes is how many have it. One that passes between processes, as a lock does, counts as that of one.
	Processes int `json:"processes"`
	// Missing says that its reads found no node there. It may end when the node appears.
	Missing bool `json:"missing,omitempty"`
	// Personal says that its path seems to name its one process. The same work of another process may take its place.
	Personal bool `json:"personal,omitempty"`
}

// Wait is the part of a plan that keeps all programs and the background writer running after the faults.
type Wait struct {
	// For lists the habits that must come back.
	For []Habit `json:"for,omitempty"`
	// LearnUntil is set in a plan that shows the habits instead. Its run lasts at least so long.
	LearnUntil clock.Span `json:"learn_until,omitempty"`
}

// maxLearning bounds the time of an edited plan. It exceeds the longest wait that follows the longest plan.
const maxLearning = clock.Span(30 * 24 * time.Hour)

// Validate says what is wrong with the wait, which may be nil.
func (w *Wait) Validate() error {
	if w == nil {
		return nil
	}
	if w.LearnUntil < 0 || w.LearnUntil > maxLearning {
		return fmt.Errorf("learn_until is %v; it must be 0 to %v", w.LearnUntil, maxLearning)
	}
	for i, h := range w.For {
		switch {
		case !slices.Contains(kinds, h.Kind):
			return fmt.Errorf("for[%d]: kind is %q; it must be one of %v", i, h.Kind, kinds)
		case h.Gap < 0 || time.Duration(h.Gap) > longestGap:
			return fmt.Errorf("for[%d]: gap is %v; it must be 0 to %v", i, h.Gap, longestGap)
		}
	}
	return nil
}
