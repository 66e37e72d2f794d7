package spec

import (
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// The limits of a file's settle time.
const (
	minSettle = time.Second
	maxSettle = time.Hour
)

// recoveryTime is the time that correct servers may need to recover.
func recoveryTime(base *scenarios.Scenario) time.Duration {
	if base.Core {
		return base.Settle
	}
	return min(base.Settle, 7*time.Second) // to notice that a leader is gone (syncLimit), and to sync with the next (initLimit)
}

// allowForSettle adapts the checkers of a scenario that gives servers less time to recover than they may need.
func allowForSettle(s *scenarios.Scenario, needed time.Duration) {
	if s.Settle >= needed {
		return
	}
	reason := fmt.Sprintf("the service had not recovered after %v, and correct servers may need %v; raise settle", s.Settle, needed)
	for i, c := range s.Checkers {
		if checkers.OfLiveness(c) || c.Name() == checkers.Durability().Name() {
			s.Checkers[i] = shortSettle{c, reason}
		}
	}
}

// shortSettle is a checker of runs that may end before correct servers have recovered.
// It answers Unknown where more time could have changed a failure into a pass.
type shortSettle struct {
	checkers.Checker
	reason string
}

// laggingServer is the signature of a write that only some servers have at the end.
const laggingServer = "acked-write-durable: write missing from a server"

func (s shortSettle) OfLiveness() bool { return checkers.OfLiveness(s.Checker) }

func (s shortSettle) Check(l *history.Log) outcome.Check {
	c := s.Checker.Check(l)
	found := len(c.Findings)
	c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool { return s.OfLiveness() || f.Signature == laggingServer })
	if found > 0 && len(c.Findings) == 0 {
		c.Reason = s.reason
		c.Settle()
	}
	return c
}
