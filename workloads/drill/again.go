package drill

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// This file has what an operation with Again does. It uses what was given back before while the client holds the next one, which
// is when a stale handle would do harm.

// againTime limits such a call, which must not prolong the hold by much.
const againTime = 100 * time.Millisecond

// releaseAgain releases the previous grant a second time. The checkers would see that the current one is lost.
func (u *user) releaseAgain(op workloads.Op, h *Held) {
	if op.Again && u.former != nil {
		ctx, cancel := u.WithTimeout(context.Background(), againTime)
		defer cancel()
		u.former.Release(ctx)
	}
	u.former = h
}

// countAgain writes as the previous leadership of this client.
func (l *leads) countAgain(op workloads.Op, led *Led) {
	if op.Again && l.deposed != nil && l.deposed.Count != nil {
		ctx, cancel := l.WithTimeout(context.Background(), againTime)
		defer cancel()
		_, err := l.deposed.Count(ctx)
		l.Expect("a former leader cannot write", err != nil, "no error")
	}
	l.deposed = led
}

// finishAgain ends the previous delivery a second time. The current one may be of the same element.
func (w *worker) finishAgain(op workloads.Op, t *Taken) {
	if old := w.finished; op.Again && old != nil && old.Done != nil {
		done, released := old.Done(context.Background()), old.Release(context.Background())
		w.Expect("a delivery ends only once", errors.Is(done, recipes.ErrPlaceLost) && released == nil, fmt.Sprint(done, " and ", released))
	}
	w.finished = t
}

// lookAgain checks that a task is gone whose result was read.
func (t *tasks) lookAgain(task []byte) {
	ctx, cancel := t.WithTimeout(context.Background(), againTime)
	defer cancel()
	c, dir := direct(t.c), t.dir+"/tasks"
	names, _, _ := c.Children(ctx, dir)
	for _, name := range sorting.Sorted(slices.Values(names)) {
		if data, _, _ := c.Get(ctx, dir+"/"+client.Path(name)); bytes.Equal(data, task) {
			t.Expect("a task is removed when its result has been read", false, name)
		}
	}
}

// askRound asks for the latest round, which a session that has entered one cannot find to be an earlier one.
func (u *user) askRound(op workloads.Op, party int, entered client.SessionID) {
	ctx, cancel := u.WithTimeout(context.Background(), againTime)
	defer cancel()
	round, err := recipes.NewDoubleBarrier(u.c, op.Path, party).Round(ctx)
	if err == nil && u.c.Session().ID() == entered {
		u.Expect("the latest round is not before the one that was entered", int64(round) >= number(op), fmt.Sprint(round))
	}
}
