//go:build linux && (amd64 || arm64)

package child

import "github.com/zoobreak/zoobreak/sim/host/trap/internal/child/internal/arch"

// Loops that spin often keep statistics: MongoDB counts each time that it takes a lock. A counter is a word of 64 bits that
// a loop only adds a constant to. It cannot end the loop, but its value says how many laps the thread has made, which depends
// on real time. So the thread is credited with as many more laps as bring the first counter to a round number. That is a
// state which the loop would have reached by itself, and the same one however many laps it has really made.

type counter struct {
	address uint64
	perLap  uint64
}

const (
	mostCounters = 16
	// roundCount is far more than a loop counts before it is examined.
	roundCount = 1 << 36
	// A sum below greatestCount sets no flag that a jump could depend on.
	greatestCount = 1 << 62
)

// findCounters makes another lap, and returns the words that grow in it, if they explain how the pages changed in the previous one.
func (t *Thread) findCounters(changed []pageHash, lap func() bool) (all []counter) {
	type page = [pageSize / 8]uint64
	if len(changed) > mostCounters {
		return nil
	}
	middle := make([]page, len(changed))
	for i, c := range changed {
		middle[i], _ = Load[page](t, c.address)
	}
	if !lap() {
		return nil
	}
	for i, c := range changed {
		last, _ := Load[page](t, c.address)
		first := middle[i]
		for j, value := range last {
			if growth := value - middle[i][j]; growth != 0 {
				if growth > arch.MostPerLap || value >= greatestCount || middle[i][j] >= greatestCount {
					return nil
				}
				first[j] -= growth
				all = append(all, counter{c.address + 8*uint64(j), growth})
			}
		}
		if hashPage(bytesOf(&first)) != c.sum || len(all) > mostCounters {
			return nil
		}
	}
	return all
}

// onlyAddsTo reports whether a lap does nothing with the counters but add constants to them.
func (s *stepper) onlyAddsTo(counters []counter, steps int) bool {
	var words []uint64
	for _, c := range counters {
		words = append(words, c.address)
	}
	return s.OnlyAddsTo(words, steps)
}

// skipLaps advances the counters by the number of laps that brings the first one to the next round number.
func (s *stepper) skipLaps(counters []counter) bool {
	t := s.thread
	first, ok := Load[uint64](t, counters[0].address)
	laps := (roundCount - first%roundCount + counters[0].perLap - 1) / counters[0].perLap
	for _, c := range counters {
		value, _ := Load[uint64](t, c.address)
		ok = ok && Store(t, c.address, value+laps*c.perLap)
		s.Credit(c.address, laps*c.perLap)
	}
	return ok
}
