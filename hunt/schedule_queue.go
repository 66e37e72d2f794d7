package hunt

import (
	"math"
	"slices"
)

// This file decides which run a free worker starts. A snapshot belongs to one worker, and consecutive runs share a start-up. If runs
// started in order, every worker would pay for every start-up. So a worker stays with the runs of its start-up, and others go ahead
// to later ones. No result depends on this, because a hunt takes its outcomes in order.

// startupKey identifies the runs that can begin from one snapshot. The zero value is for a run that has none.
type startupKey struct {
	Scenario string
	Root     uint64
}

// runsPerStartup is how many consecutive runs usually share a start-up. If there are more or fewer, only time is lost.
const runsPerStartup = 32

// runQueue has the runs that wait for a worker. They are numbered from 0, in the order of Add.
type runQueue struct {
	waiting []queuedRun
	added   int
	urgent  int                     // the runs with lower numbers start before all others
	latest  []map[string]startupKey // by worker and scenario
	holders map[startupKey]int      // how often each is in latest
}

type queuedRun struct {
	number  int
	startup startupKey
}

// newRunQueue returns an empty queue for so many workers, which are numbered from 0.
func newRunQueue(workers int) *runQueue {
	q := &runQueue{holders: map[startupKey]int{}}
	for range workers {
		q.latest = append(q.latest, map[string]startupKey{})
	}
	return q
}

// Add appends a run, and returns its number.
func (q *runQueue) Add(s startupKey) int {
	q.waiting = append(q.waiting, queuedRun{q.added, s})
	q.added++
	return q.added - 1
}

// Len returns how many runs wait.
func (q *runQueue) Len() int { return len(q.waiting) }

// Started returns how many runs Next has returned.
func (q *runQueue) Started() int { return q.added - len(q.waiting) }

// First returns the lowest number that has not started.
func (q *runQueue) First() int {
	if len(q.waiting) == 0 {
		return q.added
	}
	return q.waiting[0].number
}

// WantsMore reports whether another run would give Next a better choice.
func (q *runQueue) WantsMore() bool {
	return len(q.waiting) == 0 || len(q.holders) > 0 && len(q.latest) > 1 && q.added < q.First()+q.reach()+runsPerStartup
}

// MaxAhead bounds how far beyond First the queue wants runs.
func (q *runQueue) MaxAhead() int { return (len(q.latest) + 1) * runsPerStartup }

// reach is how far beyond First a worker may begin a new start-up. The runs after a finding that ends the hunt are wasted, which costs
// in proportion to the reach. Repeated start-ups cost in proportion to runs * workers / reach. The square root minimizes their sum.
func (q *runQueue) reach() int {
	workers := len(q.latest)
	finished := max(0, q.First()-workers)
	return min(int(2*math.Sqrt(float64(finished*workers))), workers*runsPerStartup)
}

// Hurry makes the runs before this one start ahead of all others.
func (q *runQueue) Hurry(number int) { q.urgent = max(q.urgent, number) }

// Next removes the run that the worker is to start, and returns its number. The queue must not be empty.
//
// That is the first run for which the worker does not repeat another's start-up. If there is none, it helps where the most is left.
func (q *runQueue) Next(worker int) int {
	visible, near := q.added, q.First()+q.reach()+1
	if q.First() < q.urgent {
		visible, near = q.urgent, q.urgent
	}
	candidates := q.before(visible)
	i := slices.IndexFunc(candidates, func(r queuedRun) bool {
		return q.has(worker, r.startup) || r.number < near && q.holders[r.startup] == 0
	})
	if i < 0 {
		i = q.longestWait(candidates, near)
	}
	r := q.waiting[i]
	q.waiting = slices.Delete(q.waiting, i, i+1)
	if r.startup != (startupKey{}) {
		q.hold(worker, r.startup)
	}
	return r.number
}

// before returns the waiting runs with lower numbers.
func (q *runQueue) before(number int) []queuedRun {
	n, _ := slices.BinarySearchFunc(q.waiting, number, func(r queuedRun, number int) int { return r.number - number })
	return q.waiting[:n]
}

// longestWait returns the index of the first run of the start-up that has the most candidates for each of its workers, of those with
// a run before near.
func (q *runQueue) longestWait(candidates []queuedRun, near int) (index int) {
	left := map[startupKey]int{}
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

func (q *runQueue) has(worker int, s startupKey) bool {
	held, ok := q.latest[worker][s.Scenario]
	return ok && held == s
}

func (q *runQueue) hold(worker int, s startupKey) {
	if old, ok := q.latest[worker][s.Scenario]; ok {
		if q.holders[old]--; q.holders[old] == 0 {
			delete(q.holders, old)
		}
	}
	q.latest[worker][s.Scenario] = s
	q.holders[s]++
}
