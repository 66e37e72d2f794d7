package worker

import (
	"maps"

	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Starts counts how the runs that could have a snapshot have started. That depends on the number of workers, unlike their results.
type Starts struct {
	Restored int
	Later    int            // those of them that have skipped more than the start-up
	Afresh   map[string]int // by the reason

	Boots  int            // the restarts that have skipped their boot
	NoBoot map[string]int // the runs with a restart that could not, by the reason
}

// Starts returns the counts so far.
func (p *Pool) Starts() Starts {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.starts
	s.Afresh, s.NoBoot = maps.Clone(s.Afresh), maps.Clone(s.NoBoot)
	return s
}

func (p *Pool) countSnapshot(u tape.Use) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case u.Checkpoint:
		p.starts.Restored, p.starts.Later = p.starts.Restored+1, p.starts.Later+1
	case u.Restored:
		p.starts.Restored++
	case u.Why != "":
		countReason(&p.starts.Afresh, u.Why)
	}
	if p.starts.Boots += u.Boots; u.WhyNoBoot != "" {
		countReason(&p.starts.NoBoot, u.WhyNoBoot)
	}
}

func countReason(counts *map[string]int, why string) {
	if *counts == nil {
		*counts = map[string]int{}
	}
	(*counts)[why]++
}
