package dispatch

import (
	"math"
	"slices"
)

// Startup identifies the runs that can begin from one snapshot. The zero value is for a run that has none.
type Startup struct {
	Scenario string
	Root     uint64
}

// runsPerStartup is how many consecutive runs usually share a start-up. If there are more or fewer, only time is lost.
const runsPerStartup = 32

// Queue has the runs that wait for a worker. They are numbered from 0, in the order of Add.
type Queue struct {
	waiting []run
	added   int
	urgent  int                  // the runs with lower numbers start before all others
	latest  []map[string]Startup // by worker and scenario
	holders map[Startup]int      // how often each is in latest
}

type run struct {
	number  int
	startup Startup
}

// New returns an empty queue for so many workers, which are numbered from 0.
func New(workers int) *Queue {
	q := &Queue{holders: map[Startup]int{}}
	for range workers {
		q.latest = append(q.latest, map[string]Startup{})
	}
	return q
}

// Add appends a run, and returns its number.
func (q *Queue) Add(s Startup) int {
	q.waiting = append(q.waiting, run{q.added, s})
	q.added++
	return q.added - 1
}

// Len returns how many runs wait.
func (q *Queue) Len() int { return len(q.waiting) }

// Started returns how many runs Next has returned.
func (q *Queue) Started() int { return q.added - len(q.waiting) }

// First returns the lowest number that has not started.
func (q *Queue) First() int {
	if len(q.waiting) == 0 {
		return q.added
	}
	return q.waiting[0].number
}

// WantsMore reports whether another run would give Next a better choice.
func (q *Queue) WantsMore() bool {
	return len(q.waiting) == 0 || len(q.holders) > 0 && len(q.latest) > 1 && q.added < q.First()+q.reach()+runsPerStartup
}

// MaxAhead bounds how far beyond First the queue wants runs.
func (q *Queue) MaxAhead() int { return (len(q.latest) + 1) * runsPerStartup }

// reach is how far beyond First a worker may begin a new start-up. The runs after a finding that ends the hunt are wasted, which costs
// in proportion to the reach. Repeated start-ups cost in proportion to runs * workers / reach. The square root minimizes their sum.
func (q *Queue) reach() int {
	workers := len(q.latest)
	finished := max(0, q.First()-workers)
	return min(int(2*math.Sqrt(float64(finished*workers))), workers*runsPerStartup)
}

// Hurry makes the runs before this one start ahead of all others.
func (q *Queue) Hurry(number int) { q.urgent = max(q.urgent, number) }

// Next removes the run that the worker is to start, and returns its number. The queue must not be empty.
//
// That is the first run for which the worker does not repeat another's start-up. If there is none, it helps where the most is left.
func (q *Queue) Next(worker int) int {
	visible, near := q.added, q.First()+q.reach()+1
	if q.First() < q.urgent {
		visible, near = q.urgent, q.urgent
	}
	candidates := q.before(visible)
	i := slices.IndexFunc(candidates, func(r run) bool {
		return q.has(worker, r.startup) || r.number < near && q.holders[r.startup] == 0
	})
	if i < 0 {
		i = q.longestWait(candidates, near)
	}
	r := q.waiting[i]
	if q.waiting = slices.Delete(q.waiting, i, i+1); r.startup != (Startup{}) {
		q.hold(worker, r.startup)
	}
	return r.number
}

// before returns the waiting runs with lower numbers.
func (q *Queue) before(number int) []run {
	n, _ := slices.BinarySearchFunc(q.waiting, number, func(r run, number int) int { return r.number - number })
	return q.waiting[:n]
}

// longestWait returns the index of the first run of the start-up that has the most candidates for each of its workers, of those with
// a run before near.
func (q *Queue) longestWait(candidates []run, near int) (index int) {
	left := map[Startup]int{}
	for _, r := range candidates {
		left[r.startup]++
	}
	most := 0.0
	for i, r := range q.before(near) {
		if each := float64(left[r.startup]) / float64(q.holders[r.startup]); each > most {
			index, most = i, each
		}
	}
	return index
}

func (q *Queue) has(worker int, s Startup) bool {
	held, ok := q.latest[worker][s.Scenario]
	return ok && held == s
}

func (q *Queue) hold(worker int, s Startup) {
	if old, ok := q.latest[worker][s.Scenario]; ok {
		if q.holders[old]--; q.holders[old] == 0 {
			delete(q.holders, old)
		}
	}
	q.latest[worker][s.Scenario] = s
	q.holders[s]++
}
