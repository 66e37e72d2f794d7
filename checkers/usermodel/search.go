package usermodel

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// stepBudget bounds one search in steps of the model, so that a history has the same verdict on a slow machine.
const stepBudget = 2_000_000

// blame returns the first call after whose return no linearization exists, or nil. An error says why that is not known.
// A prefix of a linearizable history is linearizable, so bisection finds the call.
func (c *Checker) blame(part []*call) (*call, error) {
	returned := slices.DeleteFunc(slices.Clone(part), func(x *call) bool { return x.Status != history.OK })
	sorting.Func(returned, func(a, b *call) int { return cmp.Compare(a.Return, b.Return) })
	fails := func(i int) bool { return !c.newSearch(part, returned[i].Return).run() }
	if len(returned) == 0 || !fails(len(returned)-1) {
		return nil, nil
	}
	culprit := returned[sort.Search(len(returned)-1, fails)]
	s := c.newSearch(part, culprit.Return)
	s.run()
	return culprit, s.doubt()
}

// change is a call that changes the state, in one linearization of what precedes a culprit's return.
type change struct {
	*call
	state any  // after it
	fits  bool // the culprit would be legal in that state
}

func (c *Checker) changesBefore(part []*call, culprit *call) (changes []change) {
	s := c.newSearch(part, culprit.Return-1)
	result, info := porcupine.CheckOperationsVerbose(s.porcupine(), s.operationsWithEnd(), 0)
	if result != porcupine.Ok {
		return nil
	}
	s.left = stepBudget
	state := c.model.Init()
	for _, op := range info.PartialLinearizationsOperations()[0][0] {
		x, isCall := op.Input.(*call)
		if !isCall {
			break
		}
		_, next := s.step(state, x, nil)
		if !c.model.Equal(state, next) {
			fits, _ := s.try(next, culprit.input, culprit.output)
			changes = append(changes, change{x, next, fits})
		}
		state = next
	}
	return changes
}

// search looks for a linearization of the history up to a position. A call that has not succeeded by then is open: it may
// take effect at any later time, or never.
type search struct {
	*Checker
	calls   []*call
	until   uint64
	outputs []any // the distinct outputs of the history, which an unknown call may have had too
	left    int   // of the budget
	err     error // why the search has stopped

	takesNil map[*call]bool // the model has shown that it reads nil as an unknown output of this call
	stumped  map[*call]bool // in some state the model accepted no output of this unknown call
}

// end is the operation that follows all returns, and the state after it, in which open calls do nothing. Before it, an open
// call is placed only where it changes the state. Otherwise each failed read would double the search.
type end struct{}

func (c *Checker) newSearch(part []*call, until uint64) *search {
	s := &search{Checker: c, until: until, left: stepBudget, takesNil: map[*call]bool{}, stumped: map[*call]bool{}}
	s.outputs = []any{c.zero}
	if _, isBool := c.zero.(bool); isBool {
		s.outputs = append(s.outputs, true)
	}
	seen := map[history.JSON]bool{}
	for _, x := range part {
		if x.Call <= until {
			s.calls = append(s.calls, x)
		}
		if x.Status == history.OK && !seen[x.Result] {
			s.outputs, seen[x.Result] = append(s.outputs, x.output), true
		}
	}
	return s
}

func (s *search) run() bool { return porcupine.CheckOperations(s.porcupine(), s.operationsWithEnd()) }

// doubt returns why a search that found no linearization proves nothing, or nil.
func (s *search) doubt() error {
	for _, x := range s.calls {
		if s.err == nil && s.stumped[x] && !s.takesNil[x] && !s.understandsNil(s.model.Init(), x) {
			return fmt.Errorf("the model cannot say what %+v did, whose outcome is unknown: "+
				"for a nil output, Step must return true and the state after the call", x.input)
		}
	}
	return s.err
}

func (s *search) isOpen(x *call) bool { return x.Status != history.OK || x.Return > s.until }

func (s *search) operations() (all []porcupine.Operation) {
	for _, x := range s.calls {
		o := porcupine.Operation{Input: x, Call: int64(x.Call), Return: int64(x.Return)}
		if s.isOpen(x) {
			o.Return = never
		}
		all = append(all, o)
	}
	return all
}

func (s *search) operationsWithEnd() []porcupine.Operation {
	return append(s.operations(), porcupine.Operation{Input: end{}, Call: never - 2, Return: never - 1})
}

func (s *search) porcupine() porcupine.Model {
	equal := func(a, b any) bool {
		if a == (end{}) || b == (end{}) {
			return a == b
		}
		return s.model.Equal(a, b)
	}
	m := porcupine.Model{Init: s.model.Init, Step: s.step, Equal: equal}
	if s.model.Hash != nil {
		m.Hash = s.hash
	}
	return m
}

// hash gives 0 where the model's Hash panics. Equal states still have equal hashes then.
func (s *search) hash(state any) uint64 {
	if state == (end{}) {
		return 0
	}
	defer func() { _ = recover() }()
	return s.model.Hash(state)
}

// step is the Step of the model that Porcupine searches. After an error it refuses everything, so that the search unwinds.
func (s *search) step(state, input, _ any) (ok bool, next any) {
	x, isCall := input.(*call)
	if !isCall || state == (end{}) {
		return true, end{}
	}
	s.left -= 1 + len(s.calls)/1000 // the search keeps one bit for each call with each step
	if s.left < 0 && s.err == nil {
		s.err = fmt.Errorf("the search for a linearization of %d calls gave up after %d steps; "+
			"record fewer calls, or give the model a Partition", len(s.calls), stepBudget)
	}
	if s.err != nil {
		return false, state
	}
	defer func() {
		if v := recover(); v != nil {
			ok, s.err = false, fmt.Errorf("the model panicked on the input %#v with the output %#v: %v", x.input, x.output, v)
		}
	}()
	if x.Status == history.OK {
		ok, next = s.model.Step(state, x.input, x.output)
	} else {
		ok, next = s.stepUnknown(state, x)
	}
	unchanged := ok && s.model.Equal(state, next) // always asked, so that a panic of Equal happens here
	return ok && !(unchanged && s.isOpen(x)), next
}

// stepUnknown applies a call that has no output. A model that was not written for nil is asked about plausible outputs instead.
func (s *search) stepUnknown(state any, x *call) (bool, any) {
	if s.takesNil[x] || s.understandsNil(state, x) {
		s.takesNil[x] = true
		return s.try(state, x.input, nil)
	}
	outputs, accepted := s.outputs, false
	if reflect.TypeOf(state) == reflect.TypeOf(s.zero) { // a read returns the state
		outputs = append(slices.Clip(outputs), state)
	}
	for _, output := range outputs {
		ok, next := s.try(state, x.input, output)
		if ok && !s.model.Equal(state, next) {
			return true, next
		}
		accepted = accepted || ok
	}
	s.stumped[x] = s.stumped[x] || !accepted
	return accepted, state
}

// understandsNil reports whether a state shows that the model reads nil as "unknown". Accepting nil is not enough, because
// `ok, _ := output.(bool)` reads it as false. The model must tell it from the zero output, or ignore the output of a write.
func (s *search) understandsNil(state any, x *call) bool {
	defer func() { _ = recover() }() // step reports a panic of Equal
	ok, afterNil := s.try(state, x.input, nil)
	if !ok {
		return false
	}
	differs := func(output any) bool {
		ok, next := s.try(state, x.input, output)
		return !ok || !s.model.Equal(next, afterNil)
	}
	return differs(s.zero) || !s.model.Equal(state, afterNil) && !slices.ContainsFunc(s.outputs, differs)
}

// try is Step for an output that the call did not have, on which a model may well panic.
func (s *search) try(state, input, output any) (ok bool, next any) {
	defer func() { _ = recover() }()
	s.left--
	return s.model.Step(state, input, output)
}
