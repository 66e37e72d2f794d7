package hunt

import (
	"sync"
	"time"

	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

// lateCheckpoints lets the late runs of a seed skip the load that they have in common with its calm run. Like any snapshot, that
// changes no result. The zero value is ready for use.
type lateCheckpoints struct {
	mu sync.Mutex
	at map[string]time.Duration // by scenario: a time before the first fault of each late run so far
}

// sharedBy returns Request.Shared for the run of a pattern. A calm run cannot know when the late faults will come, so it goes by
// earlier seeds. All use one time, because each further checkpoint would take memory.
func (l *lateCheckpoints) sharedBy(pattern string, p *scenarios.Plan) time.Duration {
	if !patterns.BeginsCalmly(pattern) {
		return 0
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.at == nil {
		l.at = map[string]time.Duration{}
	}
	for _, c := range p.Faults {
		if earliest, known := l.at[p.Scenario]; !known || time.Duration(c.At) < earliest {
			l.at[p.Scenario] = time.Duration(c.At).Truncate(time.Second / 2)
		}
	}
	return l.at[p.Scenario]
}
