package recipes_test

import (
	"context"
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/recipes"
)

func TestAGroupIsSeenToComeAndGo(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		watcher, _ := w.Open(clienttest.Options{})
		var views []string
		observing := watcher.Runtime().Spawn("observer", func() {
			var v recipes.View
			for len(views) < 5 {
				next, err := recipes.NewGroup(watcher, "/group").Next(ctx, v)
				require.NoError(t, err)
				require.Greater(t, next.At, v.At)
				v = next
				views = append(views, fmt.Sprint(v.Members))
			}
		})
		each(t, w, 2, func(i int, c client.Client, e clienttest.Edge) {
			rt := c.Runtime()
			rt.Sleep(ctx, time.Duration(1+i)*time.Second)
			e.LoseReply()
			g, err := recipes.NewGroup(c, "/group").Join(ctx, fmt.Sprint("host ", i))
			require.NoError(t, err)
			rt.Sleep(ctx, 5*time.Second)
			if i == 1 {
				e.Hold() // it crashes
				return
			}
			e.LoseReply()
			require.NoError(t, g.Release(ctx))
		})
		require.NoError(t, observing.Wait(ctx))
		require.Equal(t, []string{"[]", "[host 0]", "[host 0 host 1]", "[host 1]", "[]"}, views)
	})
}

// A member is back before the session of its former life has ended; when that ends, it stays.
func TestAMemberThatComesBackStays(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		before, edge := w.Open(clienttest.Options{})
		_, err := recipes.NewGroup(before, "/group").Join(ctx, "host")
		require.NoError(t, err)
		edge.Hold()
		c, _ := w.Open(clienttest.Options{})
		g, err := recipes.NewGroup(c, "/group").Join(ctx, "host")
		require.NoError(t, err)
		for range 10 {
			v, err := recipes.NewGroup(c, "/group").Members(ctx)
			require.NoError(t, err)
			require.Equal(t, []string{"host"}, v.Members)
			require.NoError(t, c.Runtime().Sleep(ctx, time.Second))
		}
		names, _, err := c.Children(ctx, "/group")
		require.NoError(t, err)
		require.Len(t, names, 1, "the former life is over")
		require.False(t, g.Lost().Fired())
	})
}

func TestAValueChangesOnceWhateverIsLost(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			v, err := recipes.OpenValue(ctx, c, "/value", []byte(">"))
			require.NoError(t, err)
			for range 5 {
				e.LoseReply()
				_, err := v.Update(ctx, func(old []byte) []byte { return fmt.Append(old[:len(old):len(old)], i) })
				require.NoError(t, err)
			}
			v.Close()
		})
		c, e := w.Open(clienttest.Options{})
		v, err := recipes.OpenValue(ctx, c, "/value", nil)
		require.NoError(t, err)
		old, err := v.Get(ctx)
		require.NoError(t, err)
		require.Len(t, old.Data, 16, "%s", old.Data)
		e.LoseReply()
		require.NoError(t, v.TrySet(ctx, []byte("new"), old), "it was done once, and nobody was faster")
		require.ErrorIs(t, v.TrySet(ctx, []byte("newer"), old), client.ErrBadVersion)
		later, err := v.Next(ctx, old)
		require.NoError(t, err)
		require.Equal(t, "new", string(later.Data))
		require.Greater(t, later.At, old.At)
	})
}

func TestNoNumberIsGivenTwice(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		given := map[int64]bool{}
		var last int64
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			s := recipes.NewSequencer(c, "/ids/orders")
			for k := range 10 {
				if k%3 == i {
					e.LoseReply()
				}
				before := last
				n, err := s.Next(ctx)
				require.NoError(t, err)
				require.False(t, given[n], n)
				require.Greater(t, n, before, "greater than what was given before it was asked for")
				given[n] = true
				last = max(last, n)
			}
		})
		require.Len(t, given, 30)
		c, _ := w.Open(clienttest.Options{})
		_, err := c.Set(ctx, "/ids/orders", fmt.Append(nil, int64(math.MaxInt64-1)), client.AnyVersion)
		require.NoError(t, err)
		n, err := recipes.NewSequencer(c, "/ids/orders").Next(ctx)
		require.NoError(t, err)
		require.EqualValues(t, math.MaxInt64, n)
		_, err = recipes.NewSequencer(c, "/ids/orders").Next(ctx)
		require.ErrorIs(t, err, recipes.ErrExhausted)
		_, err = c.Set(ctx, "/ids/orders", []byte("many"), client.AnyVersion)
		require.NoError(t, err)
		_, err = recipes.NewSequencer(c, "/ids/orders").Next(ctx)
		require.ErrorContains(t, err, "/ids/orders is no sequencer")
	})
}

// Every entry says which publication it is of: a snapshot of two would tell.
func TestASnapshotIsOfOnePublication(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		const last = 20
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			f := recipes.NewConfig(c, "/conf/db")
			if i == 0 {
				for k := 1; k <= last; k++ {
					if k%4 == 0 {
						e.LoseReply()
					}
					entries := map[string][]byte{}
					for n := range 1 + k%5 {
						entries[fmt.Sprint("entry", n)] = fmt.Append(nil, k)
					}
					require.NoError(t, f.Publish(ctx, entries))
				}
				return
			}
			var s recipes.Snapshot
			for newest := 0; newest < last; {
				next, err := f.Next(ctx, s)
				require.NoError(t, err)
				require.Greater(t, next.At, s.At)
				s = next
				if len(s.Entries) == 0 {
					continue // before the first
				}
				var k int
				fmt.Sscan(string(s.Entries["entry0"]), &k)
				require.Len(t, s.Entries, 1+k%5)
				for _, data := range s.Entries {
					require.Equal(t, fmt.Sprint(k), string(data))
				}
				require.Greater(t, k, newest)
				newest = k
				if k%3 == i {
					e.Break()
				}
			}
		})
	})
}

// The reader reads while the writer writes; a writer that crashes leaves no half.
func TestASnapshotWithAFlagIsWhole(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		const last = 12
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			f, rt := recipes.NewReadyConfig(c, "/conf/big"), c.Runtime()
			if i == 0 {
				for k := 1; k <= last; k++ {
					g, err := recipes.NewLock(c, "/conf/lock").Acquire(ctx)
					require.NoError(t, err)
					entries := map[string][]byte{}
					for n := range 10 + k%5 {
						entries[fmt.Sprint("entry", n)] = fmt.Append(nil, k)
					}
					e.LoseReply()
					if k%4 == 0 { // give up in the middle: the next one puts it right
						soon, cancel := rt.WithTimeout(ctx, 40*time.Millisecond)
						require.Error(t, f.Publish(soon, g, entries))
						cancel()
						rt.Sleep(ctx, time.Second)
					}
					require.NoError(t, f.Publish(ctx, g, entries))
					require.NoError(t, g.Release(ctx))
				}
				return
			}
			var s recipes.Snapshot
			for k := 0; k < last; {
				rt.Sleep(ctx, time.Duration(i*(k%7))*time.Millisecond)
				next, err := f.Next(ctx, s)
				require.NoError(t, err)
				require.Greater(t, next.At, s.At)
				s = next
				if k%3 == i {
					e.Break()
				}
				fmt.Sscan(string(s.Entries["entry0"]), &k)
				require.Len(t, s.Entries, 10+k%5)
				for _, data := range s.Entries {
					require.Equal(t, fmt.Sprint(k), string(data))
				}
			}
		})
	})
}

func TestWhoHoldsTheGrantNoMorePublishesNothing(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		old, err := recipes.NewLock(a, "/conf/lock").Acquire(ctx)
		require.NoError(t, err)
		require.NoError(t, b.Delete(ctx, "/conf/lock/"+mustOnly(t, b, "/conf/lock"), -1))
		now, err := recipes.NewLock(b, "/conf/lock").Acquire(ctx)
		require.NoError(t, err)
		f := recipes.NewReadyConfig(b, "/conf/big")
		require.NoError(t, f.Publish(ctx, now, map[string][]byte{"x": []byte("b's")}))
		err = recipes.NewReadyConfig(a, "/conf/big").Publish(ctx, old, map[string][]byte{"x": []byte("a's")})
		require.ErrorIs(t, err, recipes.ErrPlaceLost)
		s, err := f.Next(ctx, recipes.Snapshot{})
		require.NoError(t, err)
		require.Equal(t, "b's", string(s.Entries["x"]))
	})
}

// Members are read by name after the names: one that goes in between is not half there.
func TestAViewIsOneMoment(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		over, seen := false, map[string]int{}
		each(t, w, 2, func(i int, c client.Client, e clienttest.Edge) {
			g := recipes.NewGroup(c, "/group")
			if i == 1 {
				for !over {
					v, err := g.Members(ctx)
					require.NoError(t, err)
					seen[fmt.Sprintf("%q", v.Members)]++
				}
				return
			}
			for range 100 {
				m, err := g.Join(ctx, "host")
				require.NoError(t, err)
				require.NoError(t, m.Release(ctx))
			}
			over = true
		})
		require.Len(t, seen, 2)
		require.Positive(t, seen["[]"])
		require.Positive(t, seen[`["host"]`])
	})
}

// A reader is cut off while it reads, and goes on in the middle of the next Publish.
func TestAReaderThatIsCutOffStillReadsOnePublication(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		require.NoError(t, b.Sync(ctx, "/"))
		publish := func(what string) {
			g, err := recipes.NewLock(a, "/lock").Acquire(ctx)
			require.NoError(t, err)
			entries := map[string][]byte{}
			for n := range 300 {
				entries[fmt.Sprint("entry", n)] = []byte(what)
			}
			require.NoError(t, recipes.NewReadyConfig(a, "/conf").Publish(ctx, g, entries))
			require.NoError(t, g.Release(ctx))
		}
		publish("old")
		reading := rt.Spawn("read", func() {
			s, err := recipes.NewReadyConfig(b, "/conf").Next(ctx, recipes.Snapshot{})
			require.NoError(t, err)
			for _, data := range s.Entries {
				require.Equal(t, "new", string(data))
			}
		})
		rt.Sleep(ctx, 10*time.Millisecond)
		edge.Hold()
		writing := rt.Spawn("write", func() { publish("new") })
		rt.Sleep(ctx, 300*time.Millisecond)
		edge.Release()
		rt.Sleep(ctx, 2*time.Second)
		require.False(t, writing.Done(), "it reads in the middle")
		require.NoError(t, writing.Wait(ctx))
		require.NoError(t, reading.Wait(ctx))
	})
}
