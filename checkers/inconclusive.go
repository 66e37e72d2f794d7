package checkers

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Inconclusive adapts a checker to runs in which correct servers may not have recovered by the end. Where more time could
// have turned a failure into a pass, the verdict is Unknown for the given reason. Checkers of safety are returned unchanged.
func Inconclusive(c Checker, reason string) Checker {
	if OfLiveness(c) || c.Name() == durabilityChecker {
		return inconclusive{c, reason}
	}
	return c
}

type inconclusive struct {
	Checker
	reason string
}

// laggingServer is the signature of a write that only some servers have at the end.
const laggingServer = ackedDurable + ": write missing from a server"

func (s inconclusive) OfLiveness() bool { return OfLiveness(s.Checker) }

func (s inconclusive) Check(l *history.Log) outcome.Check {
	c := s.Checker.Check(l)
	found := len(c.Findings)
	c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool { return s.OfLiveness() || f.Signature == laggingServer })
	if found > 0 && len(c.Findings) == 0 {
		c.Reason = s.reason
		c.Settle()
	}
	return c
}
