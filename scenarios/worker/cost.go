package worker

import "time"

// Cost is the processor time that judging a run took. Invariants are judged while it goes on, and are not in it.
type Cost struct {
	Records int           `json:"records"`   // the length of the history: operations, facts and frames
	Checks  time.Duration `json:"checks_ns"` // the checkers of the scenario
	Second  time.Duration `json:"second_ns"` // the second opinion
}

// stopwatch reads processor time, which also passes in the bubble of a guest.
type stopwatch struct{ last time.Duration }

// lap returns the time since the last lap.
func (s *stopwatch) lap() time.Duration {
	before := s.last
	s.last = cpuTime()
	return s.last - before
}
