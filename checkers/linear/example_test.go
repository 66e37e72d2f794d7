package linear_test

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A register of one's own: each read must return what was written last.
func ExampleNew() {
	rule := checkers.Rule{ID: "LAST", Checker: "register", Quote: "A read returns what was written last.", Class: outcome.Bug, Severity: checkers.Safety, Threat: linear.Overlapped}
	judge := linear.New(rule, func(e *checkers.Evidence) []*linear.Object[string] {
		register := &linear.Object[string]{Name: "register"}
		for i := range e.Ops {
			op := &e.Ops[i]
			do := func(string) (string, bool) { return op.Text, true }
			if op.Name == "read" {
				do = func(last string) (string, bool) { return last, last == op.Text }
			}
			register.Steps = append(register.Steps, &linear.Step[string]{Does: op.Name, Op: op, Call: op.Call, Return: op.Return, Do: do})
		}
		return []*linear.Object[string]{register}
	})

	var l history.Log
	for _, op := range []history.Op{{Client: 1, Name: "write", Text: "a"}, {Client: 2, Name: "write", Text: "b"}, {Client: 3, Name: "read", Text: "a"}} {
		op.Kind = history.Recipe
		l.Return(l.Call(0, op), 0, history.OK, nil)
	}
	fmt.Println(judge.Check(&l).Findings[0].Message)
	// Output: "read" by client C on register ("a") at 0.000000s cannot be linearized with the operations before it; a linearization without it ends in the state b, after "write" by client B on register ("b") at 0.000000s
}
