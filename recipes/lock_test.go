package recipes_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/internal/testkit/simstage"
	"github.com/zoobreak/zoobreak/recipes"
)

// tell runs a program in a world of its own.
func tell(t *testing.T, story func(w clienttest.World)) {
	t.Helper()
	w := simstage.Start(t, 3)
	require.True(t, w.Do(func() { story(w) }), "the story comes to its end")
}

func TestLockIsFairAndItsTokensGrow(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var order []int
		var last client.Zxid
		var tasks []client.Task
		for i := range 5 {
			c, _ := w.Open(clienttest.Options{})
			rt := c.Runtime()
			tasks = append(tasks, rt.Spawn(fmt.Sprint("client ", i), func() {
				require.NoError(t, rt.Sleep(ctx, time.Duration(i)*time.Second))
				g, err := recipes.NewLock(c, "/a/lock").Acquire(ctx)
				require.NoError(t, err)
				require.Greater(t, g.Token, last)
				last = g.Token
				order = append(order, i)
				require.NoError(t, rt.Sleep(ctx, 3*time.Second))
				require.False(t, g.Lost().Fired())
				require.NoError(t, g.Release(ctx))
			}))
		}
		for _, task := range tasks {
			require.NoError(t, task.Wait(ctx))
		}
		require.Equal(t, []int{0, 1, 2, 3, 4}, order)
		c, _ := w.Open(clienttest.Options{})
		names, _, err := c.Children(ctx, "/a/lock")
		require.NoError(t, err)
		require.Empty(t, names)
	})
}

func TestALostReplyLeavesNoSecondPlace(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		c, edge := w.Open(clienttest.Options{})
		l := recipes.NewLock(c, "/lock")
		g, err := l.Acquire(ctx)
		require.NoError(t, err)
		require.NoError(t, g.Release(ctx))
		edge.LoseReply()
		g, err = l.Acquire(ctx)
		require.NoError(t, err)
		names, _, err := c.Children(ctx, "/lock")
		require.NoError(t, err)
		require.Len(t, names, 1)
		edge.LoseReply()
		require.NoError(t, g.Release(ctx))
		names, _, err = c.Children(ctx, "/lock")
		require.NoError(t, err)
		require.Empty(t, names)
	})
}

func TestAWaiterWhoGivesUpLeavesNoPlace(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		g, err := recipes.NewLock(a, "/lock").Acquire(ctx)
		require.NoError(t, err)
		soon, cancel := rt.WithTimeout(ctx, time.Second)
		defer cancel()
		rt.Spawn("hold", func() { rt.Sleep(ctx, 500*time.Millisecond); edge.Hold(); rt.Sleep(ctx, 2*time.Second); edge.Release() })
		_, err = recipes.NewLock(b, "/lock").Acquire(soon)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.NoError(t, rt.Sleep(ctx, 3*time.Second))
		names, _, err := a.Children(ctx, "/lock")
		require.NoError(t, err)
		require.Len(t, names, 1)
		_, err = recipes.NewLock(b, "/lock").TryAcquire(ctx)
		require.ErrorIs(t, err, recipes.ErrHeld)
		require.NoError(t, g.Release(ctx))
	})
}

func TestWhoLosesItsSessionIsTold(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		rt := a.Runtime()
		g, err := recipes.NewLock(a, "/lock").Acquire(ctx)
		require.NoError(t, err)
		edge.Hold()
		h, err := recipes.NewLock(b, "/lock").Acquire(ctx)
		require.NoError(t, err)
		require.True(t, g.Lost().Fired(), "before the next one has it")
		require.Greater(t, h.Token, g.Token)
		edge.Release()
		require.NoError(t, rt.Sleep(ctx, 2*time.Second))
		require.NoError(t, g.Release(ctx))
		_, err = recipes.NewLock(a, "/lock").TryAcquire(ctx)
		require.ErrorIs(t, err, client.ErrSessionExpired)
		require.False(t, h.Lost().Fired())
		require.NoError(t, b.Delete(ctx, "/lock/"+mustOnly(t, b, "/lock"), -1))
		require.NoError(t, rt.Sleep(ctx, time.Second))
		require.True(t, h.Lost().Fired(), "an operator has removed its node")
	})
}

func mustOnly(t *testing.T, c client.Client, dir client.Path) client.Path {
	names, _, err := c.Children(context.Background(), dir)
	require.NoError(t, err)
	require.Len(t, names, 1)
	return client.Path(names[0])
}
