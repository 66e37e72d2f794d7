package habits

import (
	"math"
	"slices"
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/wire"
)

// Some work is done only while a queue is short, such as a report of being idle, and some only while it is long. Faults change
// the length of a queue for much longer than they last, and such work is not due meanwhile.

// Backlog is the lengths that a queue had whenever a habit was seen without faults.
type Backlog struct {
	Queue string `json:"queue"`
	Least int    `json:"least"`
	// Most is negative for a queue that keeps growing.
	Most int `json:"most"`
}

// queue is a directory from which processes take nodes, other than their own ephemeral ones.
type queue struct {
	dir     wire.Path
	changes []queueChange // in the order of time
	takers  []int
}

type queueChange struct {
	at     clock.Instant
	length int // afterwards
	taken  bool
}

func (t *Traffic) addQueues() {
	byDir := map[wire.Path]*queue{}
	resize := func(node wire.Path, by int, at clock.Instant) *queue {
		q := byDir[node.Parent()]
		if q == nil {
			q = &queue{dir: node.Parent(), changes: []queueChange{{}}}
			byDir[q.dir] = q
		}
		q.changes = append(q.changes, queueChange{at: at, length: q.changes[len(q.changes)-1].length + by})
		return q
	}
	for _, z := range t.index.InitialZnodes() {
		if z.Path != "/" {
			resize(z.Path, 1, 0)
		}
	}
	for _, txn := range t.index.Transactions() {
		for _, c := range txn.Changes {
			switch {
			case txn.At > t.now:
			case c.Guest.Event == wire.NodeCreated:
				resize(c.Path, 1, txn.At)
			case c.Guest.Event == wire.NodeDeleted:
				q := resize(c.Path, -1, txn.At)
				if txn.Author != 0 && t.index.OwnerOf(c) != txn.Author {
					t.noteTaker(q, txn.Author)
				}
			}
		}
	}
}

// noteTaker says that the last change of a directory has taken a node from it.
func (t *Traffic) noteTaker(q *queue, process int) {
	q.changes[len(q.changes)-1].taken = true
	if len(q.takers) == 0 {
		t.queues = append(t.queues, q)
	}
	if !slices.Contains(q.takers, process) {
		q.takers = append(q.takers, process)
	}
}

func (q *queue) lengthAt(at clock.Instant) int {
	return q.changes[sort.Search(len(q.changes), func(i int) bool { return q.changes[i].at > at })-1].length
}

// backlogsOf returns those of a class that lasts from an instant on.
func (t *Traffic) backlogsOf(c Class, seen []sighting, since clock.Instant) (all []Backlog) {
	seen = slices.DeleteFunc(slices.Clone(seen), func(s sighting) bool { return s.from < since })
	for _, q := range t.queues {
		users := slices.Clone(q.takers)
		for _, own := range byProcess(t.seen[Class{List, t.shapeOf(q.dir)}]) {
			users = append(users, own[0].process)
		}
		if len(seen) < 2 || !slices.ContainsFunc(seen, func(s sighting) bool { return slices.Contains(users, s.process) }) {
			continue
		}
		b := q.backlogAt(seen)
		if c.Kind == Create && string(wire.Path(c.Of).Parent()) == t.shapeOf(q.dir) { // a short queue is no reason not to fill it
			b.Least = 0
		}
		all = append(all, b)
	}
	return all
}

// backlogAt leaves the range open on the side to which the length drifts, since the sightings end before they have shown it.
func (q *queue) backlogAt(seen []sighting) Backlog {
	const noise = 2
	rangeAt := func(seen []sighting) (least, most int) {
		least = math.MaxInt
		for _, s := range seen {
			least, most = min(least, q.lengthAt(s.from)), max(most, q.lengthAt(s.from))
		}
		return least, most
	}
	earlyLeast, earlyMost := rangeAt(seen[:len(seen)/2])
	lateLeast, lateMost := rangeAt(seen[len(seen)/2:])
	b := Backlog{Queue: string(q.dir), Least: min(earlyLeast, lateLeast), Most: max(earlyMost, lateMost)}
	if lateLeast < earlyLeast-noise {
		b.Least = min(b.Least, 1)
	}
	if lateMost > earlyMost+noise {
		b.Most = -1
	}
	return b
}

// notDueUntil returns the end of the last long period in which a queue had no length at which the habit occurs, or 0.
// A long queue counts only while nodes are taken from it, because otherwise it is the result of work that has stopped.
func (t *Traffic) notDueUntil(h Habit) (until clock.Instant) {
	long := max(held.RetryGap, 2*time.Duration(h.Gap))
	for _, b := range h.Backlogs {
		i := slices.IndexFunc(t.queues, func(q *queue) bool { return string(q.dir) == b.Queue })
		if i < 0 {
			continue
		}
		changes, began := t.queues[i].changes, clock.Never
		for k, c := range changes {
			end := t.now
			if k+1 < len(changes) {
				end = changes[k+1].at
			}
			isShort, isLong := c.length < b.Least, b.Most >= 0 && c.length > b.Most
			if !isShort && !isLong {
				began = clock.Never
				continue
			}
			began = min(began, c.at)
			if (isShort || c.taken) && end.Sub(began) > long {
				until = max(until, end)
			}
		}
	}
	return until
}
