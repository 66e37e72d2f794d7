package worker

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/host/trap/tape"
)

// activity is what a pool has done, for lines of progress. It depends on real time and on the number of workers.
type activity struct {
	Runs       int       // that have ended
	FirstEnded time.Time // that run has paid for the archives and the start-up
	Audits     int       // that are under way

	unshared map[string]int // the runs that have repeated a start-up, by the reason
}

// Activity returns the pool's activity so far.
func (*poolInputs) Activity(p *Pool) activity {
	p.mu.Lock()
	defer p.mu.Unlock()
	a := p.activity
	a.unshared = maps.Clone(a.unshared)
	return a
}

// Unshared says why many runs repeat their start-up, or returns "". A few do in any hunt.
func (a activity) Unshared() string {
	const few, oneIn = 2, 3
	for _, why := range slices.Sorted(maps.Keys(a.unshared)) {
		if runs := a.unshared[why]; runs > few && runs*oneIn >= a.Runs {
			return fmt.Sprintf("%d of %d runs have repeated the start-up: %s", runs, a.Runs, why)
		}
	}
	return ""
}

func (p *Pool) countRun(scenario string, a answer) {
	if a.Outcome == nil {
		return
	}
	why := a.Planning.Unshared
	if isolation := p.Isolation(scenario); isolation != nil && ofProcesses(a.Outcome) {
		why = isolation.Reason
	} else if a.Snapshot.Why != "" && a.Snapshot.Why != tape.NoneYet {
		why = a.Snapshot.Why
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.activity.Runs++
	if p.activity.Runs == 1 {
		p.activity.FirstEnded = time.Now()
	}
	if why != "" {
		countReason(&p.activity.unshared, why)
	}
}

func (p *Pool) countAudits(change int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.activity.Audits += change
}
