package recipes_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/simstage"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/recipes"
)

// held is what every lock of the family returns.
type held interface {
	Lost() client.Signal
	Release(context.Context) error
}

// acquirer acquires one lock, which keeps everybody else out.
type acquirer func(ctx context.Context, c client.Client) (held, error)

const grace = 3 * time.Second

// family is every lock, used so that it has one holder.
var family = map[string]acquirer{
	"lock": func(ctx context.Context, c client.Client) (held, error) { return recipes.NewLock(c, "/k").Acquire(ctx) },
	"write": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewRWLock(c, "/k").AcquireWrite(ctx)
	},
	"semaphore": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewSemaphore(c, "/k", 1).Acquire(ctx)
	},
	"re-entrant": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewReentrantLock(c, "/k").Acquire(ctx)
	},
	"revocable": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewRevocableLock(c, "/k").Acquire(ctx)
	},
	"multi": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewMultiLock(c, "/k2", "/k1").Acquire(ctx)
	},
	"grace": func(ctx context.Context, c client.Client) (held, error) {
		return recipes.NewGraceLock(c, "/k", grace).Acquire(ctx)
	},
}

// ofEach tells a story of each lock, with two clients.
func ofEach(t *testing.T, story func(s *pair)) {
	ofEachBy(t, client.Default, story)
}

// ofEachBy is ofEach, with clients of a policy.
func ofEachBy(t *testing.T, policy client.Policy, story func(s *pair)) {
	for name, acquire := range family {
		t.Run(policy.Name+" "+name, func(t *testing.T) {
			tell(t, func(w clienttest.World) {
				s := &pair{T: t, w: w, ctx: context.Background(), acquire: acquire}
				a, ea := w.Open(clienttest.Options{Policy: policy})
				b, eb := w.Open(clienttest.Options{Policy: policy})
				s.a, s.b, s.ea, s.eb, s.rt = a, b, ea.(*simstage.Edge), eb.(*simstage.Edge), a.Runtime()
				story(s)
			})
		})
	}
}

// pair is two clients who want one lock.
type pair struct {
	*testing.T
	w       clienttest.World
	ctx     context.Context
	acquire acquirer
	a, b    client.Client
	ea, eb  *simstage.Edge
	rt      client.Runtime
}

func (s *pair) must(c client.Client) held {
	s.Helper()
	g, err := s.acquire(s.ctx, c)
	require.NoError(s, err)
	return g
}

func (s *pair) release(g held) {
	s.Helper()
	require.NoError(s, g.Release(s.ctx))
}

func (s *pair) sleep(d time.Duration) { require.NoError(s, s.rt.Sleep(s.ctx, d)) }

// nodes are those of a client's session.
func (s *pair) nodes(c client.Client) []client.Path {
	s.Helper()
	paths, err := c.Ephemerals(s.ctx, "/")
	require.NoError(s, err)
	return paths
}

// waiter is an Acquire that goes on.
type waiter struct {
	client.Task
	held held
	err  error
}

// wait begins to acquire and lets it come as far as it can.
func (s *pair) wait(ctx context.Context, c client.Client) *waiter {
	w := &waiter{}
	w.Task = s.rt.Spawn("waiter", func() { w.held, w.err = s.acquire(ctx, c) })
	s.sleep(time.Second)
	require.False(s, w.Done(), "it waits")
	return w
}

func (s *pair) got(w *waiter) held {
	s.Helper()
	require.NoError(s, w.Wait(s.ctx))
	require.NoError(s, w.err)
	return w.held
}

func TestWhicheverReplyIsLostOneHoldsAndNothingStays(t *testing.T) {
	slowtest.Mark(t)
	for _, policy := range client.Policies() {
		ofEachBy(t, policy, loseEachReply)
	}
}

func loseEachReply(s *pair) {
	lost := 0
	for n := range 20 {
		s.ea.Lose, s.ea.Spare = true, n
		g := s.must(s.a)
		other := s.wait(s.ctx, s.b)
		require.False(s, g.Lost().Fired())
		s.release(g)
		if !s.ea.Lose {
			lost++
		}
		s.release(s.got(other))
		s.ea.Lose = false
		s.sleep(time.Second)
		require.Empty(s, s.nodes(s.a))
		require.Empty(s, s.nodes(s.b))
	}
	require.GreaterOrEqual(s, lost, 4, "create, look, and what follows a loss")
	require.Less(s, lost, 20, "all replies were lost in turn")
}

func TestAWaiterWhoGivesUpWithoutAConnectionLetsTheNextOneIn(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		ctx, cancel := s.rt.WithTimeout(s.ctx, 2*time.Second)
		defer cancel()
		w := s.wait(ctx, s.b)
		s.eb.Hold()
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, context.DeadlineExceeded)
		s.eb.Release()
		s.sleep(2 * time.Second)
		require.Empty(s, s.nodes(s.b))
		s.release(g)
		s.release(s.must(s.a))
	})
}

func TestAHolderWhoseSessionEndsIsToldBeforeTheNextHolds(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		w := s.wait(s.ctx, s.b)
		s.ea.Hold()
		h := s.got(w)
		require.True(s, g.Lost().Fired())
		s.ea.Release()
		s.sleep(2 * time.Second)
		require.Equal(s, client.Expired, s.a.Session().State())
		s.release(g) // there is nothing to do
		require.False(s, h.Lost().Fired())
		s.release(h)
	})
}

func TestAWaiterWhoseSessionEndsFailsAndLeavesNothing(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		w := s.wait(s.ctx, s.b)
		s.eb.Hold()
		s.sleep(10 * time.Second)
		s.eb.Release()
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, client.ErrSessionExpired)
		require.False(s, g.Lost().Fired())
		s.release(g)
		s.release(s.must(s.a))
	})
}

func TestAHolderWhoseNodeIsRemovedIsTold(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		w := s.wait(s.ctx, s.b)
		for _, node := range s.nodes(s.a) {
			require.NoError(s, s.b.Delete(s.ctx, node, client.AnyVersion))
		}
		h := s.got(w)
		s.sleep(time.Second) // who is told first is not said
		require.True(s, g.Lost().Fired())
		s.release(g)
		s.sleep(time.Second)
		require.False(s, h.Lost().Fired(), "what is released is not the next one's")
		s.release(h)
	})
}

func TestAWaiterWhoseNodeIsRemovedDoesNotThinkItIsFirst(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		w := s.wait(s.ctx, s.b)
		for _, node := range s.nodes(s.b) {
			if err := s.a.Delete(s.ctx, node, client.AnyVersion); err != nil {
				require.ErrorIs(s, err, client.ErrNoNode) // of several it gives up the others by itself
			}
		}
		s.release(g)
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, recipes.ErrPlaceLost)
		require.Empty(s, s.nodes(s.b))
		s.release(s.must(s.a))
	})
}

// The first has its session given up for lost by its own client, on whose clock nothing was
// answered for the timeout, while the service heard it all the time.
func TestASessionThatIsFoundAliveGoesOnWaiting(t *testing.T) {
	ofEach(t, func(s *pair) {
		g := s.must(s.a)
		w := s.wait(s.ctx, s.b)
		was := s.b.Session()
		s.eb.Deaf = true
		s.sleep(6 * time.Second)
		require.True(s, was.Lost().Fired())
		s.eb.Deaf = false
		s.eb.Break()
		s.sleep(2 * time.Second)
		require.NotSame(s, was, s.b.Session())
		require.Equal(s, was.ID(), s.b.Session().ID())
		s.release(g)
		h := s.got(w)
		require.False(s, h.Lost().Fired(), "it is not lost when it begins")
		s.eb.Hold()
		s.sleep(10 * time.Second)
		require.True(s, h.Lost().Fired())
		s.eb.Release()
		s.sleep(2 * time.Second)
		s.release(h) // the end of the other value is the end of this one
	})
}

// S14: the client makes the create again, in a session of which its caller knows nothing.
func TestANodeMadeInTheNextSessionIsRemoved(t *testing.T) {
	ofEach(t, func(s *pair) {
		s.release(s.must(s.b)) // the directories are there
		c, e := s.w.Open(clienttest.Options{Policy: client.Kazoo})
		require.NoError(s, c.Sync(s.ctx, "/"))
		was := c.Session().ID()
		e.Hold()
		w := s.wait(s.ctx, c)
		s.sleep(10 * time.Second)
		e.Release()
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, client.ErrSessionExpired)
		s.sleep(2 * time.Second)
		require.NotEqual(s, was, c.Session().ID())
		require.Empty(s, s.nodes(c))
		s.release(s.must(s.b))
	})
}

// The same, when whoever wanted it has given up before there was an answer.
func TestANodeMadeInTheNextSessionForWhoGaveUpIsRemoved(t *testing.T) {
	ofEach(t, func(s *pair) {
		s.release(s.must(s.b))
		c, e := s.w.Open(clienttest.Options{Policy: client.Kazoo})
		require.NoError(s, c.Sync(s.ctx, "/"))
		ctx, cancel := s.rt.WithTimeout(s.ctx, 2*time.Second)
		defer cancel()
		e.Hold()
		w := s.wait(ctx, c)
		require.NoError(s, w.Wait(s.ctx))
		require.ErrorIs(s, w.err, context.DeadlineExceeded)
		s.sleep(10 * time.Second)
		e.Release()
		s.sleep(3 * time.Second)
		require.Empty(s, s.nodes(c))
		s.release(s.must(s.b))
	})
}

func TestADirectoryThatWasReapedIsMadeAgain(t *testing.T) {
	ofEach(t, func(s *pair) {
		s.release(s.must(s.a))
		before, err := s.a.Descendants(s.ctx, "/")
		require.NoError(s, err)
		s.sleep(5 * time.Minute)
		after, err := s.a.Descendants(s.ctx, "/")
		require.NoError(s, err)
		holder, _, err := s.a.Get(s.ctx, "/k/holder")
		if err != nil { // a grace lock's record stays
			require.Less(s, after, before)
		}
		require.Empty(s, holder)
		s.release(s.must(s.a))
	})
}

// looks counts how often a watch was left.
type looks struct {
	client.Client
	left int
}

func (l *looks) GetW(ctx context.Context, path client.Path) ([]byte, client.Stat, client.Watch, error) {
	l.left++
	return l.Client.GetW(ctx, path)
}

// B31: by the policy of Java a watch is told of each disconnect, and stays.
func TestAWatchThatStaysIsNotLeftAgain(t *testing.T) {
	tell(t, func(w clienttest.World) {
		s := &pair{T: t, w: w, ctx: context.Background(), acquire: family["lock"]}
		s.a, _ = w.Open(clienttest.Options{})
		c, e := w.Open(clienttest.Options{Policy: client.Java})
		s.rt = c.Runtime()
		b := &looks{Client: c}
		g := s.must(s.a)
		next := s.wait(s.ctx, b)
		for range 3 {
			e.Break()
			s.sleep(time.Second)
		}
		require.Equal(t, client.Connected, c.Session().State())
		require.Equal(t, 1, b.left)
		s.release(g)
		s.release(s.got(next))
	})
}
