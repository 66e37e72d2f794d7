package recipes_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/simstage"
	"github.com/zoobreak/zoobreak/recipes"
)

// duo tells a story of two clients.
func duo(t *testing.T, story func(s *pair)) {
	t.Helper()
	tell(t, func(w clienttest.World) {
		s := &pair{T: t, w: w, ctx: context.Background()}
		a, ea := w.Open(clienttest.Options{})
		b, eb := w.Open(clienttest.Options{})
		s.a, s.b, s.ea, s.eb, s.rt = a, b, ea.(*simstage.Edge), eb.(*simstage.Edge), a.Runtime()
		story(s)
	})
}

// B39: a node from before the numbers passed from -1 to 0 is in front of all that come now.
func TestNegativeNumbersComeBeforeWhatFollowsThem(t *testing.T) {
	for _, x := range []struct{ kind, dir, node string }{
		{"lock", "/k", "/k/old-lock--000000002"},
		{"write", "/k", "/k/old-read--000000002"},
		{"semaphore", "/k/permits", "/k/permits/old-permit--000000002"},
	} {
		t.Run(x.kind, func(t *testing.T) {
			duo(t, func(s *pair) {
				s.acquire = family[x.kind]
				s.release(s.must(s.a)) // the directories are there
				_, _, err := s.b.Create(s.ctx, client.Path(x.node), nil, client.Ephemeral)
				require.NoError(s, err)
				w := s.wait(s.ctx, s.a)
				require.NoError(s, s.b.Delete(s.ctx, client.Path(x.node), client.AnyVersion))
				s.release(s.got(w))
			})
		})
	}
}

func TestReadersReadTogetherAndNobodyPassesAWriter(t *testing.T) {
	duo(t, func(s *pair) {
		read := func(ctx context.Context, c client.Client) (held, error) {
			return recipes.NewRWLock(c, "/k").AcquireRead(ctx)
		}
		write := func(ctx context.Context, c client.Client) (held, error) {
			return recipes.NewRWLock(c, "/k").AcquireWrite(ctx)
		}
		s.acquire = read
		first, second := s.must(s.a), s.must(s.b)
		s.acquire = write
		writer := s.wait(s.ctx, s.b)
		_, err := recipes.NewRWLock(s.a, "/k").TryAcquireRead(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld)
		s.acquire = read
		behind := s.wait(s.ctx, s.a)
		alike := s.wait(s.ctx, s.a) // of one client, for one node
		ctx, cancel := s.rt.WithTimeout(s.ctx, 2*time.Second)
		defer cancel()
		impatient := s.wait(ctx, s.a)
		require.NoError(s, impatient.Wait(s.ctx))
		require.ErrorIs(s, impatient.err, context.DeadlineExceeded)
		s.release(first)
		s.release(second)
		w := s.got(writer)
		require.False(s, behind.Done() || alike.Done())
		s.release(w)
		s.release(s.got(behind)) // that one gave up has not taken the watches of the others
		s.release(s.got(alike))
		s.sleep(time.Second)
		require.Empty(s, s.nodes(s.a))
	})
}

func TestADowngradeSurvivesTheLossOfAnyReply(t *testing.T) {
	duo(t, func(s *pair) {
		l, lost := recipes.NewRWLock(s.a, "/k"), 0
		for n := range 6 {
			g, err := l.AcquireWrite(s.ctx)
			require.NoError(s, err)
			s.acquire = family["write"]
			next := s.wait(s.ctx, s.b)
			s.ea.Lose, s.ea.Spare = true, n
			r, err := l.Downgrade(s.ctx, g)
			require.NoError(s, err)
			if !s.ea.Lose {
				lost++
			}
			s.ea.Lose = false
			require.Equal(s, g.Token, r.Token)
			require.Len(s, s.nodes(s.a), 1)
			s.sleep(time.Second)
			require.False(s, next.Done(), "no writer came in between")
			require.False(s, r.Lost().Fired())
			require.False(s, g.Lost().Fired(), "to be downgraded is no loss")
			s.release(r)
			s.release(s.got(next))
		}
		require.Positive(s, lost)
		require.Less(s, lost, 6)
	})
}

func TestADowngradeThatEndsWithoutAnAnswerHoldsNothing(t *testing.T) {
	duo(t, func(s *pair) {
		l := recipes.NewRWLock(s.a, "/k")
		g, err := l.AcquireWrite(s.ctx)
		require.NoError(s, err)
		ctx, cancel := s.rt.WithTimeout(s.ctx, time.Second)
		defer cancel()
		s.ea.Deaf = true
		_, err = l.Downgrade(ctx, g)
		require.ErrorIs(s, err, client.ErrUnknownOutcome)
		require.ErrorIs(s, err, context.DeadlineExceeded)
		s.ea.Deaf = false
		s.ea.Break()
		s.sleep(2 * time.Second)
		require.Empty(s, s.nodes(s.a))
		require.Panics(s, func() { recipes.NewRWLock(s.a, "/other").Downgrade(s.ctx, g) })
	})
}

func TestAReentrantLockIsFreeWithTheLastRelease(t *testing.T) {
	duo(t, func(s *pair) {
		l := recipes.NewReentrantLock(s.a, "/k")
		outer, err := l.Acquire(s.ctx)
		require.NoError(s, err)
		inner, err := l.TryAcquire(s.ctx)
		require.NoError(s, err)
		require.Equal(s, outer.Token, inner.Token)
		require.Len(s, s.nodes(s.a), 1)
		s.release(inner)
		s.release(inner) // again changes nothing
		_, err = recipes.NewLock(s.b, "/k").TryAcquire(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld)
		s.rt.Spawn("second task", func() {
			other := recipes.NewReentrantLock(s.b, "/k")
			s.rt.Spawn("first", func() { other.Acquire(s.ctx) })
			s.rt.Sleep(s.ctx, time.Second)
			require.Panics(s, func() { other.Acquire(s.ctx) })
		})
		s.sleep(2 * time.Second)
		s.release(outer)
		_, err = l.TryAcquire(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld, "the other one has it")
	})
}

// E6: an inner step must not take the lock anew while outer ones believe in the old grant.
func TestAReentrantLockIsNotEnteredAcrossSessions(t *testing.T) {
	duo(t, func(s *pair) {
		c, e := s.w.Open(clienttest.Options{Policy: client.GoZK})
		l := recipes.NewReentrantLock(c, "/k")
		outer, err := l.Acquire(s.ctx)
		require.NoError(s, err)
		e.Hold()
		s.sleep(10 * time.Second)
		e.Release()
		s.sleep(2 * time.Second)
		_, err = l.Acquire(s.ctx)
		require.ErrorIs(s, err, recipes.ErrGrantLost)
		s.release(outer)
		again, err := l.Acquire(s.ctx)
		require.NoError(s, err)
		require.Greater(s, again.Token, outer.Token)
		require.False(s, again.Lost().Fired())
		s.release(again)
	})
}

func TestOnlyTheHolderIsRevoked(t *testing.T) {
	duo(t, func(s *pair) {
		mine, theirs := recipes.NewRevocableLock(s.a, "/k"), recipes.NewRevocableLock(s.b, "/k")
		require.NoError(s, theirs.Revoke(s.ctx), "nobody has it")
		g, err := mine.Acquire(s.ctx)
		require.NoError(s, err)
		s.acquire = family["revocable"]
		w := s.wait(s.ctx, s.b)
		require.False(s, g.Revoked().Fired())
		s.eb.LoseReply()
		require.NoError(s, theirs.Revoke(s.ctx))
		s.sleep(time.Second)
		require.True(s, g.Revoked().Fired())
		require.False(s, g.Lost().Fired(), "it is only asked")
		require.False(s, w.Done())
		s.release(g)
		h := s.got(w).(*recipes.RevocableGrant)
		s.ea.LoseReply()
		require.NoError(s, mine.Evict(s.ctx))
		s.sleep(time.Second)
		require.True(s, h.Lost().Fired())
		require.False(s, h.Revoked().Fired())
		s.release(h)
	})
}

// B68: in the order in which they are named, each would have one and wait for the other.
func TestMultiLocksDoNotWaitInACircle(t *testing.T) {
	duo(t, func(s *pair) {
		done := 0
		for i, c := range []client.Client{s.a, s.b} {
			dirs := []client.Path{"/1", "/2", "/3"}
			if i == 1 {
				slices.Reverse(dirs)
			}
			s.rt.Spawn(fmt.Sprint("client ", i), func() {
				for range 10 {
					g, err := recipes.NewMultiLock(c, dirs...).Acquire(s.ctx)
					require.NoError(s, err)
					require.Len(s, s.nodes(c), 3)
					s.release(g)
					done++
				}
			})
		}
		s.sleep(20 * time.Second)
		require.Equal(s, 20, done)
	})
}

func TestAMultiLockIsAllOrNothing(t *testing.T) {
	duo(t, func(s *pair) {
		last, err := recipes.NewLock(s.a, "/3").Acquire(s.ctx)
		require.NoError(s, err)
		all := recipes.NewMultiLock(s.b, "/3", "/1", "/2", "/1")
		_, err = all.TryAcquire(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld)
		s.sleep(time.Second)
		require.Empty(s, s.nodes(s.b))

		s.acquire = func(ctx context.Context, _ client.Client) (held, error) { return all.Acquire(ctx) }
		w := s.wait(s.ctx, s.b)
		nodes := s.nodes(s.b)
		first := nodes[slices.IndexFunc(nodes, func(p client.Path) bool { return p[:3] == "/1/" })]
		require.NoError(s, s.a.Delete(s.ctx, first, client.AnyVersion)) // lost while it waits for the last
		s.release(last)
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, recipes.ErrGrantLost)
		s.sleep(time.Second)
		require.Empty(s, s.nodes(s.b))

		g, err := all.Acquire(s.ctx)
		require.NoError(s, err)
		require.Len(s, g.Check(), 3)
		require.Greater(s, g.Token("/2"), g.Token("/1"))
		require.Panics(s, func() { g.Token("/4") })
		require.NoError(s, s.a.Delete(s.ctx, s.nodes(s.b)[1], client.AnyVersion))
		_, err = s.b.Multi(s.ctx, append(g.Check(), client.Create("/effect", nil, client.Persistent))...)
		require.ErrorIs(s, err, client.ErrNoNode)
		s.sleep(time.Second)
		require.True(s, g.Lost().Fired())
		s.release(g)
	})
}

func TestAGraceLockWaitsForWhoFailedAndForNobodyElse(t *testing.T) {
	duo(t, func(s *pair) {
		s.acquire = family["grace"]
		took := func(c client.Client) (held, time.Duration) {
			from := s.rt.Now()
			g := s.must(c)
			return g, time.Duration(s.rt.Now() - from)
		}
		g, wait := took(s.a)
		require.Less(s, wait, grace)
		s.ea.LoseReply()
		s.release(g)
		g, wait = took(s.b)
		require.Less(s, wait, grace, "it was released")

		w := s.wait(s.ctx, s.a)
		require.NoError(s, s.a.Delete(s.ctx, s.nodes(s.b)[0], client.AnyVersion))
		failed := s.rt.Now()
		h := s.got(w)
		require.GreaterOrEqual(s, s.rt.Now(), failed.Add(grace), "an operator has removed it")
		s.release(g) // late, and of no effect on the next one
		require.NoError(s, s.a.Close(s.ctx))
		_ = h
		g, wait = took(s.b)
		require.GreaterOrEqual(s, wait, grace, "it ended with its session")
		s.release(g)

		// Who gives up in the grace period does not spare the next one the rest of it.
		c, _ := s.w.Open(clienttest.Options{})
		s.must(c)
		require.NoError(s, c.Close(s.ctx))
		ctx, cancel := s.rt.WithTimeout(s.ctx, grace/2)
		defer cancel()
		_, err := s.acquire(ctx, s.b)
		require.ErrorIs(s, err, context.DeadlineExceeded)
		_, wait = took(s.b)
		require.GreaterOrEqual(s, wait, grace)
	})
}

// A writer that only tries is refused beside a reader, leaves nothing, and gets in alone.
func TestAWriterWhoOnlyTriesGetsInAlone(t *testing.T) {
	duo(t, func(s *pair) {
		mine, theirs := recipes.NewRWLock(s.a, "/k"), recipes.NewRWLock(s.b, "/k")
		read, err := mine.AcquireRead(s.ctx)
		require.NoError(s, err)
		_, err = theirs.TryAcquireWrite(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld)
		require.NoError(s, read.Release(s.ctx))
		write, err := theirs.TryAcquireWrite(s.ctx)
		require.NoError(s, err, "what was refused is not in the way")
		_, err = mine.TryAcquireRead(s.ctx)
		require.ErrorIs(s, err, recipes.ErrHeld)
		require.NoError(s, write.Release(s.ctx))
	})
}
