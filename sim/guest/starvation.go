package guest

// starvation is the watchdog's last resort against a goroutine that keeps others from running in tier B. The
// runtime ends most polling loops after a count; this ends the rest in real time, and the history notes that.
type starvation struct {
	turn   uint64
	ticks  int  // at which that turn was seen
	forced bool // a yield was forced before in this run
}

// relieve is called at each tick of the watchdog, and reports whether a goroutine is being starved. The first yield of
// a run is forced after limit ticks, so that a long computation stays deterministic. Later ones come after one
// tick, so that a few polling loops in a row do not look like a busy loop.
func (s *starvation) relieve(of scheduler, limit int) bool {
	turn, starving := of.Starving()
	if !starving || turn != s.turn {
		s.turn, s.ticks = turn, 0
		return false
	}
	if s.ticks++; s.ticks >= limit || s.forced {
		s.forced = true
		of.ForceYield(turn)
	}
	return true
}
