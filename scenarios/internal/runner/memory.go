package runner

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Memory watches the variables that the Go guests of a test can reach. It is asked only while all guests are blocked.
type Memory interface {
	// Changes compares them with their values before the first run of this process.
	Changes() outcome.Memory
	// Reset gives the package variables those values again, without what the test shares on purpose.
	Reset()
}

// Resets says when a control run resets the package variables.
type Resets uint8

// The values. If a run stays the same although they are always reset, no guest depends on what another has left there.
const (
	NoResets Resets = iota
	ResetAtKills
	ResetAlways
)

// noteMemory is called at each kill, at a failed assertion, before the first stop and at the end, because a variable may have
// its first value again later.
func (w *world) noteMemory(atKill bool) {
	if w.options.Memory == nil {
		return
	}
	now, seen := w.options.Memory.Changes(), &w.memory
	seen.Captured, seen.ReachesTest = seen.Captured || now.Captured, now.ReachesTest
	seen.AtKill = seen.AtKill || atKill && len(now.Variables) > 0
	seen.OfTests, seen.Variables = union(seen.OfTests, now.OfTests), union(seen.Variables, now.Variables)
	if atKill && w.options.Resets == ResetAtKills {
		w.options.Memory.Reset()
	}
}

// resetting adds the resets of a control run to a function that is called whenever guests have run.
func (w *world) resetting(poll func() bool) func() bool {
	if w.options.Memory == nil || w.options.Resets != ResetAlways {
		return poll
	}
	return func() bool {
		w.options.Memory.Reset()
		return poll != nil && poll()
	}
}

func (w *world) changedMemory() outcome.Memory {
	if w.bubble == nil || w.options.Memory == nil {
		return outcome.Memory{}
	}
	w.noteMemory(false)
	m := w.memory
	m.Captured = m.Captured || w.bubble.HasSharedState()
	if w.plan.Rules.VariablesExcuseNothing {
		m.Variables, m.AtKill = nil, false
	}
	return m
}

func union(a, b []string) []string {
	all := slices.Concat(a, b)
	sorting.Values(all)
	return slices.Compact(all)
}
