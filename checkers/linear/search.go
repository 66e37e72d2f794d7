package linear

import (
	"cmp"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"
)

// stepBudget bounds one search in steps of the model, so that the same log gets the same verdict on a
// slow machine.
const stepBudget = 2_000_000

// mostSteps is how many one search is given: it needs memory that grows with the square.
const mostSteps = 10_000

// answer is what a search for an order says.
type answer uint8

const (
	ordered   answer = iota // there is one
	unordered               // there is none
	exhausted               // the budget ended first
)

// search asks Porcupine for an order that begins in a state.
func search(from any, steps []*anyStep, budget int) answer {
	model, left := modelFrom(from), budget
	switch legal := porcupine.CheckOperations(limited(model, &left, len(steps)), operations(steps)); {
	case left < 0:
		return exhausted
	case legal:
		return ordered
	}
	return unordered
}

// modelFrom is an object as Porcupine knows it.
func modelFrom(from any) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return from },
		Step: func(state, input, _ any) (bool, any) {
			next, possible := input.(*anyStep).after(state)
			return possible, next
		},
	}
}

// limited is a model with a budget. Once that is spent it refuses every step, so that the search unwinds quickly; its
// answer is worth nothing then. What is drawn is drawn without one, or the page would refuse what the search has found.
//
// A step that is possible costs more the longer the history is, because the search then remembers which steps it has
// placed: a bit for each. So it never takes more than a quarter of a gigabyte for that.
func limited(pure porcupine.Model, left *int, length int) porcupine.Model {
	model := pure
	model.Step = func(state, input, output any) (bool, any) {
		if *left--; *left < 0 {
			return false, state
		}
		possible, next := pure.Step(state, input, output)
		if possible {
			*left -= length / 1000
		}
		return possible, next
	}
	return model
}

func operations(steps []*anyStep) []porcupine.Operation {
	all := make([]porcupine.Operation, len(steps))
	for i, s := range steps {
		all[i] = porcupine.Operation{Input: s, Call: int64(s.Call), Return: int64(min(s.Return, math.MaxInt64))}
		if s.Op != nil {
			all[i].ClientId = s.Op.Client
		}
	}
	return all
}

// inOrder returns the steps in the order of their calls.
func (o *anyObject) inOrder() []*anyStep {
	return slices.SortedStableFunc(slices.Values(o.Steps), func(a, b *anyStep) int { return cmp.Compare(a.Call, b.Call) })
}

// untilQuiet returns how many of the steps one search gets: all, or those before a moment at which none was
// under way. It is 0 if there is no such moment among as many as a search can take.
func untilQuiet(steps []*anyStep, most int) (n int) {
	if len(steps) <= most {
		return len(steps)
	}
	busy := uint64(0)
	for i, s := range steps[:most+1] {
		if busy < s.Call {
			n = i
		}
		busy = max(busy, s.Return)
	}
	return n
}

// mostEnds is how many states the steps before a quiet moment may lead to.
const mostEnds = 100

// ends returns every state that some order of the steps leads to. A last step asks for another one than those
// that are known, until there is none.
func ends(from any, steps []*anyStep, budget int) (all []any, a answer) {
	quiet := uint64(0)
	for _, s := range steps {
		quiet = max(quiet, s.Return)
	}
	for len(all) < mostEnds {
		var end any
		last := &anyStep{Call: quiet + 1, Return: quiet + 2, Do: func(s any) (any, bool) {
			end = s
			return s, !slices.Contains(all, s)
		}}
		switch a := search(from, append(slices.Clip(steps), last), budget); {
		case a == ordered:
			all = append(all, end)
		case a == unordered && len(all) > 0:
			return all, ordered
		default:
			return nil, a
		}
	}
	return nil, exhausted
}
