package campaign

import (
	"cmp"
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/zookeeper/caveats"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/worker"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// candidateRuns is what a search keeps of its runs, by their compact plans.
type candidateRuns struct {
	// controls have no faults, and do not show the finding. Later passes, the premises and the report all ask for them again.
	controls map[string]*outcome.Outcome

	mu         sync.Mutex // candidates run ahead
	timetables map[string]caveats.Timetable
}

func hasFaults(p *scenarios.Plan) bool { return len(p.Faults)+len(p.Lasting) > 0 }

// controlOf returns a plan without its faults.
func controlOf(p *scenarios.Plan) *scenarios.Plan {
	control := *p
	control.Faults, control.Lasting = []fault.Clause{}, nil
	return &control
}

func (s *shrinking) isControl(c *scenarios.Plan) bool {
	return s.found.Scenario.HasGuests() && !hasFaults(c) && hasFaults(s.smallest.Load())
}

func (s *shrinking) request(c *scenarios.Plan) worker.Request {
	q := worker.Request{Scenario: s.found.Scenario.Name, Plan: c.JSON(), HistoryOfFailure: len(s.unlike) > 0}
	if realProcesses(s.found.Scenario) {
		q.HistoryOfFailure, q.Shared = true, sharedTime(s.smallest.Load(), c)
		if s.ofClients && len(c.Faults) == 1 { // most guesses are the run without faults until theirs begins
			q.Shared = max(q.Shared, sharedTime(controlOf(c), c).Truncate(time.Second))
		}
		q.History = s.ofClients && s.isControl(c) // see shareControl; that of servers is too large to keep
	}
	return q
}

func (s *shrinking) run(c *scenarios.Plan) (*outcome.Outcome, error) {
	if finding, known := s.seenFinding(); known && s.lacksPeer(c, finding) || s.lacksWorkload(c) { // its result would not matter
		return &outcome.Outcome{}, nil
	}
	q := s.request(c)
	private.Of(&q).Timetable = !hasFaults(c) || c.AimsAtZooKeeper != s.found.Original.AimsAtZooKeeper
	a, err := s.Pool.Ask(q)
	if t := private.Of(&a).Timetable; t != nil {
		s.kept.mu.Lock()
		defer s.kept.mu.Unlock()
		s.kept.timetables[string(c.Compact())] = t
	}
	return a.Outcome, err
}

// timetableOf implements clues.Run.Requests.
func (s *shrinking) timetableOf(plan []byte) caveats.Timetable {
	if s.ahead != nil {
		s.ahead.await(plan)
	}
	s.kept.mu.Lock()
	defer s.kept.mu.Unlock()
	return s.kept.timetables[string(plan)]
}

// runOriginal returns the run of the original plan, which is empty if it cannot be made. If no hunt has made it, it gives the clues too.
func (s *shrinking) runOriginal() *outcome.Outcome {
	if known := cmp.Or(s.seen, s.first); known != nil {
		return known
	}
	q := s.request(s.found.Original)
	private.Of(&q).Clues = true
	a, err := s.Pool.Ask(q)
	if err != nil {
		return &outcome.Outcome{}
	}
	s.clues = a.Clues
	return a.Outcome
}

// shareControl saves the report its run of a plan without faults, if the search has made that.
func (s *shrinking) shareControl(p *scenarios.Plan) {
	control := controlOf(p)
	if out := s.kept.controls[string(control.Compact())]; out != nil {
		s.replays.add(worker.Request{Scenario: s.found.Scenario.Name, Plan: control.JSON()}, out)
	}
}
