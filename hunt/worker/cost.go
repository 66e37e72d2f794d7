package worker

import "time"

// stopwatch reads processor time, which also passes in the bubble of a guest.
type stopwatch struct{ last time.Duration }

// lap returns the time since the last lap.
func (s *stopwatch) lap() time.Duration {
	before := s.last
	s.last = cpuTime()
	return s.last - before
}
