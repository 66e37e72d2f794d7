package properties

import (
	"fmt"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// A function that keeps state can fail on a correct history. So before its failure is believed, it judges an earlier history
// again, and must repeat its results. A function that never fails is not called more often.

// keepsState is the kind of the set-up error for a function that has judged one history in two ways.
const keepsState history.SetupKind = "property-keeps-state"

// memory is what is known of one function's earlier evaluations in this process.
type memory struct {
	witness      witness // the evaluation in which it held most often
	contradicted bool
}

// witness is an evaluation that can be repeated.
type witness struct {
	start   replay        // before its first transaction
	since   clock.Instant // where a condition begins
	results []bool        // for each state, whether the function held
	holds   int           // how many of them are true
}

// New returns a property that notices if its function keeps state.
func New(kind recorded.PropertyKind, name string, check func(*Tree) error) Property {
	return Property{Kind: kind, Name: name, Check: check, memory: new(memory)}
}

// Forget drops what is known of earlier runs.
func (set Set) Forget() {
	for _, p := range set.OfTree {
		if p.memory != nil {
			*p.memory = memory{}
		}
	}
}

// Stateful returns the error about a function that has contradicted itself, or nil.
func (set Set) Stateful() *history.SetupError {
	for _, p := range set.OfTree {
		if p.memory != nil && p.memory.contradicted {
			return stateError(p.Name)
		}
	}
	return nil
}

// StateBetween compares the run of a reused process with that of a new one. It returns a set-up error if a function is to
// blame for their difference, and otherwise nil.
func StateBetween(reused, fresh *outcome.Outcome) error {
	if reused.Setup != nil && reused.Setup.Kind == keepsState {
		return reused.Setup
	}
	if reused.Digest == "" || reused.Digest != fresh.Digest || reused.Setup != nil || fresh.Setup != nil {
		return nil
	}
	for _, pair := range [][2]*outcome.Outcome{{reused, fresh}, {fresh, reused}} {
		for _, f := range pair[0].Findings() {
			if _, same := pair[1].Find(f.Signature); !same && f.Property != nil && pair[1].Verdict != outcome.Unknown {
				return stateError(f.Property.Name)
			}
		}
	}
	return nil
}

func stateError(name string) *history.SetupError {
	return &history.SetupError{
		Kind: keepsState, Process: fmt.Sprintf("the property %q", name),
		Cause: "keeps state between its calls, which is a mistake in the test: it has judged the same history twice, with different results",
		Notes: []string{"a property must depend on the tree alone, and on no variable, file or clock; the tree's changes have each node's former value"},
	}
}

func (e *evaluation) holds() bool { return !e.failed && e.panicked == nil }

// noteResult adds the result for the present state to the evaluation's own witness.
func (e *evaluation) noteResult() {
	e.witness.results = append(e.witness.results, e.holds())
	if e.holds() {
		e.witness.holds++
	}
}

// finish tests the function if its failure is about to be reported, and keeps the evaluation for later tests.
func (e *evaluation) finish(reported bool) {
	m := e.property.memory
	if m == nil {
		return
	}
	if reported && m.witness.holds > 0 && !m.contradicted {
		m.contradicted = !m.witness.repeatedBy(e.property)
	}
	if e.witness.holds > m.witness.holds {
		m.witness = e.witness
	}
}

func (w witness) repeatedBy(p Property) bool {
	e := &evaluation{property: p}
	order := w.start.onto(newState([]*Tree{&e.tree}))
	if p.Kind == recorded.Eventually {
		order.skipTo(w.since)
	} else {
		order.next(held.Endless)
	}
	for _, result := range w.results {
		e.update()
		if e.holds() != result {
			return false
		}
		order.next(held.Endless)
	}
	return true
}
