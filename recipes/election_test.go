package recipes_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/recipes"
)

func TestCandidatesLeadInTurnAndEverybodyCanSeeIt(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var led, seen []string
		watcher, _ := w.Open(clienttest.Options{})
		observing := watcher.Runtime().Spawn("observer", func() {
			var last client.Zxid
			for range 3 {
				l, err := recipes.NewElection(watcher, "/who/leads").Next(ctx, last)
				require.NoError(t, err)
				require.Greater(t, l.Token, last)
				last = l.Token
				seen = append(seen, string(l.Identity))
			}
		})
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			require.NoError(t, c.Runtime().Sleep(ctx, time.Duration(i)*time.Second))
			e.LoseReply()
			el := recipes.NewElection(c, "/who/leads")
			g, err := el.Campaign(ctx, fmt.Append(nil, "host ", i))
			require.NoError(t, err)
			l, err := el.Leader(ctx)
			require.NoError(t, err)
			require.Equal(t, g.Token, l.Token)
			led = append(led, string(l.Identity))
			require.NoError(t, c.Runtime().Sleep(ctx, 5*time.Second))
			e.LoseReply()
			require.NoError(t, g.Release(ctx))
		})
		require.NoError(t, observing.Wait(ctx))
		require.Equal(t, []string{"host 0", "host 1", "host 2"}, led)
		require.Equal(t, led, seen)
		_, err := recipes.NewElection(watcher, "/who/leads").Leader(ctx)
		require.ErrorIs(t, err, recipes.ErrNoLeader)
	})
}

func TestACandidateThatGivesUpWhileDisconnectedLeavesNoGhost(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		g, err := recipes.NewElection(a, "/leader").Campaign(ctx, []byte("a"))
		require.NoError(t, err)
		rt.Spawn("hold", func() { rt.Sleep(ctx, 500*time.Millisecond); edge.Hold(); rt.Sleep(ctx, 2*time.Second); edge.Release() })
		soon, cancel := rt.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err = recipes.NewElection(b, "/leader").Campaign(soon, []byte("b"))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.NoError(t, rt.Sleep(ctx, 3*time.Second))
		require.NoError(t, g.Release(ctx))
		_, err = recipes.NewElection(a, "/leader").Leader(ctx)
		require.ErrorIs(t, err, recipes.ErrNoLeader)
	})
}

func TestAFormerLeaderWritesNothingMore(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		rt := a.Runtime()
		edge.LoseReply()
		r, err := recipes.NewEpochElection(a, "/boss").Campaign(ctx, []byte("a"))
		require.NoError(t, err)
		_, err = r.Do(ctx, client.Create("/state", []byte("a's"), client.Persistent))
		require.NoError(t, err)
		edge.Hold()
		s, err := recipes.NewEpochElection(b, "/boss").Campaign(ctx, []byte("b"))
		require.NoError(t, err)
		require.True(t, r.Lost().Fired(), "before the next one leads")
		require.Greater(t, s.Epoch, r.Epoch)
		require.Greater(t, s.Token, r.Token)
		edge.Release()
		require.NoError(t, rt.Sleep(ctx, time.Second))

		_, err = r.Do(ctx, client.Set("/state", []byte("stale"), client.AnyVersion))
		require.Error(t, err)
		_, err = s.Do(ctx, client.Set("/state", []byte("b's"), client.AnyVersion))
		require.NoError(t, err)
		data, _, err := b.Get(ctx, "/state")
		require.NoError(t, err)
		require.Equal(t, "b's", string(data))
		l, err := recipes.NewEpochElection(b, "/boss").Leader(ctx)
		require.NoError(t, err)
		require.Equal(t, recipes.Leader{Identity: []byte("b"), Token: s.Token}, l)
	})
}

// A leader whose session is well, but whose node somebody has removed, is refused by the epoch
// alone, and its resignation does not end the reign of the next one.
func TestALeaderWhoseNodeWasRemovedIsFencedByTheEpoch(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		r, err := recipes.NewEpochElection(a, "/boss").Campaign(ctx, []byte("a"))
		require.NoError(t, err)
		require.NoError(t, b.Delete(ctx, "/boss/leader", client.AnyVersion))
		edge.LoseReply()
		s, err := recipes.NewEpochElection(b, "/boss").Campaign(ctx, []byte("b"))
		require.NoError(t, err)
		_, err = r.Do(ctx, client.Create("/state", nil, client.Persistent))
		require.ErrorIs(t, err, recipes.ErrDeposed)
		require.True(t, r.Lost().Fired())
		require.NoError(t, r.Resign(ctx))
		require.NoError(t, a.Runtime().Sleep(ctx, time.Second))
		require.False(t, s.Lost().Fired())
		edge.LoseReply()
		require.NoError(t, s.Resign(ctx))
		_, err = recipes.NewEpochElection(a, "/boss").Leader(ctx)
		require.ErrorIs(t, err, recipes.ErrNoLeader)
	})
}

// Two campaigns of one session own every node that either makes; only one of them leads.
func TestTwoCampaignsOfOneSessionAreTwoCandidates(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		c, edge := w.Open(clienttest.Options{})
		rt := c.Runtime()
		e := recipes.NewEpochElection(c, "/boss")
		leading, most := 0, 0
		var tasks []client.Task
		for range 2 {
			tasks = append(tasks, rt.Spawn("campaign", func() {
				r, err := e.Campaign(ctx, nil)
				require.NoError(t, err)
				leading++
				most = max(most, leading)
				rt.Sleep(ctx, time.Second)
				leading--
				edge.LoseReply()
				require.NoError(t, r.Resign(ctx))
			}))
		}
		for _, task := range tasks {
			require.NoError(t, task.Wait(ctx))
		}
		require.Equal(t, 1, most)
	})
}

func TestAnEpochCandidateThatGivesUpLeavesNoLeader(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		r, err := recipes.NewEpochElection(a, "/boss").Campaign(ctx, []byte("a"))
		require.NoError(t, err)
		rt.Spawn("hold", func() { rt.Sleep(ctx, 500*time.Millisecond); edge.Hold(); rt.Sleep(ctx, 2*time.Second); edge.Release() })
		soon, cancel := rt.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err = recipes.NewEpochElection(b, "/boss").Campaign(soon, []byte("b"))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.NoError(t, r.Resign(ctx))
		require.NoError(t, rt.Sleep(ctx, 3*time.Second))
		_, err = recipes.NewEpochElection(a, "/boss").Leader(ctx)
		require.ErrorIs(t, err, recipes.ErrNoLeader)
	})
}

func TestALeaderShutsOutTheOneBefore(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		fence := func(by string) func(context.Context, []byte) error {
			return func(_ context.Context, who []byte) error {
				story = append(story, by+" fences "+string(who))
				return nil
			}
		}
		a, edge := w.Open(clienttest.Options{})
		b, edgeB := w.Open(clienttest.Options{})
		rt := a.Runtime()
		edge.LoseReply()
		_, err := recipes.NewBreadcrumbElection(a, "/active", fence("a")).Campaign(ctx, []byte("a"))
		require.NoError(t, err)
		story = append(story, "a acts")
		edge.Hold() // a does not come to its end: its session does
		g, err := recipes.NewBreadcrumbElection(b, "/active", fence("b")).Campaign(ctx, []byte("b"))
		require.NoError(t, err)
		story = append(story, "b acts")
		edgeB.LoseReply()
		require.NoError(t, g.Resign(ctx))
		require.NoError(t, rt.Sleep(ctx, time.Second))
		c, _ := w.Open(clienttest.Options{})
		h, err := recipes.NewBreadcrumbElection(c, "/active", fence("c")).Campaign(ctx, []byte("c"))
		require.NoError(t, err)
		story = append(story, "c acts")
		require.NoError(t, h.Release(ctx))
		require.Equal(t, []string{"a acts", "b fences a", "b acts", "c acts"}, story)

		broken := errors.New("no power switch")
		unable := func(context.Context, []byte) error { return broken }
		_, err = recipes.NewBreadcrumbElection(b, "/active", unable).Campaign(ctx, []byte("b"))
		require.ErrorIs(t, err, broken)
		_, err = recipes.NewBreadcrumbElection(c, "/active", fence("c")).Campaign(ctx, []byte("c"))
		require.NoError(t, err)
		require.Equal(t, "c fences c", story[4], "it has released, and not said that it is done")
	})
}
