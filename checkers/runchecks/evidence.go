package runchecks

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
)

// ProbeClient is the number, in a history, of the client that demands progress.
const ProbeClient = 0

// Named returns the checker with the name, or nil.
func Named(all []checkers.Checker, name string) checkers.Checker {
	if i := slices.IndexFunc(all, func(c checkers.Checker) bool { return c.Name() == name }); i >= 0 {
		return all[i]
	}
	return nil
}

// Succeeded counts the operations that took effect.
func Succeeded(log *history.Log) (n int) {
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Status == history.OK && op.Kind != history.Note && op.Kind != history.Event && op.Kind != history.Lost {
			n++
		}
	}
	return n
}

// Answered reports whether op is a program's request or handshake to which a server replied.
func Answered(op history.Op) bool {
	return op.Kind == history.Wire && op.Client != ProbeClient && (op.Status == history.OK || op.Status == history.Fail)
}
