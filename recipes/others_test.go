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

// each runs a program for each of n clients, and waits for all.
func each(t *testing.T, w clienttest.World, n int, program func(i int, c client.Client, e clienttest.Edge)) {
	var tasks []client.Task
	for i := range n {
		c, e := w.Open(clienttest.Options{})
		tasks = append(tasks, c.Runtime().Spawn(fmt.Sprint("client ", i), func() { program(i, c, e) }))
	}
	for _, task := range tasks {
		require.NoError(t, task.Wait(context.Background()))
	}
}

func TestADowngradeLetsNoWriterIn(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			l, rt := recipes.NewRWLock(c, "/rw"), c.Runtime()
			require.NoError(t, rt.Sleep(ctx, time.Duration(i)*time.Second))
			switch i {
			case 0:
				g, err := l.AcquireWrite(ctx)
				require.NoError(t, err)
				rt.Sleep(ctx, 5*time.Second)
				e.LoseReply()
				r, err := l.Downgrade(ctx, g)
				require.NoError(t, err)
				require.Equal(t, g.Token, r.Token)
				rt.Sleep(ctx, 5*time.Second)
				require.False(t, r.Lost().Fired())
				story = append(story, "read")
				require.NoError(t, r.Release(ctx))
			case 1:
				g, err := l.AcquireWrite(ctx)
				require.NoError(t, err)
				story = append(story, "write")
				require.NoError(t, g.Release(ctx))
			case 2:
				g, err := l.AcquireRead(ctx)
				require.NoError(t, err)
				story = append(story, "read behind")
				require.NoError(t, g.Release(ctx))
			}
		})
		require.Equal(t, []string{"read", "write", "read behind"}, story)
	})
}

func TestASemaphoreLetsInAsManyAsItSays(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		in, most, total := 0, 0, 0
		each(t, w, 6, func(i int, c client.Client, e clienttest.Edge) {
			for range 3 {
				g, err := recipes.NewSemaphore(c, "/sem", 2).Acquire(ctx)
				require.NoError(t, err)
				in++
				total++
				most = max(most, in)
				c.Runtime().Sleep(ctx, 300*time.Millisecond)
				in--
				if i == 2 {
					e.LoseReply()
				}
				require.NoError(t, g.Release(ctx))
			}
		})
		require.Equal(t, 2, most)
		require.Equal(t, 18, total)
	})
}

func TestACounterCountsOnceWhateverIsLost(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		each(t, w, 4, func(i int, c client.Client, e clienttest.Edge) {
			n, err := recipes.OpenCounter(ctx, c, "/count")
			require.NoError(t, err)
			for k := range 10 {
				if k%3 == i%3 {
					e.LoseReply()
				}
				_, err := n.Add(ctx, 1)
				require.NoError(t, err)
			}
			n.Close()
		})
		c, _ := w.Open(clienttest.Options{})
		n, err := recipes.OpenCounter(ctx, c, "/count")
		require.NoError(t, err)
		sum, err := n.Value(ctx)
		require.NoError(t, err)
		require.EqualValues(t, 40, sum)
	})
}

func TestAQueueLosesAndDoublesNothing(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var got []string
		each(t, w, 4, func(i int, c client.Client, e clienttest.Edge) {
			q, err := recipes.OpenQueue(ctx, c, "/queue")
			require.NoError(t, err)
			for k := range 10 {
				if k%3 == i%3 {
					e.LoseReply()
				}
				if i%2 == 0 {
					require.NoError(t, q.Put(ctx, []byte(fmt.Sprint(i, " ", k))))
				} else {
					data, err := q.Take(ctx)
					require.NoError(t, err)
					got = append(got, string(data))
				}
			}
			q.Close()
		})
		var want []string
		for _, i := range []int{0, 2} {
			for k := range 10 {
				want = append(want, fmt.Sprint(i, " ", k))
			}
		}
		require.ElementsMatch(t, want, got)
	})
}

func TestADoubleBarrierBeginsAndEndsTogether(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		arrived, inside, left := [3]int{}, [3]int{}, [3]int{}
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			b, rt := recipes.NewDoubleBarrier(c, "/phase", 3), c.Runtime()
			for round := range 3 {
				rt.Sleep(ctx, time.Duration(i*round)*time.Second)
				if round == i {
					e.LoseReply()
				}
				arrived[round]++
				m, err := b.Enter(ctx, round)
				require.NoError(t, err)
				require.Equal(t, 3, arrived[round])
				inside[round]++
				rt.Sleep(ctx, time.Duration(i)*time.Second)
				left[round]++
				require.NoError(t, m.Leave(ctx))
				require.Equal(t, 3, left[round])
			}
		})
	})
}

func TestABarrierKeepsWhoWaits(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		open := false
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			b := recipes.NewBarrier(c, "/gates/one")
			if i == 0 {
				require.NoError(t, b.Shut(ctx))
				c.Runtime().Sleep(ctx, 5*time.Second)
				open = true
				require.NoError(t, b.Open(ctx))
				return
			}
			c.Runtime().Sleep(ctx, time.Second)
			require.NoError(t, b.Wait(ctx))
			require.True(t, open)
		})
	})
}

func TestRoundsThatAreOverAreForgotten(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		each(t, w, 3, func(i int, c client.Client, e clienttest.Edge) {
			b := recipes.NewDoubleBarrier(c, "/phase", 3)
			for round := range 4 {
				m, err := b.Enter(ctx, round)
				require.NoError(t, err)
				require.NoError(t, m.Leave(ctx))
			}
		})
		c, _ := w.Open(clienttest.Options{})
		names, _, err := c.Children(ctx, "/phase")
		require.NoError(t, err)
		require.Equal(t, []string{"round-0000000003"}, names)
		b := recipes.NewDoubleBarrier(c, "/phase", 3)
		_, err = b.Enter(ctx, 1)
		require.ErrorIs(t, err, recipes.ErrRoundOver)
		round, err := b.Round(ctx)
		require.NoError(t, err)
		require.Equal(t, 3, round)
		m, err := b.Enter(ctx, round)
		require.NoError(t, err, "it has begun, so who comes back goes in")
		require.NoError(t, m.Leave(ctx))
	})
}

// A late member creates the node of a forgotten round again, and dies before it finds the later round.
func TestAMemberOfARecreatedRoundLearnsThatItIsOver(t *testing.T) {
	tell(t, func(w clienttest.World) {
		c, _ := w.Open(clienttest.Options{})
		ctx, cancel := c.Runtime().WithTimeout(context.Background(), time.Minute)
		defer cancel()
		for _, node := range []client.Path{"/phase", "/phase/round-0000000002", "/phase/round-0000000001"} {
			_, _, err := c.Create(ctx, node, []byte("open"), client.Persistent)
			require.NoError(t, err)
		}
		_, err := recipes.NewDoubleBarrier(c, "/phase", 2).Enter(ctx, 1)
		require.ErrorIs(t, err, recipes.ErrRoundOver)
		members, _, err := c.Children(ctx, "/phase/round-0000000001")
		require.NoError(t, err)
		require.Empty(t, members)
	})
}

func TestWhoCrashesInARoundIsNotWaitedForAndComesBack(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		each(t, w, 2, func(i int, c client.Client, e clienttest.Edge) {
			b, rt := recipes.NewDoubleBarrier(c, "/phase", 2), c.Runtime()
			m, err := b.Enter(ctx, 0)
			require.NoError(t, err)
			if i == 0 {
				require.NoError(t, m.Leave(ctx))
				story = append(story, "left")
				return
			}
			e.Hold()
			rt.Sleep(ctx, 3*w.Timeout)
			again, _ := w.Open(clienttest.Options{})
			b = recipes.NewDoubleBarrier(again, "/phase", 2)
			round, err := b.Round(ctx)
			require.NoError(t, err)
			m, err = b.Enter(ctx, round)
			require.NoError(t, err)
			story = append(story, "back")
			require.NoError(t, m.Leave(ctx))
		})
		require.Equal(t, []string{"left", "back"}, story)
	})
}

func TestWhoGivesUpIsNotCounted(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		for _, disconnected := range []bool{false, true} {
			dir := client.Path(fmt.Sprint("/phase-", disconnected))
			a, edge := w.Open(clienttest.Options{})
			rt := a.Runtime()
			soon, cancel := rt.WithTimeout(ctx, time.Second)
			if disconnected {
				rt.Spawn("hold", func() { rt.Sleep(ctx, 500*time.Millisecond); edge.Hold(); rt.Sleep(ctx, 2*time.Second); edge.Release() })
			}
			begun := rt.Now()
			_, err := recipes.NewDoubleBarrier(a, dir, 2).Enter(soon, 0)
			cancel()
			require.ErrorIs(t, err, context.DeadlineExceeded)
			require.Less(t, rt.Now().Sub(begun), 2*time.Second, "it is not kept until there is a connection")
			rt.Sleep(ctx, 3*time.Second)

			b, _ := w.Open(clienttest.Options{})
			late, cancel := rt.WithTimeout(ctx, time.Second)
			_, err = recipes.NewDoubleBarrier(b, dir, 2).Enter(late, 0)
			cancel()
			require.ErrorIs(t, err, context.DeadlineExceeded, "one alone does not begin a round for two")
		}
	})
}

// Two tasks share one ledger: what it says of one must not be wiped out by the other.
func TestACounterOfTwoTasksCountsOnce(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		c, e := w.Open(clienttest.Options{})
		n, err := recipes.OpenCounter(ctx, c, "/count")
		require.NoError(t, err)
		var tasks []client.Task
		for range 3 {
			tasks = append(tasks, c.Runtime().Spawn("add", func() {
				for range 10 {
					e.LoseReply()
					_, err := n.Add(ctx, 1)
					require.NoError(t, err)
				}
			}))
		}
		for _, task := range tasks {
			require.NoError(t, task.Wait(ctx))
		}
		sum, err := n.Value(ctx)
		require.NoError(t, err)
		require.EqualValues(t, 30, sum)
	})
}

// B59: one gives up at the moment at which another counts it.
func TestWhoGivesUpAtTheLastMomentIsNotCountedEither(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		rt := a.Runtime()
		var both, neither int
		for i := range 100 {
			dir := client.Path(fmt.Sprint("/phase-", i))
			var errs [2]error
			early, cancel := rt.WithTimeout(ctx, time.Second+time.Duration(i)*200*time.Microsecond)
			first := rt.Spawn("early", func() { _, errs[0] = recipes.NewDoubleBarrier(a, dir, 2).Enter(early, 0) })
			rt.Sleep(ctx, time.Second)
			late, cancelLate := rt.WithTimeout(ctx, time.Second)
			_, errs[1] = recipes.NewDoubleBarrier(b, dir, 2).Enter(late, 0)
			require.NoError(t, first.Wait(ctx))
			cancel()
			cancelLate()
			require.Equal(t, errs[0] == nil, errs[1] == nil, "%d: %v", i, errs)
			if errs[0] == nil {
				both++
			} else {
				neither++
			}
		}
		require.Positive(t, both)
		require.Positive(t, neither)
	})
}
