package spec

import (
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/checkers/judge"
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
		s.Checkers[i] = judge.Unsettled(c, reason)
	}
}
