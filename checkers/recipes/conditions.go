package recipes

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// WithoutIntrusion applies a checker only to runs in which no third party deleted a node. A holder learns of a deletion
// after the next client may have, so exclusion then rests on fencing tokens alone.
func WithoutIntrusion(c checkers.Checker) checkers.Checker {
	return conditional{c, func(l *history.Log) bool {
		return !slices.ContainsFunc(l.Ops, func(op history.Op) bool { return op.Kind == history.Recipe && op.Name == Intrusion })
	}}
}

// WhileDatesAgree applies a checker only to runs in which no fault changed the clock of a client.
func WhileDatesAgree(c checkers.Checker) checkers.Checker {
	return conditional{c, func(l *history.Log) bool { return !datesDiffer(l) }}
}

// conditional is a checker that examines nothing unless its condition holds.
type conditional struct {
	checkers.Checker
	applies func(*history.Log) bool
}

// OfLiveness implements checkers.Lively.
func (c conditional) OfLiveness() bool { return checkers.OfLiveness(c.Checker) }

func (c conditional) Check(l *history.Log) outcome.Check {
	if !c.applies(l) {
		l = &history.Log{}
	}
	return c.Checker.Check(l)
}
