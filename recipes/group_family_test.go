package recipes_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/simstage"
	"github.com/zoobreak/zoobreak/recipes"
)

// by tells a story of a writer and a client of each policy.
func by(t *testing.T, policies []client.Policy, story func(s *pair)) {
	for _, policy := range policies {
		t.Run(policy.Name, func(t *testing.T) {
			tell(t, func(w clienttest.World) {
				s := &pair{T: t, w: w, ctx: context.Background()}
				a, ea := w.Open(clienttest.Options{Policy: policy})
				b, eb := w.Open(clienttest.Options{})
				s.a, s.b, s.ea, s.eb, s.rt = a, b, ea.(*simstage.Edge), eb.(*simstage.Edge), a.Runtime()
				story(s)
			})
		})
	}
}

// renewing are the policies by which a client outlives its session.
func renewing() []client.Policy {
	return slices.DeleteFunc(client.Policies(), func(p client.Policy) bool { return !p.NewSession })
}

func (s *pair) put(path client.Path, data string) {
	s.Helper()
	_, _, err := s.b.Create(s.ctx, path, []byte(data), client.Persistent)
	require.NoError(s, err)
}

func (s *pair) drop(path client.Path) {
	s.Helper()
	require.NoError(s, s.b.Delete(s.ctx, path, client.AnyVersion))
}

// nodesOf is what a tree cache shows, as text.
func nodesOf(t *recipes.TreeCache) (all []string) {
	nodes := t.Nodes()
	for _, path := range slices.Sorted(maps.Keys(nodes)) {
		all = append(all, fmt.Sprintf("%s=%s", path, nodes[path].Data))
	}
	return all
}

// A watch that stays says nothing of what happened while its client was cut off.
func TestACacheMissesNothingOfWhatHappenedWithoutIt(t *testing.T) {
	by(t, client.Policies(), func(s *pair) {
		for _, path := range []client.Path{"/t", "/t/stays", "/t/goes", "/t/again"} {
			s.put(path, "old")
		}
		cache, err := recipes.OpenTreeCache(s.ctx, s.a, "/t")
		require.NoError(s, err)
		require.Len(s, cache.Nodes(), 4)
		s.ea.Hold()
		s.drop("/t/goes")
		s.drop("/t/again")
		s.put("/t/again", "new")
		s.put("/t/again/below", "new")
		s.sleep(time.Second)
		require.Len(s, cache.Nodes(), 4)
		s.ea.Release()
		s.sleep(2 * time.Second)
		require.Equal(s, []string{"/t=old", "/t/again=new", "/t/again/below=new", "/t/stays=old"}, nodesOf(cache))
		require.True(s, cache.Current())
		cache.Close()
		s.drop("/t/stays")
		s.sleep(time.Second)
		require.Len(s, cache.Nodes(), 4, "nobody keeps it any more")
	})
}

func TestACacheOutlivesItsSessionIfItsClientDoes(t *testing.T) {
	by(t, client.Policies(), func(s *pair) {
		s.put("/x", "old")
		cache, err := recipes.OpenNodeCache(s.ctx, s.a, "/x")
		require.NoError(s, err)
		s.ea.Hold()
		s.sleep(10 * time.Second)
		require.False(s, cache.Current())
		s.drop("/x")
		s.put("/x", "new")
		s.ea.Release()
		s.sleep(2 * time.Second)
		n, _ := cache.Node()
		if lives := s.a.Session().State() == client.Connected; lives {
			require.Equal(s, "new", string(n.Data))
			require.True(s, cache.Current())
		} else {
			require.Equal(s, "old", string(n.Data))
			require.False(s, cache.Current())
			_, err := recipes.OpenNodeCache(s.ctx, s.a, "/x")
			require.ErrorIs(s, err, client.ErrSessionExpired)
		}
	})
}

func TestAChildrenCacheShowsNothingElse(t *testing.T) {
	duo(t, func(s *pair) {
		cache, err := recipes.OpenChildrenCache(s.ctx, s.a, "/p")
		require.NoError(s, err, "there is no parent yet")
		for _, path := range []client.Path{"/p", "/p/1", "/p/1/2", "/pq"} {
			s.put(path, "")
		}
		s.sleep(time.Second)
		require.Equal(s, []string{"1"}, slices.Collect(maps.Keys(cache.Children())))
	})
}

func TestANodeHealsWithItsData(t *testing.T) {
	by(t, renewing(), func(s *pair) {
		s.ea.LoseReply()
		n, err := recipes.OpenSelfHealingNode(s.ctx, s.a, "/hosts/a", []byte("old"))
		require.NoError(s, err)
		s.ea.Hold()
		n.Set([]byte("new"))
		s.sleep(10 * time.Second)
		_, there, err := s.b.Exists(s.ctx, "/hosts/a")
		require.NoError(s, err)
		require.False(s, there, "its session has ended")
		s.ea.Release()
		s.sleep(2 * time.Second)
		data, stat, err := s.b.Get(s.ctx, "/hosts/a")
		require.NoError(s, err)
		require.Equal(s, "new", string(data))
		require.Equal(s, s.a.Session().ID(), stat.EphemeralOwner)
		require.False(s, n.Lost().Fired())
		s.ea.LoseReply()
		require.NoError(s, n.Close(s.ctx))
		s.sleep(10 * time.Second)
		_, there, err = s.b.Exists(s.ctx, "/hosts/a")
		require.NoError(s, err)
		require.False(s, there, "it does not come back")
	})
}

// B05: the node of a former life is not ours, and is left alone until it goes.
func TestANodeWaitsForThatOfItsFormerLife(t *testing.T) {
	duo(t, func(s *pair) {
		_, err := recipes.OpenSelfHealingNode(s.ctx, s.b, "/host", []byte("former"))
		require.NoError(s, err)
		s.eb.Hold() // it crashes
		_, err = recipes.OpenSelfHealingNode(s.ctx, s.a, "/host", []byte("now"))
		require.NoError(s, err)
		data, stat, err := s.a.Get(s.ctx, "/host")
		require.NoError(s, err)
		require.Equal(s, "now", string(data))
		require.Equal(s, s.a.Session().ID(), stat.EphemeralOwner)
	})
}

func TestANodeThatCannotHealSaysSo(t *testing.T) {
	duo(t, func(s *pair) {
		n, err := recipes.OpenSelfHealingNode(s.ctx, s.a, "/host", nil)
		require.NoError(s, err)
		s.ea.Hold()
		s.sleep(10 * time.Second)
		s.ea.Release()
		require.NoError(s, n.Lost().Wait(s.ctx), "the client has ended with its session")
		require.NoError(s, n.Close(s.ctx))
		_, err = recipes.OpenSelfHealingNode(s.ctx, s.b, "/host/below", nil)
		require.NoError(s, err)
		_, err = recipes.OpenSelfHealingNode(s.ctx, s.b, "/host/below/ephemeral", nil)
		require.ErrorIs(s, err, client.ErrNoChildrenForEphemerals)
	})
}

// Whatever happens to the create that is under way, an instance does not come back (CURATOR-164).
func TestUnregisteringIsFinal(t *testing.T) {
	by(t, client.Policies(), func(s *pair) {
		d := recipes.NewDiscovery(s.a, "/services")
		found, err := recipes.NewDiscovery(s.b, "/services").Find(s.ctx, "db")
		require.NoError(s, err)
		for n := range 8 {
			ctx, cancel := s.rt.WithTimeout(s.ctx, time.Duration(n)*5*time.Millisecond)
			s.ea.Lose, s.ea.Spare = true, n%4
			r, err := d.Register(ctx, "db", fmt.Sprint("instance ", n))
			cancel()
			if err == nil {
				r.Move("another address")
				require.NoError(s, r.Unregister(s.ctx))
			}
			s.ea.Lose = false
			s.sleep(2 * time.Second)
			require.Empty(s, found.Addresses())
			require.Empty(s, s.nodes(s.a))
		}
	})
}

// One comes, and takes its share; it is gone for a moment, and nothing moves; it is gone for good.
func TestPartsMoveWhenMembersHaveSettled(t *testing.T) {
	duo(t, func(s *pair) {
		parts := []string{"1", "2", "3", "4", "5"}
		has, moves := map[string]string{}, 0
		run := func(who string, c client.Client) (leave func()) {
			ctx, leave := context.WithCancel(s.ctx)
			s.rt.Spawn(who, func() {
				recipes.NewPartitioner(c, "/p", parts, time.Second).Run(ctx, who, func(ctx context.Context, part string, _ *recipes.Grant) {
					require.Empty(s, has[part], "two have it")
					has[part] = who
					moves++
					s.rt.NewSignal("work").Wait(ctx)
					s.rt.Sleep(context.Background(), 100*time.Millisecond) // it takes a moment to stop
					has[part] = ""
				})
			})
			return leave
		}
		count := func(who string) (n int) {
			for _, h := range has {
				if h == who {
					n++
				}
			}
			return n
		}
		run("a", s.a)
		s.sleep(3 * time.Second)
		require.Equal(s, 5, count("a"))
		leave := run("b", s.b)
		s.sleep(500 * time.Millisecond)
		require.Equal(s, 5, count("a"), "it may go at once")
		s.sleep(3 * time.Second)
		require.ElementsMatch(s, []int{2, 3}, []int{count("a"), count("b")})
		was := moves
		leave()
		s.sleep(300 * time.Millisecond)
		leave = run("b", s.b)
		s.sleep(3 * time.Second)
		require.ElementsMatch(s, []int{2, 3}, []int{count("a"), count("b")})
		require.Equal(s, was+count("b"), moves, "what a has stays")
		leave()
		s.sleep(3 * time.Second)
		require.Equal(s, 5, count("a"))
	})
}

func TestARendezvousIsFilledOnce(t *testing.T) {
	duo(t, func(s *pair) {
		s.ea.LoseReply()
		here, grant, err := recipes.OpenRendezvous(s.ctx, s.a, "/meet")
		require.NoError(s, err)
		there := recipes.NewRendezvous(s.b, here.Path())
		ctx, cancel := s.rt.WithTimeout(s.ctx, time.Second)
		defer cancel()
		_, err = there.Meet(ctx)
		require.ErrorIs(s, err, context.DeadlineExceeded, "nobody has filled it")
		s.eb.LoseReply()
		require.NoError(s, there.Fill(s.ctx, []byte("x")))
		require.NoError(s, here.Fill(s.ctx, []byte("x")), "the same is the same")
		require.ErrorIs(s, here.Fill(s.ctx, []byte("y")), recipes.ErrFilled)
		data, err := here.Meet(s.ctx)
		require.NoError(s, err)
		require.Equal(s, "x", string(data))
		s.ea.Hold() // who opened it crashes
		require.NoError(s, there.Over(s.ctx))
		require.True(s, grant.Lost().Fired())
		_, err = there.Meet(s.ctx)
		require.ErrorIs(s, err, recipes.ErrNobody)
		require.ErrorIs(s, there.Fill(s.ctx, nil), recipes.ErrNobody)
	})
}
