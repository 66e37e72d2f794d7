package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Unsettled adapts a checker to runs in which correct servers may not have recovered by the end. Where more time could
// have turned a failure into a pass, the verdict is Unknown for the given reason. Checkers of safety are returned unchanged.
func Unsettled(c checkers.Checker, reason string) checkers.Checker {
	if checkers.OfLiveness(c) || c.Name() == checkers.Durability().Name() {
		return unsettled{c, reason}
	}
	return c
}

type unsettled struct {
	checkers.Checker
	reason string
}

func (s unsettled) OfLiveness() bool { return checkers.OfLiveness(s.Checker) }

func (s unsettled) Check(l *history.Log) outcome.Check {
	c := s.Checker.Check(l)
	found := len(c.Findings)
	c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
		return s.OfLiveness() || f.Signature == checkers.LaggingServer
	})
	if found > 0 && len(c.Findings) == 0 {
		c.Reason = s.reason
		c.Settle()
	}
	return c
}
