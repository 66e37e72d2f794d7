package campaign

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/opname"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// shrinking is one search for a smaller plan that shows a finding.
type shrinking struct {
	Triager
	found     *Found
	signature string
	finest    func() string                  // see finestSignature
	ahead     *lookahead                     // nil if candidates run one at a time
	best      *outcome.Outcome               // of the last candidate that showed the finding
	smallest  atomic.Pointer[scenarios.Plan] // that candidate, or the original
	err       error                          // the first of the pool
	calls     uint64                         // the system calls of all candidates
}

// shrink sets f.Plan to the smallest plan that it finds from f.Original. It returns the run of that plan, or nil if that is the original.
func (t Triager) shrink(ctx context.Context, f *Found, signature string) (*outcome.Outcome, error) {
	s := &shrinking{Triager: t, found: f, signature: signature}
	s.smallest.Store(f.Original)
	s.finest = sync.OnceValue(s.finestSignature)
	fails := func(c *scenarios.Plan) bool { return ctx.Err() == nil && s.affordable() && s.fails(c) }
	f.shrunkTo(f.Original)
	start := s.nameRequests(fails)
	search, budget := scenarios.Shrink, max(t.Runs, t.mostRuns)
	if t.Quick {
		search = scenarios.ShrinkQuickly
		s.ahead = newLookahead(t.Pool.Size(), budget, s.run, func(fails func(*scenarios.Plan) bool, runs int) { search(start, fails, runs) })
	}
	f.Plan, _ = search(start, fails, budget)
	if s.ahead != nil {
		s.ahead.wait()
		s.ahead = nil
	}
	if s.err == nil && ctx.Err() == nil {
		s.anchor(fails)
	}
	if ctx.Err() != nil {
		f.Notes = append(f.Notes, "Shrinking was stopped early; zoobreak shrink continues it.")
	}
	f.shrunkTo(f.Plan)
	return s.best, s.err
}

// affordable reports whether the budget allows another candidate. Once it is false, it stays so.
func (s *shrinking) affordable() bool {
	return s.found.Runs < s.Runs || s.calls < extraShrinkCalls && len(s.smallest.Load().Ops) > fewOperations
}

func (s *shrinking) run(c *scenarios.Plan) (*outcome.Outcome, error) {
	if finding, known := s.seenFinding(); known && s.lacksPeer(c, finding) { // it would need a start-up of its own, to no purpose
		return &outcome.Outcome{}, nil
	}
	q := worker.Request{Scenario: s.found.Scenario.Name, Plan: c.JSON()}
	if realProcesses(s.found.Scenario) {
		q.HistoryOfFailure, q.Shared = true, sharedTime(s.smallest.Load(), c)
	}
	return s.Pool.Run(q)
}

// fails runs a candidate, and reports whether it shows the finding.
func (s *shrinking) fails(c *scenarios.Plan) (shown bool) {
	f, run := s.found, s.run
	if s.ahead != nil {
		run = s.ahead.outcome
		defer func() { s.ahead.answer(shown) }()
	}
	f.Runs++
	out, err := run(c)
	if err != nil {
		s.err = cmp.Or(s.err, err)
		return false
	}
	s.calls += out.Calls
	finding, shown := out.Find(s.signature)
	shown = shown && (finding.Signature == s.signature || finding.Signature == s.finest()) && !s.lacksPeer(c, finding)
	shown = shown && !s.gainsCause(finding) && showsAll(out, s.keeps)
	if shown {
		s.best = out
		s.smallest.Store(c)
	}
	if shown && reports.Size(c.Size()) != f.Shrinking[len(f.Shrinking)-1].Size {
		f.shrunkTo(c)
	}
	if s.Progress != nil {
		s.Progress(reports.ShrinkStep{Runs: f.Runs, Size: f.Shrinking[len(f.Shrinking)-1].Size})
	}
	return shown
}

// gainsCause reports whether a finding that stood alone follows from another in a candidate, which then shows a different bug.
func (s *shrinking) gainsCause(finding outcome.Finding) bool {
	first, known := s.seenFinding()
	return known && first.Follows.Rule == "" && finding.Follows.Rule != ""
}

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
	return realProcesses(s.found.Scenario) && slices.Contains(dependOnPeers, finding.Checker) && slices.ContainsFunc(c.Idle, isPeer)
}

// seenFinding returns the finding as the hunt's run of the original plan showed it, if there was such a run.
func (s *shrinking) seenFinding() (outcome.Finding, bool) {
	if s.seen == nil {
		return outcome.Finding{}, false
	}
	return s.seen.Find(s.signature)
}

// finestSignature returns the signature under which the original plan shows a family of findings, or "". Shrinking keeps to
// that one, because another of the family has another cause, which the user may have accepted.
func (s *shrinking) finestSignature() string {
	if finding, known := s.seenFinding(); known {
		return finding.Signature
	}
	out, err := s.run(s.found.Original)
	if err != nil {
		return ""
	}
	finding, _ := out.Find(s.signature)
	return finding.Signature
}

// anchor replaces the instants of the plan's faults by triggers, with the runs that are left.
func (s *shrinking) anchor(fails func(*scenarios.Plan) bool) {
	f := s.found
	if s.Runs-f.Runs < 2 || !slices.ContainsFunc(f.Plan.Faults, func(c fault.Clause) bool { return !c.Waits() }) {
		return
	}
	out := s.best
	if out == nil || out.History == nil {
		f.Runs++
		out, s.err = s.Pool.Run(worker.Request{Scenario: f.Scenario.Name, Plan: f.Plan.JSON(), History: true})
	}
	if s.err == nil && out.History != nil { // a worker that crashes leaves none
		f.Plan = scenarios.Anchor(f.Plan, out.History, fails, s.Runs-f.Runs)
	}
}

// shrunkTo records the progress of shrinking.
func (f *Found) shrunkTo(p *scenarios.Plan) {
	f.Shrinking = append(f.Shrinking, reports.ShrinkStep{Runs: f.Runs, Size: reports.Size(p.Size())})
}
