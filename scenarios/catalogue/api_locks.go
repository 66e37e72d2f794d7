package catalogue

import (
	"context"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// granted adapts a method that returns a recipes.Grant.
func granted(acquire func(context.Context) (*recipes.Grant, error)) func(context.Context) (*drill.Held, error) {
	return func(ctx context.Context) (*drill.Held, error) { return drill.Granted(acquire(ctx)) }
}

// turns draws turns under a lock, some of which use other verbs.
func turns(verbs ...string) drill.Mix {
	m := drill.Mix{Base: drill.DrawTurns, Intruder: true, Probe: true}
	for _, v := range verbs {
		m.Variants = append(m.Variants, drill.Variant{Of: "lock.turn", Verb: v})
	}
	return m
}

// exclusion returns the checkers of something that one client holds at a time, and more.
func exclusion(more ...checkers.Checker) []checkers.Checker {
	return append(more, checkers.FencedEffects(), judge.WithoutIntrusion(judge.Exclusion()), judge.WithoutIntrusion(checkers.Lock()))
}

// longGrace is longer than a call takes, so that a needless grace period is noticed.
const longGrace = 2 * time.Second

func exclusiveLocks() []usage {
	lock := func(name string, mix drill.Mix, delay time.Duration, of func(client.Client, client.Path) drill.Locking, more ...checkers.Checker) usage {
		return usage{name: name, mix: mix, exclusive: true, atRoot: true, availability: waits(judge.ByHolders(1), delay), in: always(drill.AllOfLock(of), exclusion(append(more, judge.FIFO())...)...)}
	}
	return []usage{
		lock("lock", turns("lock.try"), 0, func(c client.Client, dir client.Path) drill.Locking {
			l := recipes.NewLock(c, dir)
			return drill.Locking{Acquire: granted(l.Acquire), Try: granted(l.TryAcquire)}
		}, judge.WithoutIntrusion(judge.Herd(1))),
		lock("reentrant-lock", turns("lock.try", "lock.nested"), 0, func(c client.Client, dir client.Path) drill.Locking {
			l := recipes.NewReentrantLock(c, dir)
			return drill.Locking{Acquire: entered(l.Acquire), Try: entered(l.TryAcquire), Reentrant: true}
		}),
		lock("revocable-lock", turns("lock.revoke", "lock.evict"), 0, func(c client.Client, dir client.Path) drill.Locking {
			return drill.Locking{Acquire: revocableLock(c, dir), Revoke: revoke(c, dir), Evict: evict(c, dir)}
		}, judge.WithoutIntrusion(judge.Revocation())),
		lock("grace-lock", turns(), longGrace, func(c client.Client, dir client.Path) drill.Locking {
			return drill.Locking{Acquire: granted(recipes.NewGraceLock(c, dir, longGrace).Acquire)}
		}, judge.Grace(longGrace)),
	}
}

// entered adapts a method of recipes.ReentrantLock.
func entered(acquire func(context.Context) (*recipes.Entry, error)) func(context.Context) (*drill.Held, error) {
	return func(ctx context.Context) (*drill.Held, error) {
		e, err := acquire(ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Held{Token: e.Token, Lost: e.Lost(), Release: e.Release}, nil
	}
}

const (
	leaseLength = time.Second
	leaseMargin = 100 * time.Millisecond
)

func sharedLocks() []usage {
	leases := turns("lock.try", "lease.renew", "lease.shorten", "lease.lapse")
	leases.Intruder = false
	return []usage{{
		name: "rwlock", exclusive: true, atRoot: true, availability: waits(judge.ByHolders(1), 0),
		mix: drill.Mix{Base: drill.DrawReadsAndWrites, Intruder: true, Probe: true, Variants: []drill.Variant{{Of: "rw.read", Verb: "rw.tryread"}, {Of: "rw.write", Verb: "rw.trywrite"}}},
		in:  always(drill.ReadsAndWrites(allOfRWLock), judge.WithoutIntrusion(judge.Sharing()), checkers.FencedEffects()),
	}, {
		name: "semaphore", parties: 3, exclusive: true, mix: drill.Mix{Base: drill.DrawVisits, Intruder: true, Probe: true},
		availability: func(p *scenarios.Plan) judge.Availability {
			return judge.Availability{Blocked: judge.ByHolders(p.Party)}
		},
		in: func(p *scenarios.Plan) (*workloads.Program, []checkers.Checker) {
			return drill.Visits(func(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
				return granted(recipes.NewSemaphore(c, dir, p.Party).Acquire)
			}), []checkers.Checker{judge.WithoutIntrusion(judge.Permits(p.Party))}
		},
	}, {
		name: "multilock", exclusive: true, availability: waits(judge.ByHolders(1), 0),
		mix: drill.Mix{Base: drill.DrawTransfers, Intruder: true, Probe: true, Variants: []drill.Variant{{Of: "locks.turn", Verb: "locks.try"}}},
		in:  always(drill.TransfersOrTries(several((*recipes.MultiLock).Acquire), several((*recipes.MultiLock).TryAcquire)), exclusion(judge.WithoutIntrusion(judge.Several()))...),
	}, {
		name: "clock-lease", keepsNodes: true, mix: leases,
		availability: func(*scenarios.Plan) judge.Availability {
			return judge.Availability{Blocked: judge.ByHolders(1), Delay: leaseLength + leaseMargin, ByDate: true}
		},
		in: always(drill.AllOfLease(leaseLength, leaseMargin), checkers.FencedEffects(), judge.WhileDatesAgree(judge.Exclusion())),
	}}
}

func allOfRWLock(c client.Client, dir client.Path) drill.Sharing {
	l := recipes.NewRWLock(c, dir)
	var written *recipes.Grant
	write := func(acquire func(context.Context) (*recipes.Grant, error)) func(context.Context) (*drill.Held, error) {
		return granted(func(ctx context.Context) (_ *recipes.Grant, err error) {
			written, err = acquire(ctx)
			return written, err
		})
	}
	return drill.Sharing{
		Read: granted(l.AcquireRead), TryRead: granted(l.TryAcquireRead), Write: write(l.AcquireWrite), TryWrite: write(l.TryAcquireWrite),
		Downgrade: func(ctx context.Context) (*drill.Held, error) { return drill.Granted(l.Downgrade(ctx, written)) },
	}
}

// several adapts a method of recipes.MultiLock. One directory is named twice, and must count once.
func several(acquire func(*recipes.MultiLock, context.Context) (*recipes.MultiGrant, error)) func(context.Context, client.Client, []client.Path) (*drill.Several, error) {
	return func(ctx context.Context, c client.Client, dirs []client.Path) (*drill.Several, error) {
		g, err := acquire(recipes.NewMultiLock(c, append(slices.Clip(dirs), dirs[0])...), ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Several{Token: g.Token, Lost: g.Lost(), Release: g.Release, Guard: g.Check()}, nil
	}
}

func allElections() []usage {
	election := func(name string, p *workloads.Program, more ...checkers.Checker) usage {
		return usage{
			name: name, exclusive: true, atRoot: true, mix: drill.Mix{Base: drill.DrawLeads, Intruder: true, Probe: true}, availability: waits(judge.ByHolders(1), 0),
			in: always(p, exclusion(append(more, judge.Reigns(), judge.Observers())...)...),
		}
	}
	return []usage{
		election("election", drill.Leads(sequence), judge.FIFO()),
		election("epoch-election", drill.Leads(epochs)),
		election("breadcrumb-election", drill.Fencing(), judge.Fencing()),
		{
			name: "master-worker", keepsNodes: true, availability: waits(judge.ByBusyWorkers, 0), in: always(drill.Tasks(masterWorker), judge.Tasks()),
			mix: drill.Mix{Base: drill.DrawTasks, Intruder: true, Variants: []drill.Variant{{Of: "task.do", Verb: "task.restart"}}},
		},
	}
}
