package grants

import (
	"math"

	"github.com/zoobreak/zoobreak/history"
)

// endless is the position of what did not happen within the history.
const endless uint64 = math.MaxUint64

// Object is the steps on one thing.
type Object[S comparable] struct {
	Name  string
	Steps []*Step[S]
}

// Step has the fields of linear.Step, which documents them, so that one converts to the other.
type Step[S comparable] struct {
	Does         string
	Op           *history.Op
	Call, Return uint64
	Do           func(S) (next S, possible bool)
	Maybe        bool
}

// Asked is a step of an operation. Unless that succeeded, the step may take effect at any time after the call, or never.
func Asked[S comparable](op *history.Op, does string, do func(S) (S, bool)) *Step[S] {
	s := &Step[S]{Does: does, Op: op, Call: op.Call, Return: op.Return, Do: do}
	if op.Status != history.OK {
		s.Return, s.Maybe = endless, true
	}
	return s
}
