package registers

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Rule is what registers promise.
var Rule = checkers.Rule{
	ID: "LIN-register", Checker: "linear-register", Class: outcome.Bug, Severity: checkers.Safety, Threat: linear.Overlapped,
	Quote: "Reads and writes of a register have one order that respects real time, in which each read returns what was written last.",
}

// content is what a register holds. What it held first is known when somebody has read it.
type content struct {
	Text  string
	Known bool
}

func (c content) String() string {
	if !c.Known {
		return "what it held first"
	}
	return c.Text
}

// Model judges each register by itself.
func Model() checkers.Checker { return bySize{model(narrow)} }

// model returns a model of which each register's steps are prepared for the search.
func model(prepare func([]*linear.Step[content]) []*linear.Step[content]) *linear.Model {
	return linear.New(Rule, func(e *checkers.Evidence) (all []*linear.Object[content]) {
		byName := map[string]*linear.Object[content]{}
		for i := range e.Ops {
			op := &e.Ops[i]
			s := stepOf(op)
			if s == nil {
				continue
			}
			if byName[op.Name] == nil {
				byName[op.Name] = &linear.Object[content]{Name: op.Name}
				all = append(all, byName[op.Name])
			}
			byName[op.Name].Steps = append(byName[op.Name].Steps, s)
		}
		for _, o := range all {
			o.Steps = prepare(o.Steps)
		}
		return all
	})
}

// stepOf is an operation on a register, or nil: one that is about something else, or has failed, or that
// only asked and was told nothing. A change of which nobody knows whether it was made may be made at any time.
func stepOf(op *history.Op) *linear.Step[content] {
	do := meaning(op)
	if do == nil || op.Status == history.Fail || op.Kind == edn.RegisterRead && op.Status != history.OK {
		return nil
	}
	s := &linear.Step[content]{Does: string(op.Kind), Op: op, Call: op.Call, Return: op.Return, Do: do}
	if op.Status != history.OK {
		s.Return, s.Maybe = checkers.Endless, true
	}
	return s
}

func meaning(op *history.Op) func(content) (content, bool) {
	switch op.Kind {
	case edn.RegisterRead:
		return func(c content) (content, bool) {
			return content{op.Text, true}, !c.Known || c.Text == op.Text
		}
	case edn.RegisterWrite:
		return func(content) (content, bool) { return content{op.Text, true}, true }
	case edn.CompareAndSet:
		before, after := edn.Change(op.Text)
		return func(c content) (content, bool) {
			return content{after, true}, !c.Known || c.Text == before
		}
	}
	return nil
}
