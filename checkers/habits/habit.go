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
	Release   Kind = "release" // no hold of the lock lasts much longer than the others
	Ephemeral Kind = "ephemeral"
	Watch     Kind = "watch"
	Alive     Kind = "alive"
)

// kinds has first those whose end tends to explain the end of the others. Findings are in this order.
var kinds = []Kind{Alive, Attempt, Release, Grant, Set, Multi, Create, Delete, List, Read, Ephemeral, Watch}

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
	// Backlogs are the queues that its processes look at or take from. The habit may depend on their lengths.
	Backlogs []Backlog `json:"backlogs,omitempty"`
}

// Wait is the part of a plan that keeps all programs and the background writer running after the faults.
type Wait struct {
	// For lists the habits that must come back.
	For []Habit `json:"for,omitempty"`
	// LearnUntil is set in a plan that shows the habits instead. Its run lasts at least so long.
	LearnUntil clock.Span `json:"learn_until,omitempty"`
	// Stagger is the time between the starts of two clients in such a plan. Reversed starts the last client first.
	Stagger  clock.Span `json:"stagger,omitempty"`
	Reversed bool       `json:"reversed,omitempty"`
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
	if w.Stagger < 0 || time.Duration(w.Stagger) > longestGap {
		return fmt.Errorf("stagger is %v; it must be 0 to %v", w.Stagger, longestGap)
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

// StartDelay returns how much later than usual one of so many clients starts. The wait may be nil.
func (w *Wait) StartDelay(client, clients int) time.Duration {
	switch {
	case w == nil:
		return 0
	case w.Reversed:
		return time.Duration(clients-client) * time.Duration(w.Stagger)
	}
	return time.Duration(client-1) * time.Duration(w.Stagger)
}
