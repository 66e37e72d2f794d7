package recipes_test

import (
	"context"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/wire"
)

// What no workload does: calls that come twice or too late, nodes that a third removes or hides.

// ok returns what a call has returned that must succeed.
func ok[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// within is a context that ends after some time.
func (s *pair) within(d time.Duration) context.Context {
	ctx, _ := s.rt.WithTimeout(s.ctx, d)
	return ctx
}

// meddling is a client before whose syncs something happens, and which may be told something else than what
// became of a Multi.
type meddling struct {
	client.Client
	beforeSync func() error
	afterMulti error
}

func (m *meddling) Sync(ctx context.Context, path client.Path) error {
	if once := m.beforeSync; once != nil {
		m.beforeSync = nil
		if err := once(); err != nil {
			return err
		}
	}
	return m.Client.Sync(ctx, path)
}

func (m *meddling) Multi(ctx context.Context, ops ...client.Op) ([]client.Result, error) {
	results, err := m.Client.Multi(ctx, ops...)
	if m.afterMulti != nil {
		return nil, m.afterMulti
	}
	return results, err
}

// oneElement is a locking queue of each, and its only element, which the first has taken.
func (s *pair) oneElement() (mine, theirs *recipes.LockingQueue, d *recipes.Delivery) {
	mine, theirs = ok(recipes.OpenLockingQueue(s.ctx, s.a, "/q")), ok(recipes.OpenLockingQueue(s.ctx, s.b, "/q"))
	require.NoError(s, mine.Put(s.ctx, []byte("one")))
	return mine, theirs, ok(mine.Take(s.ctx))
}

func TestWhoHasReleasedAnElementLeavesItToTheNext(t *testing.T) {
	duo(t, func(s *pair) {
		_, theirs, d := s.oneElement()
		s.release(d)
		next := ok(theirs.Take(s.ctx))
		s.release(d)
		require.ErrorIs(s, d.Done(s.ctx), recipes.ErrPlaceLost)
		require.NoError(s, next.Done(s.ctx))
	})
}

func TestAnElementIsGivenBackAlsoWhenItsQueueIsClosed(t *testing.T) {
	duo(t, func(s *pair) {
		mine, theirs, d := s.oneElement()
		mine.Close()
		s.sleep(time.Second)
		s.release(d)
		_, err := theirs.Take(s.within(time.Second))
		require.NoError(s, err)
	})
}

func TestAnElementIsGivenBackOnceWhateverTheLibraryRepeats(t *testing.T) {
	for n := range 8 {
		by(t, []client.Policy{client.Curator}, func(s *pair) {
			_, theirs, d := s.oneElement()
			s.sleep(time.Second)
			over, cancel := context.WithCancel(s.ctx)
			cancel()
			s.ea.Lose, s.ea.Spare = true, n
			require.Error(s, d.Release(over))
			next := ok(theirs.Take(s.ctx))
			s.sleep(3 * time.Second)
			require.NoError(s, next.Done(s.ctx))
		})
	}
}

func TestALeaderIsToldWhenItsNameIsAnothersAtOnce(t *testing.T) {
	duo(t, func(s *pair) {
		r := ok(recipes.NewEpochElection(s.a, "/e").Campaign(s.ctx, nil))
		ok(s.b.Multi(s.ctx, client.Delete("/e/leader", client.AnyVersion), client.Create("/e/leader", nil, client.Ephemeral)))
		s.sleep(time.Second)
		require.True(s, r.Lost().Fired())
	})
}

func TestACandidateOfThePastShutsNobodyOut(t *testing.T) {
	duo(t, func(s *pair) {
		var fenced []string
		fence := func(_ context.Context, who []byte) error { fenced = append(fenced, string(who)); return nil }
		late := &meddling{Client: s.a, beforeSync: func() error {
			s.drop(s.nodes(s.a)[0])
			_, err := recipes.NewBreadcrumbElection(s.b, "/e", fence).Campaign(s.ctx, []byte("b"))
			return err
		}}
		_, err := recipes.NewBreadcrumbElection(late, "/e", fence).Campaign(s.ctx, []byte("a"))
		require.ErrorIs(s, err, recipes.ErrPlaceLost)
		require.Empty(s, fenced)
	})
}

func TestAConfigurationOfNothingIsOne(t *testing.T) {
	duo(t, func(s *pair) {
		f, g := recipes.NewReadyConfig(s.a, "/c"), ok(recipes.NewLock(s.a, "/k").Acquire(s.ctx))
		require.NoError(s, f.Publish(s.ctx, g, map[string][]byte{"a": nil}))
		require.NoError(s, f.Publish(s.ctx, g, nil))
		s.sleep(5 * time.Minute) // the container of the entries is reaped
		got, err := f.Next(s.within(time.Second), recipes.Snapshot{})
		require.NoError(s, err)
		require.Empty(s, got.Entries)
	})
}

func TestALeaseThatMayHaveBeenShortenedEndsEarly(t *testing.T) {
	duo(t, func(s *pair) {
		c := &meddling{Client: s.a}
		l := ok(s.timed(c, 0, 0).Take(s.ctx, time.Hour))
		c.afterMulti = context.Canceled
		require.Error(s, l.Renew(s.ctx, time.Second))
		s.sleep(2 * time.Second)
		ok(s.timed(s.b, 0, 0).Take(s.ctx, time.Hour))
		require.False(s, l.Valid())
	})
}

func TestWhoHasNeverArrivedHasNotEntered(t *testing.T) {
	duo(t, func(s *pair) {
		ok(recipes.NewDoubleBarrier(s.b, "/b", 1).Enter(s.ctx, 0))
		over, cancel := context.WithCancel(s.ctx)
		cancel()
		_, err := recipes.NewDoubleBarrier(s.a, "/b", 1).Enter(over, 0)
		require.ErrorIs(s, err, context.Canceled)
	})
}

func TestACacheOpensAtItsSecondTry(t *testing.T) {
	duo(t, func(s *pair) {
		_, err := recipes.OpenNodeCache(s.ctx, &meddling{Client: s.a, beforeSync: func() error { return client.ErrConnectionLoss }}, "/x")
		require.NoError(s, err)
	})
}

func TestTheRootHasNoGrandchildrenForChildren(t *testing.T) {
	duo(t, func(s *pair) {
		cache := ok(recipes.OpenChildrenCache(s.ctx, s.a, "/"))
		s.put("/a", "")
		s.put("/a/b", "")
		s.sleep(time.Second)
		require.Equal(s, []string{"a", "zookeeper"}, slices.Sorted(maps.Keys(cache.Children())))
	})
}

func TestAMemberWhosePlaceIsRemovedWaitsForItsPartAgain(t *testing.T) {
	duo(t, func(s *pair) {
		before, worked := ok(recipes.NewLock(s.b, "/p/parts/x").Acquire(s.ctx)), false
		member := s.rt.Spawn("member", func() {
			recipes.NewPartitioner(s.a, "/p", []string{"x"}, 0).Run(s.within(5*time.Second), "a", func(ctx context.Context, _ string, _ *recipes.Grant) {
				worked = true
				s.rt.Sleep(ctx, time.Hour)
			})
		})
		s.sleep(time.Second)
		s.drop(ok(s.a.Ephemerals(s.ctx, "/p/parts"))[0])
		s.release(before)
		require.NoError(s, member.Wait(s.ctx))
		require.True(s, worked)
	})
}

func TestWhatIsForbiddenIsAnErrorAndNotNothing(t *testing.T) {
	for node, call := range map[client.Path]func(context.Context, client.Client) error{
		"/x/entry": func(ctx context.Context, c client.Client) error {
			_, err := recipes.NewConfig(c, "/x").Next(ctx, recipes.Snapshot{})
			return err
		},
		"/x/n-member-0000000001": func(ctx context.Context, c client.Client) error {
			_, err := recipes.NewGroup(c, "/x").Members(ctx)
			return err
		},
		"/x/done": func(ctx context.Context, c client.Client) error { return recipes.NewMasterWorker(c, "/x").Lead(ctx) },
		"/x/parts": func(ctx context.Context, c client.Client) error {
			return recipes.NewPartitioner(c, "/x", []string{"p"}, 0).Run(ctx, "a", nil)
		},
	} {
		t.Run(node.Base(), func(t *testing.T) {
			duo(t, func(s *pair) {
				s.put("/x", "")
				_, _, err := s.b.Create(s.ctx, node, nil, client.Persistent, client.WithACL(wire.WorldACL(wire.PermAdmin)))
				require.NoError(s, err)
				require.ErrorIs(s, call(s.within(time.Minute), s.a), client.ErrNoAuth)
			})
		})
	}
}
