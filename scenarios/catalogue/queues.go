package catalogue

import (
	"context"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// given is a queue whose elements are gone when they are taken.
func given(put func(ctx context.Context, data []byte, rank int64) error, take func(context.Context) ([]byte, error), end func()) *drill.Queue {
	return &drill.Queue{Put: put, Close: end, Take: func(ctx context.Context) (*drill.Taken, error) {
		data, err := take(ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Taken{Data: data}, nil
	}}
}

// unranked is how to put elements into a queue that has no ranks.
func unranked(put func(context.Context, []byte) error) func(context.Context, []byte, int64) error {
	return func(ctx context.Context, data []byte, _ int64) error { return put(ctx, data) }
}

// fifo is recipes.Queue.
func fifo(ctx context.Context, c client.Client, dir client.Path) (*drill.Queue, error) {
	q, err := recipes.OpenQueue(ctx, c, dir)
	if err != nil {
		return nil, err
	}
	return given(unranked(q.Put), q.Take, q.Close), nil
}

// urgentFirst is recipes.PriorityQueue.
func urgentFirst(ctx context.Context, c client.Client, dir client.Path) (*drill.Queue, error) {
	q, err := recipes.OpenPriorityQueue(ctx, c, dir)
	if err != nil {
		return nil, err
	}
	return ranked(q.Put, q.Take, q.Close), nil
}

// ranked is a priority queue.
func ranked(put func(context.Context, []byte, uint8) error, take func(context.Context) ([]byte, error), end func()) *drill.Queue {
	q := given(func(ctx context.Context, data []byte, rank int64) error { return put(ctx, data, uint8(rank)) }, take, end)
	q.Rank = func(drawn, _ int64) int64 { return drawn }
	return q
}

// locking is recipes.LockingQueue.
func locking(ctx context.Context, c client.Client, dir client.Path) (*drill.Queue, error) {
	q, err := recipes.OpenLockingQueue(ctx, c, dir)
	if err != nil {
		return nil, err
	}
	return &drill.Queue{Put: unranked(q.Put), Close: q.Close, Take: func(ctx context.Context) (*drill.Taken, error) {
		d, err := q.Take(ctx)
		if err != nil {
			return nil, err
		}
		held, _ := drill.Granted(d.Grant, nil)
		held.Release = d.Release
		return &drill.Taken{Held: *held, Data: d.Data, Done: d.Done}, nil
	}}, nil
}

// later is recipes.DelayQueue, by a clock.
func later(now func() time.Time) drill.Queues {
	return func(ctx context.Context, c client.Client, dir client.Path) (*drill.Queue, error) {
		q, err := recipes.OpenDelayQueue(ctx, c, dir, now)
		if err != nil {
			return nil, err
		}
		put := func(ctx context.Context, data []byte, rank int64) error {
			return q.Put(ctx, data, time.UnixMilli(rank))
		}
		timed := given(put, q.Take, q.Close)
		timed.Rank = func(drawn, now int64) int64 { return now + 500*drawn }
		return timed, nil
	}
}

// commitPatience is how long the site that decides waits for the others.
const commitPatience = 2 * time.Second

// twoPhases is recipes.TwoPhaseCommit.
func twoPhases(c client.Client, dir client.Path, sites, site int) drill.Transaction {
	t := recipes.NewTwoPhaseCommit(c, dir, sites, commitPatience)
	return func(ctx context.Context, can bool) (bool, error) {
		if !can {
			return t.Abort(ctx)
		}
		return t.Commit(ctx, site)
	}
}

// gives is a world of queues whose elements are gone when they are taken, and keeps of those that
// keep them until they are done.
func gives(judges ...checkers.Checker) *scenarios.Scenario {
	return world(drill.DrawItems, 12, append(judges, judge.Once(), judge.Order())...)
}

func keeps(judges ...checkers.Checker) *scenarios.Scenario {
	return world(drill.DrawItems, 12, append(judges, judge.Kept(), judge.Order())...)
}

func queueRecipes() []*scenarios.Scenario {
	return []*scenarios.Scenario{
		recipe("queue", gives(), drill.Items(fifo)),
		recipe("priority-queue", gives(judge.Priority(0)), drill.Items(urgentFirst)),
		recipe("locking-queue", keeps(judge.Exclusion(), checkers.Lock()), drill.Items(locking)),
		recipe("delay-queue", gives(judge.Priority(0), judge.Due()), drill.DatedItems(later)),
		recipe("two-phase-commit", world(drill.DrawCommits, 8, judge.Commit()), drill.Commits(twoPhases)),
	}
}
