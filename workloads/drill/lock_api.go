package drill

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// Locking is all that one client can do with a lock. A lock that lacks a method leaves it nil, and its verb then acquires.
type Locking struct {
	Acquire, Try  func(ctx context.Context) (*Held, error)
	Revoke, Evict func(ctx context.Context) error
	Reentrant     bool
}

// AllOfLock is a program that uses every method of an exclusive lock.
func AllOfLock(locks func(c client.Client, dir client.Path) Locking) *workloads.Program {
	return &workloads.Program{Verbs: []string{"lock.turn", "lock.try", "lock.nested", "lock.revoke", "lock.evict"}, Run: func(p *workloads.Process) {
		t := &turns{user: use(p), fenced: true}
		made := map[client.Path]Locking{}
		t.each(func(op workloads.Op) {
			if t.renewed() {
				clear(made)
			}
			if made[op.Path].Acquire == nil {
				made[op.Path] = locks(t.c, op.Path)
			}
			t.lockOp(op, made[op.Path])
		})
	}}
}

func (t *turns) lockOp(op workloads.Op, l Locking) {
	ask := func(name string, do func(context.Context) error) {
		t.did(history.Op{Kind: history.Recipe, Name: name, Path: op.Path}, op.Within, func(ctx context.Context, _ *history.Op) error { return do(ctx) })
	}
	work := func(h *Held) { t.work(h, op) }
	switch {
	case op.Do == "lock.try" && l.Try != nil:
		t.keep(op, l.Try, work)
	case op.Do == "lock.revoke" && l.Revoke != nil:
		ask(Revoke, l.Revoke)
	case op.Do == "lock.evict" && l.Evict != nil:
		ask("intrude", l.Evict)
	case op.Do == "lock.nested" && l.Reentrant:
		t.keep(op, l.Acquire, func(outer *Held) { t.reenter(op, l, outer) })
	default:
		t.keep(op, l.Acquire, work)
	}
}

// reenter acquires a lock that is held in both ways, and releases each entry twice. The outer entry must still hold it.
func (t *turns) reenter(op workloads.Op, l Locking, outer *Held) {
	for _, acquire := range []func(context.Context) (*Held, error){l.Acquire, l.Try} {
		lost := outer.Lost.Fired()
		ctx, cancel := t.within(clock.Span(time.Second))
		inner, err := acquire(ctx)
		cancel()
		t.Expect("a holder enters again unless its lock is lost", lost == errors.Is(err, recipes.ErrGrantLost) && (lost || err == nil && inner.Token == outer.Token), fmt.Sprint(err))
		if err == nil {
			inner.Release(context.Background())
			inner.Release(context.Background())
		}
		t.work(outer, workloads.Op{Path: op.Path, For: op.For / 2})
	}
}
