package recipes_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/recipes"
)

func TestAPriorityQueueGivesTheMostUrgentFirst(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		q, err := recipes.OpenPriorityQueue(ctx, a, "/queue")
		require.NoError(t, err)
		b, edgeB := w.Open(clienttest.Options{})
		p, err := recipes.OpenPriorityQueue(ctx, b, "/queue")
		require.NoError(t, err)
		for i, priority := range []uint8{9, 100, 9, 255, 0} {
			edge.LoseReply()
			require.NoError(t, q.Put(ctx, fmt.Append(nil, priority, " ", i), priority))
		}
		var got []string
		for range 3 {
			edgeB.LoseReply()
			data, err := p.Take(ctx)
			require.NoError(t, err)
			got = append(got, string(data))
		}
		require.NoError(t, q.Put(ctx, []byte("5 late"), 5))
		for range 3 {
			data, err := p.Take(ctx)
			require.NoError(t, err)
			got = append(got, string(data))
		}
		require.Equal(t, []string{"0 4", "9 0", "9 2", "5 late", "100 1", "255 3"}, got)
	})
}

func TestATakeThatGivesUpTakesNothing(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		q, err := recipes.OpenQueue(ctx, a, "/queue")
		require.NoError(t, err)
		rt.Spawn("hold", func() { rt.Sleep(ctx, 500*time.Millisecond); edge.Hold(); rt.Sleep(ctx, 2*time.Second); edge.Release() })
		soon, cancel := rt.WithTimeout(ctx, time.Second)
		defer cancel()
		_, err = q.Take(soon)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		b, _ := w.Open(clienttest.Options{})
		p, err := recipes.OpenQueue(ctx, b, "/queue")
		require.NoError(t, err)
		require.NoError(t, p.Put(ctx, []byte("one")))
		rt.Sleep(ctx, 5*time.Second)
		data, err := p.Take(ctx)
		require.NoError(t, err)
		require.Equal(t, "one", string(data))
	})
}

func TestALockingQueueLosesNothingAndGivesNothingToTwo(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		at, done := map[string]int{}, map[string]int{}
		each(t, w, 4, func(i int, c client.Client, e clienttest.Edge) {
			q, err := recipes.OpenLockingQueue(ctx, c, "/queue")
			require.NoError(t, err)
			for k := range 6 {
				if i%2 == 0 {
					if k%2 == 0 {
						e.LoseReply()
					}
					require.NoError(t, q.Put(ctx, fmt.Append(nil, i, " ", k)))
					continue
				}
				if k%3 == 0 {
					e.LoseReply()
				}
				d, err := q.Take(ctx)
				require.NoError(t, err)
				at[string(d.Data)]++
				require.Equal(t, 1, at[string(d.Data)], "one at a time")
				c.Runtime().Sleep(ctx, 300*time.Millisecond)
				at[string(d.Data)]--
				if k%2 == 0 {
					e.LoseReply()
				}
				require.NoError(t, d.Done(ctx))
				done[string(d.Data)]++
			}
			q.Close()
		})
		require.Len(t, done, 12)
		c, _ := w.Open(clienttest.Options{})
		for _, dir := range []client.Path{"/queue/items", "/queue/taken"} {
			names, _, err := c.Children(ctx, dir)
			require.NoError(t, err)
			require.Empty(t, names)
		}
	})
}

func TestWhoCrashesGivesItsElementToTheNext(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		rt := a.Runtime()
		q, err := recipes.OpenLockingQueue(ctx, a, "/queue")
		require.NoError(t, err)
		p, err := recipes.OpenLockingQueue(ctx, b, "/queue")
		require.NoError(t, err)
		require.NoError(t, q.Put(ctx, []byte("one")))
		d, err := q.Take(ctx)
		require.NoError(t, err)
		edge.Hold()
		again, err := p.Take(ctx)
		require.NoError(t, err)
		require.True(t, d.Lost().Fired(), "before the next one has it")
		require.Equal(t, "one", string(again.Data))
		require.Greater(t, again.Token, d.Token)
		edge.Release()
		require.NoError(t, rt.Sleep(ctx, time.Second))
		require.Error(t, d.Done(ctx), "it has been given to another")
		require.NoError(t, again.Release(ctx))
		third, err := p.Take(ctx)
		require.NoError(t, err)
		require.Equal(t, "one", string(third.Data), "what was given back comes again")
		require.NoError(t, third.Done(ctx))
	})
}

func TestATakeOfALockingQueueThatGivesUpHoldsNothing(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		q, err := recipes.OpenLockingQueue(ctx, a, "/queue")
		require.NoError(t, err)
		b, _ := w.Open(clienttest.Options{})
		p, err := recipes.OpenLockingQueue(ctx, b, "/queue")
		require.NoError(t, err)
		for i := range 30 { // give up at many moments of a take
			require.NoError(t, p.Put(ctx, []byte("one")))
			if i%3 == 0 {
				edge.LoseReply()
			}
			soon, cancel := rt.WithTimeout(ctx, time.Duration(i)*3*time.Millisecond)
			d, err := q.Take(soon)
			cancel()
			if err == nil {
				require.NoError(t, d.Release(ctx))
			}
			late, cancel := rt.WithTimeout(ctx, 5*time.Second)
			d, err = p.Take(late)
			cancel()
			require.NoError(t, err)
			require.NoError(t, d.Done(ctx))
		}
	})
}

// A client that goes on in another session gives back what is no longer its own.
func TestWhatAnotherHasByNowIsNotGivenBack(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{Policy: client.GoZK})
		b, _ := w.Open(clienttest.Options{})
		q, err := recipes.OpenLockingQueue(ctx, a, "/queue")
		require.NoError(t, err)
		p, err := recipes.OpenLockingQueue(ctx, b, "/queue")
		require.NoError(t, err)
		require.NoError(t, q.Put(ctx, []byte("one")))
		d, err := q.Take(ctx)
		require.NoError(t, err)
		edge.Hold()
		next, err := p.Take(ctx)
		require.NoError(t, err)
		edge.Release()
		require.NoError(t, a.Runtime().Sleep(ctx, 2*time.Second))
		require.NoError(t, d.Release(ctx))
		require.NoError(t, a.Runtime().Sleep(ctx, time.Second))
		require.False(t, next.Lost().Fired())
		require.NoError(t, next.Done(ctx))
	})
}

// A library that makes writes again by itself makes a Put twice, when it is the answer that was
// lost, unless the second one is refused (B09).
func TestAnElementIsPutOnceWhateverTheLibraryRepeats(t *testing.T) {
	for _, policy := range client.Policies() {
		t.Run(policy.Name, func(t *testing.T) {
			tell(t, func(w clienttest.World) {
				ctx := context.Background()
				a, edge := w.Open(clienttest.Options{Policy: policy})
				q, err := recipes.OpenQueue(ctx, a, "/queue")
				require.NoError(t, err)
				for i := range 4 {
					edge.LoseReply()
					require.NoError(t, q.Put(ctx, fmt.Append(nil, i)))
				}
				names, _, err := a.Children(ctx, "/queue/items")
				require.NoError(t, err)
				require.Len(t, names, 4)
				for i := range 4 {
					edge.LoseReply()
					data, err := q.Take(ctx)
					require.NoError(t, err)
					require.Equal(t, fmt.Sprint(i), string(data))
				}
			})
		})
	}
}

func TestADelayedElementComesWhenItIsDue(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		now := func() time.Time { return time.Unix(1767225600, int64(rt.Now())) }
		q, err := recipes.OpenDelayQueue(ctx, a, "/later", now)
		require.NoError(t, err)
		begun := now()
		due := []time.Duration{time.Second, 2*time.Second + time.Nanosecond, 2500 * time.Millisecond, 3 * time.Second}
		for _, i := range []int{3, 0, 1} {
			require.NoError(t, q.Put(ctx, fmt.Append(nil, i), begun.Add(due[i])))
		}
		rt.Spawn("put one more", func() {
			rt.Sleep(ctx, due[2])
			q.Put(ctx, []byte("2"), begun) // it is due at once
		})
		for i, in := range due {
			edge.LoseReply()
			data, err := q.Take(ctx)
			require.NoError(t, err)
			require.Equal(t, fmt.Sprint(i), string(data))
			require.GreaterOrEqual(t, now().Sub(begun), in)
			require.Less(t, now().Sub(begun), in+400*time.Millisecond)
		}
	})
}
