package drill

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/workloads"
)

// Opened is what was opened for one client, with how to let go of it.
type Opened[T any] struct {
	Use   T
	Close func() // nil: there is nothing to let go of
}

// Open opens a thing that everybody shares who names the same directory.
type Open[T any] func(ctx context.Context, c client.Client, dir client.Path) (Opened[T], error)

// opened is a program that keeps open what it uses. After an error it opens it again: the
// session may be over in which it was opened.
type opened[T any] struct {
	*user
	open  Open[T]
	kept  map[client.Path]Opened[T]
	wrote client.SessionID // the last session in which a write succeeded, if the program checks its reads against that
}

func opening[T any](p *workloads.Process, open Open[T]) *opened[T] {
	return &opened[T]{user: use(p), open: open, kept: map[client.Path]Opened[T]{}}
}

// using writes down an operation on what is in a directory.
func (o *opened[T]) using(op history.Op, within clock.Span, do func(ctx context.Context, it T, done *history.Op) error) error {
	op.Kind = history.Recipe
	err := o.did(op, within, func(ctx context.Context, done *history.Op) error {
		it, err := o.get(ctx, op.Path)
		if err != nil {
			return err
		}
		return do(ctx, it.Use, done)
	})
	if err != nil {
		o.let(op.Path)
	}
	return err
}

func (o *opened[T]) get(ctx context.Context, dir client.Path) (Opened[T], error) {
	if it, ok := o.kept[dir]; ok {
		return it, nil
	}
	o.renewed()
	it, err := o.open(ctx, o.c, dir)
	if err == nil {
		o.kept[dir] = it
	}
	return it, err
}

// all carries out the operations, and lets go of everything.
func (o *opened[T]) all(do func(*opened[T], workloads.Op)) {
	o.each(func(op workloads.Op) { do(o, op) })
	for _, dir := range sorting.Keys(o.kept) {
		o.let(dir)
	}
}

// let lets go of what is in a directory.
func (o *opened[T]) let(dir client.Path) {
	if it := o.kept[dir]; it.Close != nil {
		it.Close()
	}
	delete(o.kept, dir)
}

// afterAll is how long behind the time over which operations are spread the last ones begin,
// which read what has become of all others: no fault is left then.
const afterAll = 5 * time.Second

// drawShared draws count operations of a client on one thing, spread over a time; half of them
// at moments at which others do something too. One in four is a read, and so is the last.
func drawShared(key rng.Key, client, count int, over time.Duration, path client.Path, read, write string) []workloads.Op {
	ops := make([]workloads.Op, count)
	for i := range ops {
		k := key.Int(uint64(i))
		ops[i] = workloads.Op{Client: client, Do: write, Path: path, At: spread(k, i, count, over)}
		if k.Of("together").Chance(1, 2) {
			ops[i].At = atOnce(k, i, count, over)
		}
		if k.Of("read").Chance(1, 4) {
			ops[i].Do = read
		}
		if k.Of("impatient").Chance(1, 8) {
			ops[i].Within = millis(k.Of("within"), 1, 1000)
		}
	}
	return append(ops, workloads.Op{Client: client, Do: read, Path: path, At: clock.Span(over + afterAll)})
}

// atOnce is the moment of all clients at which the operation with index i of count begins.
func atOnce(key rng.Key, i, count int, over time.Duration) clock.Span {
	slot := time.Duration(over.Milliseconds()/int64(count)) * time.Millisecond
	return clock.Span(slot*time.Duration(i)) + millis(key.Of("beside"), 0, 10)
}
