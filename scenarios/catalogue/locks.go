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
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// locks is a world of clients that take turns under a lock, and are told in time when they may
// have lost it. (A client that counts the end of its session from when it was disconnected is
// told too late: B17.)
func locks(judges ...checkers.Checker) *scenarios.Scenario {
	s := world(drill.DrawTurns, 12, append(judges, checkers.FencedEffects(), judge.Exclusion())...)
	s.Policies = told()
	return s
}

// told are the policies by which a client is told in time that its session may be over.
func told() []client.Policy {
	return slices.DeleteFunc(client.Policies(), func(p client.Policy) bool { return p.LostTimer })
}

// fairLock is recipes.Lock.
func fairLock(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l := recipes.NewLock(c, dir)
	return func(ctx context.Context) (*drill.Held, error) { return drill.Granted(l.Acquire(ctx)) }
}

// reentrantLock is recipes.ReentrantLock, of whose holder there is one for each program.
func reentrantLock(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	return entered(recipes.NewReentrantLock(c, dir).Acquire)
}

// revocableLock is recipes.RevocableLock.
func revocableLock(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l := recipes.NewRevocableLock(c, dir)
	return func(ctx context.Context) (*drill.Held, error) {
		g, err := l.Acquire(ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Held{Token: g.Token, Lost: g.Lost(), Release: g.Release, Asked: g.Revoked()}, nil
	}
}

// revoke is how it is asked for, and evict how it is taken.
func revoke(c client.Client, dir client.Path) func(context.Context) error {
	return recipes.NewRevocableLock(c, dir).Revoke
}

func evict(c client.Client, dir client.Path) func(context.Context) error {
	return recipes.NewRevocableLock(c, dir).Evict
}

// evictions is a world in which holders are evicted. They are told when the next one has the lock
// already, so that only effects with a token are safe, and nothing is claimed of beliefs.
func evictions() *scenarios.Scenario {
	return world(drill.DrawRevocations, 12, checkers.FencedEffects(), judge.FIFO())
}

// gracePeriod is shorter than a session, so that a run sees many.
const gracePeriod = time.Second

// graceLock is recipes.GraceLock.
func graceLock(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	l := recipes.NewGraceLock(c, dir, gracePeriod)
	return func(ctx context.Context) (*drill.Held, error) { return drill.Granted(l.Acquire(ctx)) }
}

// leases is a world of clients that take turns under leases by the time of day, and whose clocks
// agree: nothing else is claimed of them.
func leases() *scenarios.Scenario {
	s := world(drill.DrawTurns, 12)
	s.Checkers = []checkers.Checker{checkers.FencedEffects(), judge.Exclusion(), judge.Live()} // a lease has no node that could be left behind
	s.Faults.Kinds = without(s.Faults.Kinds, fault.ClockRate, fault.ClockFreeze, fault.ClockStep, fault.ClockJump)
	return s
}

// without returns the kinds of faults that are not excluded.
func without(all []fault.Kind, excluded ...fault.Kind) []fault.Kind {
	return slices.DeleteFunc(slices.Clone(all), func(k fault.Kind) bool { return slices.Contains(excluded, k) })
}

func lockRecipes() []*scenarios.Scenario {
	// Who holds a re-entrant lock is granted it again, which the model of a lock does not know.
	nested, revoked := locks(judge.FIFO()), locks(checkers.Lock(), judge.FIFO(), judge.Revocation())
	nested.Ops, revoked.Ops = drawing(nested, drill.DrawNested, 8), drawing(revoked, drill.DrawRevocations, 12)
	return []*scenarios.Scenario{
		recipe("lock", locks(checkers.Lock(), judge.FIFO(), judge.Herd(1)), drill.Turns(fairLock, true)),
		recipe("reentrant-lock", nested, drill.Nested(reentrantLock, true)),
		recipe("revocable-lock", revoked, drill.Revocations(revocableLock, drill.Revoke, revoke)),
		recipe("evictable-lock", evictions(), drill.Revocations(revocableLock, drill.Evict, evict)),
		recipe("grace-lock", locks(checkers.Lock(), judge.FIFO(), judge.Grace(gracePeriod)), drill.Turns(graceLock, true)),
		recipe("clock-lease", leases(), drill.TurnsOf(drill.Leases(2*time.Second, 100*time.Millisecond), true)),
	}
}
