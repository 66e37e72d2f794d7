package hunt

import (
	"cmp"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func hasFaults(p *scenarios.Plan) bool { return len(p.Faults)+len(p.Lasting) > 0 }

// isControl reports whether a candidate asks if a user's programs fail without any fault.
func (s *shrinking) isControl(c *scenarios.Plan) bool {
	return s.found.of.Guests && !hasFaults(c) && hasFaults(s.smallest.Load())
}

func (s *shrinking) trialOf(c *scenarios.Plan) trial.Trial {
	of := s.found.of
	t := of.Trial(trial.Shrink, c, of.Timeline|trial.HistoryOfFailure.If(len(s.unlike) > 0))
	t.Keep |= trial.Timetable.If(!hasFaults(c) || c.AimsAtZooKeeper != s.found.Original.AimsAtZooKeeper)
	t.Keep |= trial.History.If(s.ofClients && s.isControl(c)) // the report needs it too; that of servers is too large to keep
	if !t.Keep.Has(trial.Timetable) {                         // later guesses, controls and the report reuse those runs
		t.Mode = s.mode()
	}
	if of.Processes {
		t.Shared = sharedTime(s.smallest.Load(), c)
	}
	if s.ofClients && len(c.Faults) == 1 { // most guesses are the run without faults until theirs begins
		t.Shared = max(t.Shared, sharedTime(trial.WithoutFaults(c), c).Truncate(time.Second))
	}
	return t
}

// isFutile reports whether the result of a candidate would not matter.
func (s *shrinking) isFutile(c *scenarios.Plan) bool {
	finding, known := s.seenFinding()
	return known && s.lacksPeer(c, finding) || s.lacksWorkload(c)
}

func (s *shrinking) run(c *scenarios.Plan) (*outcome.Outcome, error) {
	if s.isFutile(c) {
		return &outcome.Outcome{}, nil
	}
	return s.runner.Outcome(s.trialOf(c))
}

func (s *shrinking) begin(c *scenarios.Plan, running *sync.WaitGroup) {
	if !s.isFutile(c) {
		s.runner.Begin(s.trialOf(c), running)
	}
}

// timetableOf implements shrink.Clues.Requests.
func (s *shrinking) timetableOf(plan []byte) caveats.Timetable {
	return s.runner.Recall(trial.Trial{Purpose: trial.Shrink, Of: s.found.of, Source: trial.Source{Plan: plan}, Keep: trial.Timetable}).Timetable
}

// runOriginal returns the run of the original plan, which is empty if it cannot be made. If no hunt has made it, it gives the clues too.
func (s *shrinking) runOriginal() *outcome.Outcome {
	if known := cmp.Or(s.seen, s.first); known != nil {
		return known
	}
	x, err := s.runner.Run(s.found.of.Trial(trial.Inspect, s.found.Original, s.found.of.Timeline|trial.Clues))
	if err != nil {
		return &outcome.Outcome{}
	}
	s.clues = x.Clues
	return x.Outcome
}
