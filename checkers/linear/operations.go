package linear

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/grants"
	"github.com/zoobreak/zoobreak/history"
)

// asked is the step, or one of the steps, of an operation that has not failed. Where nobody knows whether it took
// effect, it may do so at any time, or never.
func asked[S comparable](op *history.Op, does string, do func(S) (S, bool)) *Step[S] {
	return (*Step[S])(grants.Asked(op, does, do))
}

// repeated is the steps of an operation that its recipe makes again if an answer is lost, and that replaces then what others
// have done meanwhile: recipes.Barrier and recipes.Config say so. It may have one effect more each time that its client is
// disconnected.
func repeated[S comparable](e *checkers.Evidence, op *history.Op, do func(S) (S, bool)) []*Step[S] {
	steps := []*Step[S]{asked(op, op.Name, do)}
	for range disconnections(e, op) {
		again := asked(op, op.Name, do)
		again.Maybe = true
		steps = append(steps, again)
	}
	return steps
}

// disconnections counts how often a client was cut off from the service while it waited for an operation. So often, at most,
// was a request sent again, also if the client died and has not said how often that was.
func disconnections(e *checkers.Evidence, op *history.Op) (n int) {
	until := checkers.End(op)
	if at, died := e.Died.After(op.Client, op.Call); died {
		until = min(until, at)
	}
	if !e.CutOff(op.Client, op.Call, until) {
		return 0
	}
	from, _ := slices.BinarySearchFunc(e.Ops, op.Call, func(o history.Op, at uint64) int { return cmp.Compare(o.Call, at) })
	for _, o := range e.Ops[from:] {
		if o.Call >= until {
			break
		}
		if o.Client == op.Client && o.Kind == history.Event && o.Name == "session disconnected" {
			n++
		}
	}
	return n
}

// subjects returns what the operations of recipes are about, in the order of first use, each with those that are
// about it.
func subjects(e *checkers.Evidence) (names []string, about map[string][]*history.Op) {
	about = map[string][]*history.Op{}
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind != history.Recipe || op.Path == "" {
			continue
		}
		on := string(op.Path)
		if about[on] == nil {
			names = append(names, on)
		}
		about[on] = append(about[on], op)
	}
	return names, about
}

// each makes an object of each subject, with one step for each operation that did not fail and has a meaning.
func each[S comparable](initial S, meaning func(op *history.Op) func(S) (S, bool)) func(e *checkers.Evidence) []*Object[S] {
	return split(initial, func(_ *checkers.Evidence, op *history.Op) (all []*Step[S]) {
		if do := meaning(op); do != nil && op.Status != history.Fail {
			all = append(all, asked(op, op.Name, do))
		}
		return all
	})
}

// split makes an object of each subject, with any number of steps for each operation.
func split[S comparable](initial S, steps func(e *checkers.Evidence, op *history.Op) []*Step[S]) func(e *checkers.Evidence) []*Object[S] {
	return func(e *checkers.Evidence) (all []*Object[S]) {
		names, about := subjects(e)
		for _, name := range names {
			o := &Object[S]{Name: name, Initial: initial}
			for _, op := range about[name] {
				o.Steps = append(o.Steps, steps(e, op)...)
			}
			if len(o.Steps) > 0 {
				all = append(all, o)
			}
		}
		return all
	}
}
