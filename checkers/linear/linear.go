package linear

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// Object is one thing that clients used, as a sequential program: how it was to begin with, and
// every operation on it, with what was told of it.
type Object[S comparable] struct {
	Name    string
	Initial S
	Steps   []*Step[S]
}

// Step is one operation on an object, or one of its effects if it has several, and the interval in which it
// took place.
type Step[S comparable] struct {
	Does string      // what it is called
	Op   *history.Op // nil: nobody asked for it, as for the end of a session
	// Call and Return are positions in the log; checkers.Endless is that of what may still happen.
	Call, Return uint64
	// Do returns what the operation makes of a state, and whether it can have happened there as it was
	// told. It changes nothing else.
	Do func(S) (next S, possible bool)
	// Maybe says that nobody was told that it took effect: where it is not possible it does nothing.
	Maybe bool
}

// anyObject and anyStep are those without the type of their state, as Porcupine wants them. So the search is
// compiled once, and not for each model in each package that names one, which the first hunt would wait for.
type (
	anyObject struct {
		Name    string
		Initial any
		Steps   []*anyStep
	}
	anyStep Step[any]
)

func erased[S comparable](o *Object[S]) *anyObject {
	steps := make([]*anyStep, len(o.Steps))
	for i, s := range o.Steps {
		steps[i] = &anyStep{s.Does, s.Op, s.Call, s.Return, func(state any) (any, bool) {
			if next, possible := s.Do(state.(S)); possible {
				return next, true
			}
			return nil, false
		}, s.Maybe}
	}
	return &anyObject{o.Name, o.Initial, steps}
}

// after is the state behind a step.
func (s *anyStep) after(state any) (any, bool) {
	if next, possible := s.Do(state); possible {
		return next, true
	}
	return state, s.Maybe
}

// Model is a checker that judges one kind of object by one rule.
type Model struct {
	checkers.Checker
	rule checkers.Rule
	read func(e *checkers.Evidence) []*anyObject
}

// New returns a model: read makes objects of the evidence. The rule is broken where no order of an object's
// steps respects both the object and real time.
func New[S comparable](rule checkers.Rule, read func(e *checkers.Evidence) []*Object[S]) *Model {
	return within(stepBudget, rule, func(e *checkers.Evidence) (all []*anyObject) {
		for _, o := range read(e) {
			all = append(all, erased(o))
		}
		return all
	})
}

func within(budget int, rule checkers.Rule, read func(e *checkers.Evidence) []*anyObject) *Model {
	return &Model{rule: rule, read: read, Checker: checkers.New(rule.Checker, []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		for _, o := range read(e) {
			told, overlaps := o.count()
			r.Examined(told)
			r.Threat(rule.Threat, overlaps)
			(&trial{r, o, rule.ID, budget}).judge()
		}
	})}
}

// Within is the model with another budget for each search, in steps: who judges many runs has less time for each.
func (m *Model) Within(steps int) checkers.Checker { return within(steps, m.rule, m.read) }

// count returns of how many steps somebody was told, and how many began while another went on.
func (o *anyObject) count() (told, overlaps int) {
	busy := uint64(0)
	for _, s := range o.inOrder() {
		if s.Op != nil && !s.Maybe {
			told++
		}
		if s.Call < busy {
			overlaps++
		}
		busy = max(busy, s.Return)
	}
	return told, overlaps
}
