package isolation

import (
	"math/rand/v2"
	"slices"

	"github.com/zoobreak/zoobreak/history/listappend"
)

// database is a correct model of a level. It runs transactions of several clients, one step at a time.
type database struct {
	level   Level
	random  *rand.Rand
	lists   map[int][]int
	locks   map[int]*session // read committed: who has appended to a key and not ended
	changes []change         // serializable: a read-only transaction may use the state before any of them
	keys    []int
	values  int
	now     uint64
	History
}

type change struct{ key, length int }

type session struct {
	listappend.Txn
	done    int           // steps
	view    map[int]int   // by key: the length of its list in the snapshot
	pending map[int][]int // its own appends
}

// generate returns a history of n transactions that keeps the level. A key is replaced when its list has maxLength values.
func generate(level Level, seed uint64, n, clients, keys, maxLength int) *History {
	d := &database{level: level, random: rand.New(rand.NewPCG(seed, 0)), lists: map[int][]int{}, locks: map[int]*session{}}
	for k := range keys {
		d.keys = append(d.keys, k)
	}
	sessions := make([]*session, clients)
	for begun := 0; len(d.Txns) < n; {
		d.now++
		switch i := d.random.IntN(clients); {
		case sessions[i] == nil && begun < n:
			sessions[i] = d.begin(maxLength)
			begun++
		case sessions[i] != nil && d.step(sessions[i]):
			sessions[i] = nil
		}
	}
	return &d.History
}

func (d *database) begin(maxLength int) *session {
	s := &session{Txn: listappend.Txn{Start: d.now}, view: map[int]int{}, pending: map[int][]int{}}
	for range 1 + d.random.IntN(4) {
		slot := d.random.IntN(len(d.keys))
		if len(d.lists[d.keys[slot]]) >= maxLength {
			d.keys[slot] += len(d.keys)
		}
		d.values++
		s.Steps = append(s.Steps, listappend.Step{Append: d.random.IntN(2) == 0, Key: d.keys[slot], Value: d.values})
		s.view[d.keys[slot]] = len(d.lists[d.keys[slot]])
	}
	if d.level != StrictSerializable && !slices.ContainsFunc(s.Steps, func(s listappend.Step) bool { return s.Append }) {
		for _, c := range d.changes[len(d.changes)-d.staleness():] {
			if length, used := s.view[c.key]; used {
				s.view[c.key] = min(length, c.length)
			}
		}
	}
	return s
}

// staleness draws how many changes a snapshot lacks. A change with the key -1 begins each commit.
func (d *database) staleness() int {
	n := min(len(d.changes), d.random.IntN(8))
	for n > 0 && d.changes[len(d.changes)-n].key != -1 {
		n--
	}
	return n
}

// step reports whether the transaction has ended.
func (d *database) step(s *session) bool {
	if s.done == len(s.Steps) {
		d.end(s, !d.conflicts(s) && d.random.IntN(20) != 0)
		return true
	}
	step := &s.Steps[s.done]
	s.done++
	if d.level == ReadCommitted {
		s.view[step.Key] = len(d.lists[step.Key])
	}
	switch holder := d.locks[step.Key]; {
	case !step.Append:
		step.List = slices.Concat(d.lists[step.Key][:s.view[step.Key]], s.pending[step.Key])
	case holder != nil && holder != s:
		d.end(s, false)
		return true
	default:
		if s.pending[step.Key] = append(s.pending[step.Key], step.Value); d.level == ReadCommitted {
			d.locks[step.Key] = s
		}
	}
	return false
}

func (d *database) conflicts(s *session) bool {
	return d.level != ReadCommitted && len(s.pending) > 0 && slices.ContainsFunc(s.Steps, func(step listappend.Step) bool {
		return (step.Append || d.level != SnapshotIsolation) && s.view[step.Key] != len(d.lists[step.Key])
	})
}

func (d *database) end(s *session, commit bool) {
	s.Status, s.End = listappend.Aborted, d.now
	if commit {
		s.Status, d.changes = listappend.Committed, append(d.changes, change{key: -1})
	}
	for _, step := range s.Steps {
		if d.locks[step.Key] == s {
			delete(d.locks, step.Key)
		}
		if commit && step.Append {
			d.changes = append(d.changes, change{step.Key, len(d.lists[step.Key])})
			d.lists[step.Key] = append(d.lists[step.Key], step.Value)
		}
	}
	if d.random.IntN(15) == 0 { // the client gave up at once, long before the outcome
		s.Status, s.End = listappend.Unknown, s.Start
	}
	d.Txns = append(d.Txns, s.Txn)
}
