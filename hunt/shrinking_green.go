package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// A shrunk plan must pass once its bug is fixed. So shrinking refuses a candidate that a correct system would fail, or in
// which it would have nothing to pass.

// dependOnPeers are the checkers that a correct program can fail when another one never runs: it waits for that peer,
// or misses the work that the peer was to do.
var dependOnPeers = []string{"processes", "service-recovers", opname.Checker, opname.ReadsLast, opname.LogPrefix, opname.ReplicasAgree}

// lacksPeer reports whether a candidate leaves out a real process whose absence alone could cause the finding. Such a plan
// would go on failing after the fix. A client that only executes the plan's operations is nobody's peer.
func (s *shrinking) lacksPeer(c *scenarios.Plan, finding outcome.Finding) bool {
	original := s.found.Original
	isPeer := func(client int) bool {
		return !slices.Contains(original.Idle, client) && !slices.ContainsFunc(original.Ops, func(op workloads.Op) bool { return op.Client == client })
	}
	return s.found.of.Processes && slices.Contains(dependOnPeers, finding.Checker) && slices.ContainsFunc(c.Idle, isPeer)
}

// lacksWorkload reports whether a candidate has lost all operations on the servers under test.
func (s *shrinking) lacksWorkload(c *scenarios.Plan) bool {
	inTime := func(op workloads.Op) bool { return op.At < c.Duration }
	return c.GuestServers && len(s.found.Original.Ops) > 0 && !slices.ContainsFunc(c.Ops, inTime)
}

// losesWrites reports whether a candidate's run has no write acknowledged, although the original's has.
func (s *shrinking) losesWrites(out *outcome.Outcome) bool {
	unacknowledged := func(c outcome.Check) bool { return c.Name == opname.Acknowledged && c.Examined == 0 }
	return slices.ContainsFunc(out.Checks, unacknowledged) && !slices.ContainsFunc(s.originalRun().Checks, unacknowledged)
}
