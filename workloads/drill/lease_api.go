package drill

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/workloads"
)

// AllOfLease is a program that takes, renews and releases a recipes.ClockLease of a length, among clocks that are at most
// margin apart. "lock.turn" polls until it has the lease, and "lock.try" asks once. "lease.renew" keeps the lease beyond its
// length, "lease.shorten" ends it early, and "lease.lapse" renews it after it has ended.
func AllOfLease(length, margin time.Duration) *workloads.Program {
	return &workloads.Program{Verbs: []string{"lock.turn", "lock.try", "lease.renew", "lease.shorten", "lease.lapse"}, Run: func(p *workloads.Process) {
		l := &lessee{turns: turns{user: use(p), fenced: true}, length: length, margin: margin}
		l.each(l.turn)
	}}
}

type lessee struct {
	turns
	length, margin time.Duration
	lease          *recipes.Lease
}

// poll is the pause between two attempts to get something that nobody announces.
const poll = 100 * time.Millisecond

func (l *lessee) turn(op workloads.Op) {
	l.renewed()
	l.keep(op, func(ctx context.Context) (*Held, error) { return l.take(ctx, op) }, func(h *Held) {
		switch op.Do {
		case "lease.renew":
			for range 3 {
				if l.hold(h, l.length/2) {
					l.renew(op, l.length)
				}
			}
		case "lease.shorten":
			l.renew(op, l.length/8)
			l.hold(h, l.length)
		case "lease.lapse":
			if !l.hold(h, 2*l.length) && l.Sleep(context.Background(), l.length/2) == nil && l.renew(op, l.length) == nil {
				l.resume(op)
			}
		}
		if l.lease.Valid() && !h.Lost.Fired() {
			l.work(h, op)
		}
	})
	if l.lease != nil {
		l.Expect("a released lease is not valid", !l.lease.Valid(), "true")
	}
}

func (l *lessee) take(ctx context.Context, op workloads.Op) (_ *Held, err error) {
	for {
		if l.lease, err = recipes.NewClockLease(l.c, op.Path, l.Calendar, l.margin).Take(ctx, l.length); err == nil {
			l.Expect("a lease is valid when it has been taken", l.lease.Valid(), "false")
			return leased(l, l.lease), nil
		}
		if op.Do == "lock.try" || !errors.Is(err, recipes.ErrHeld) {
			return nil, err
		}
		if err := l.Sleep(ctx, poll); err != nil {
			return nil, err
		}
	}
}

func (l *lessee) renew(op workloads.Op, d time.Duration) error {
	return l.did(history.Op{Kind: history.Recipe, Name: "renew", Path: op.Path}, op.Finish, func(ctx context.Context, _ *history.Op) error {
		end := l.Calendar().Add(d)
		err := l.lease.Renew(ctx, d)
		valid := l.lease.Valid()
		l.Expect("a renewed lease lasts until its new end", valid == l.Calendar().Before(end) || err != nil && !valid, fmt.Sprint(valid))
		return err
	})
}

// resume holds a lease again that had ended, and that no other client took meanwhile.
func (l *lessee) resume(op workloads.Op) {
	if !l.lease.Valid() {
		return
	}
	h := leased(l, l.lease)
	l.Began(history.Op{Kind: history.Acquire, Name: string(op.Path), Token: int64(h.Token)})(history.OK, nil)
	ctx, done := context.WithCancel(context.Background())
	defer done()
	l.tellLost(ctx, op.Path, h)
	l.hold(h, l.length/2)
}
