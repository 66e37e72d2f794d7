package history

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// Deaths is where the lives of clients ended: positions, in order, of each client.
type Deaths map[int][]uint64

// Deaths returns the ends that the log knows of.
func (l *Log) Deaths() Deaths {
	d := Deaths{}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == ClientStopped || f.Kind == Stopped && f.Client != 0 {
			d[f.Client] = append(d[f.Client], f.Seq)
		}
	}
	return d
}

// Between reports whether the client died between two positions. What it knew at the first
// it then does not know at the second.
func (d Deaths) Between(client int, from, to uint64) bool {
	at, died := d.After(client, from)
	return died && at < to
}

// After returns the first death of the client after a position.
func (d Deaths) After(client int, from uint64) (at uint64, died bool) {
	for _, at := range d[client] {
		if at > from {
			return at, true
		}
	}
	return 0, false
}

// Job is the Recipe operation in which a worker carries out a task. Value is the task, and Token its assignment to the worker.
const Job = "carry out"

// Quiet returns the longest time, between two instants, in which no client acquired or released anything, ended a job, or
// ended its program. While clients do that, one that waits may be waiting for its turn, however long that takes. A job that is
// repeated under the same assignment is no progress.
func (l *Log) Quiet(from, to clock.Instant) (longest time.Duration) {
	turns := []clock.Instant{from, to}
	ended := map[[2]int64]bool{} // jobs, by task and assignment
	for i := range l.Ops {
		switch op := &l.Ops[i]; {
		case op.Kind == Acquire && op.Status == OK, op.Kind == Release:
			turns = append(turns, op.ReturnAt)
		case op.Kind == Recipe && op.Name == Job && !ended[[2]int64{op.Value, op.Token}]:
			turns, ended[[2]int64{op.Value, op.Token}] = append(turns, op.ReturnAt), true
		}
	}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == ClientDone {
			turns = append(turns, f.At)
		}
	}
	slices.Sort(turns)
	for i := 1; i < len(turns); i++ {
		if from < turns[i] && turns[i] <= to {
			longest = max(longest, turns[i].Sub(turns[i-1]))
		}
	}
	return longest
}
