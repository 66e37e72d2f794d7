package drill

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Queue is what a queue looks like to who uses it.
type Queue struct {
	Put   func(ctx context.Context, data []byte, rank int64) error
	Take  func(ctx context.Context) (*Taken, error)
	Close func()
	// Rank makes a rank of a small number that was drawn, and of the time of day in milliseconds: what
	// has a smaller one is to come first. Nil: there are no ranks.
	Rank func(drawn, now int64) int64
}

// Taken is an element that a queue has given. A queue that keeps it until it is done says so by
// Done, and Held is then the right to it; without, all of Held is nothing.
type Taken struct {
	Held
	Data []byte
	Done func(ctx context.Context) error
}

// Queues opens the queue in a directory.
type Queues func(ctx context.Context, c client.Client, dir client.Path) (*Queue, error)

// Items is a program that puts elements into queues, and takes them out, works on them, and says
// that it is done.
func Items(open Queues) *workloads.Program {
	return DatedItems(func(func() time.Time) Queues { return open })
}

// DatedItems is Items, with queues that look at the time of day.
func DatedItems(queues func(now func() time.Time) Queues) *workloads.Program {
	return &workloads.Program{Verbs: []string{"queue.put", "queue.take", "queue.drain", "queue.litter"}, Validate: queueValue, Run: func(p *workloads.Process) {
		w := &worker{user: use(p), queues: map[client.Path]*Queue{}}
		w.open = queues(w.timeOfDay)
		w.each(w.do)
		w.closeAll()
	}}
}

// DrawItems draws count operations of a client on one queue, spread over a time, and one in the
// end that takes all that is left when the faults are over. Some elements take longer than a
// session lives, and some are given back.
func DrawItems(key rng.Key, client, count int, over time.Duration) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{Client: client, Do: "queue.take", Path: "/queue", At: spread(k, i, count, over), For: millis(k.Of("for"), 1, 300)}
		switch {
		case k.Of("litter").Chance(1, 40):
			ops[i].Do, ops[i].Path, ops[i].For = "queue.litter", "/queue/items/readme", 0
		case k.Of("put").Chance(11, 20):
			ops[i].Do, ops[i].For = "queue.put", 0
			ops[i].Value = fmt.Sprintf("%d rank %d", 1000*client+i, k.Of("rank").Below(4))
		default:
			ops[i].Within = millis(k.Of("within"), 1, 2000)
			if k.Of("long").Chance(1, 8) {
				ops[i].For = millis(k.Of("longer"), 1000, 6000)
			}
			if k.Of("back").Chance(1, 8) {
				ops[i].Value = "give back"
			}
		}
	}
	return append(ops, workloads.Op{Client: client, Do: "queue.drain", Path: "/queue", At: clock.Span(over + untilHealed), For: clock.Span(drained)})
}

// When the faults are over, and for how long the rest is taken then: the sessions of the dead have
// to end first (checkers/recipes).
const (
	untilHealed = 4 * time.Second
	drained     = 7200 * time.Millisecond
)

type worker struct {
	*user
	open     Queues
	queues   map[client.Path]*Queue
	seen     int64  // the latest time of day, in milliseconds, that a queue was shown since a take began
	finished *Taken // the element that the program took last
}

func (w *worker) do(op workloads.Op) {
	switch op.Do {
	case "queue.put":
		w.put(op)
	case "queue.take":
		w.take(op)
	case "queue.drain":
		w.drain(op)
	case "queue.litter": // somebody leaves a node there that is no element
		w.did(history.Op{Kind: history.Recipe, Name: "litter", Path: op.Path}, 0, func(ctx context.Context, _ *history.Op) error {
			_, _, err := direct(w.c).Create(ctx, op.Path, nil, client.Persistent)
			return err
		})
	}
}

// on does something with the queue of a directory. A queue is of one session: when that has
// ended, the next one is used.
func (w *worker) on(ctx context.Context, dir client.Path, do func(q *Queue) error) error {
	if w.renewed() {
		w.closeAll()
	}
	if w.queues[dir] == nil {
		q, err := w.open(ctx, w.c, dir)
		if err != nil {
			return err
		}
		w.queues[dir] = q
	}
	err := do(w.queues[dir])
	if errors.Is(err, client.ErrSessionExpired) {
		w.closeAll()
	}
	return err
}

func (w *worker) closeAll() {
	for _, dir := range sorting.Keys(w.queues) {
		w.queues[dir].Close()
	}
	clear(w.queues)
}

// put adds an element, which is known by its number.
func (w *worker) put(op workloads.Op) {
	var element, drawn int64
	fmt.Sscanf(op.Value, "%d rank %d", &element, &drawn)
	on := history.Op{Kind: history.Recipe, Name: "put", Path: op.Path, Value: element}
	w.did(on, op.Within, func(ctx context.Context, done *history.Op) error {
		return w.on(ctx, op.Path, func(q *Queue) error {
			if q.Rank != nil {
				done.Version = q.Rank(drawn, w.millis())
			}
			return q.Put(ctx, strconv.AppendInt(nil, element, 10), done.Version)
		})
	})
}

// millis is the time of day by the client's clock.
func (w *worker) millis() int64 { return w.Calendar().UnixMilli() }

// timeOfDay is what queues see of that clock, which may be set back while an element is on its way.
func (w *worker) timeOfDay() time.Time {
	now := w.Calendar()
	w.seen = max(w.seen, now.UnixMilli())
	return now
}

// take takes an element, works on it, and says that it is done. It reports whether it got one.
func (w *worker) take(op workloads.Op) bool {
	var t *Taken
	on := history.Op{Kind: history.Acquire, Name: string(op.Path), Path: op.Path}
	w.seen = 0
	if w.did(on, op.Within, func(ctx context.Context, done *history.Op) error {
		err := w.on(ctx, op.Path, func(q *Queue) (err error) { t, err = q.Take(ctx); return err })
		done.Version = max(w.seen, w.millis())
		if err == nil {
			done.Name = string(op.Path) + "/" + string(t.Data)
			done.Value, _ = strconv.ParseInt(string(t.Data), 10, 64)
			done.Token, done.Session = int64(t.Token), w.c.Session().ID()
			on.Name, on.Value = done.Name, done.Value
		}
		return err
	}) != nil {
		return false
	}
	ctx, over := context.WithCancel(context.Background())
	defer over()
	w.tellLost(ctx, client.Path(on.Name), &t.Held)
	w.finishAgain(op, t)
	w.finish(on, t, w.hold(&t.Held, time.Duration(op.For)) && op.Value != "give back")
	return true
}

// finish says that an element is done, or gives it back. Who no longer has it says neither.
func (w *worker) finish(on history.Op, t *Taken, done bool) {
	on.Kind, on.Text = history.Release, "done"
	end := t.Done
	if !done && t.Release != nil {
		on.Text, end = "given back", t.Release
	}
	err := w.did(on, w.current.Finish, func(ctx context.Context, _ *history.Op) error {
		if end == nil {
			return nil
		}
		return end(ctx)
	})
	if err != nil && done && w.Detailed && t.Release != nil { // the element may still be taken
		w.finish(on, t, false)
	}
}

// drain takes whatever comes, until its time is over, however late it begins.
func (w *worker) drain(op workloads.Op) {
	end := clock.Instant(op.At + op.For)
	for left := end.Sub(w.Now()); left > 0; left = end.Sub(w.Now()) {
		if !w.take(workloads.Op{Path: op.Path, Within: clock.Span(left)}) && w.Sleep(context.Background(), 50*time.Millisecond) != nil {
			return
		}
	}
}
