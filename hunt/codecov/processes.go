package codecov

import (
	"sync/atomic"
)

// Sample is a copy of the coverage data in the memory of another process.
type Sample struct {
	Packages [][]byte // the metadata of each, in the order in which the counters number them
	Counters []uint32
}

// TallyOfSamples says which blocks any of the processes has reached. They may be of different programs, and a package that
// several share counts once. Go list finds the sources from dir.
func TallyOfSamples(samples []Sample, dir string) (*Tally, error) {
	var all []instrumented
	numbers := map[string]int{} // by metadata: an index of all
	for _, s := range samples {
		for _, blob := range s.Packages {
			if _, known := numbers[string(blob)]; known {
				continue
			}
			p, ok := decodePackage(blob)
			if !ok {
				return nil, errDamaged
			}
			numbers[string(blob)], all = len(all), append(all, p)
		}
	}
	t := newTally(all)
	if len(t.packages) == 0 {
		return nil, ErrNothingUnderTest
	}
	for _, s := range samples {
		var renumbered Tally
		for _, blob := range s.Packages {
			renumbered.counters = append(renumbered.counters, t.counters[numbers[string(blob)]])
		}
		renumbered.AddUncounted(s.hits())
	}
	t.readSources(dir)
	return t, nil
}

func (s Sample) hits() Hits {
	c := Counters{memory: make([]atomic.Uint32, len(s.Counters))}
	for i, n := range s.Counters {
		c.memory[i].Store(n)
	}
	return c.Take()
}
