package hunt

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// After a long outage, or with long sessions, a run waits many minutes before it says that something never happens. Candidates
// wait much less: see trial.Hasty. A program that is only slow fails such a run too, so a hasty failure only guides the search.
// Invariant: the plan that shrinking returns has failed a run with the full waits.

// longWait is the time after its duration from which a failing run makes haste worth the run that confirms its result.
const longWait = 3 * time.Minute

// failing is a plan that shows the finding, with that run. The run is nil for the original plan.
type failing struct {
	plan *scenarios.Plan
	run  *outcome.Outcome
}

// mayHasten reports whether the original run has waited long, and a candidate can show its finding without that wait.
func (s *shrinking) mayHasten() bool {
	if !s.found.of.Guests || s.Runs-s.found.Runs < fewestShrinkRuns || s.isSmallEnough(s.found.Original) {
		return false
	}
	duration := s.found.Original.Duration
	if time.Duration(s.originalRun().VirtualNS)-time.Duration(duration) < longWait {
		return false
	}
	return s.liveness || s.lastEvidence() <= duration
}

// lastEvidence returns the time of the plan by which the original run had shown the finding, or its end if that is not known.
func (s *shrinking) lastEvidence() clock.Span {
	if s.clues != nil {
		if evidence := s.clues.Evidence[s.signature]; len(evidence) > 0 {
			return evidence[len(evidence)-1].End
		}
	}
	return clock.Span(s.originalRun().VirtualNS)
}

// hastily calls a search with hasty candidates, and confirms its result. If that passes, haste has misled the search, which
// then starts again without it.
func (s *shrinking) hastily(search func() *scenarios.Plan) *scenarios.Plan {
	if !s.mayHasten() {
		return search()
	}
	start := s.sure
	s.hasty = true
	s.Runs-- // for the run that confirms
	p := search()
	s.hasty = false
	s.Runs++
	switch {
	case s.best == s.sure.run || s.fails(p):
		return p
	case s.err != nil:
		return s.returnTo(s.sure)
	}
	s.returnTo(start)
	s.leastRuns = s.found.Runs + retries
	s.Runs = max(s.Runs, s.leastRuns)
	return search()
}

// mode returns that of a candidate.
func (s *shrinking) mode() trial.Mode {
	if s.hasty {
		return trial.Hasty
	}
	return ""
}

// returnTo makes an earlier plan the best one again.
func (s *shrinking) returnTo(earlier failing) *scenarios.Plan {
	s.sure, s.best = earlier, earlier.run
	s.smallest.Store(earlier.plan)
	return earlier.plan
}
