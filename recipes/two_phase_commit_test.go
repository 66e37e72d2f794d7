package recipes_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/testkit/clienttest"
	"github.com/zoobreak/zoobreak/recipes"
)

const patience = 2 * time.Second

// vote is a Commit that goes on.
type vote struct {
	client.Task
	committed bool
	err       error
}

// commit has a client commit for a site.
func commit(c client.Client, sites, site int) *vote {
	v := &vote{}
	v.Task = c.Runtime().Spawn("commit", func() {
		v.committed, v.err = recipes.NewTwoPhaseCommit(c, "/tx", sites, patience).Commit(context.Background(), site)
	})
	return v
}

// told requires that a Commit is told a decision.
func told(t *testing.T, v *vote, committed bool) {
	t.Helper()
	require.NoError(t, v.Wait(context.Background()))
	require.NoError(t, v.err)
	require.Equal(t, committed, v.committed)
}

func TestSitesCommitWhenAllCan(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, edge := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		first := commit(a, 2, 0)
		require.NoError(t, a.Runtime().Sleep(ctx, time.Second))
		require.False(t, first.Done(), "it waits for the other")
		edge.LoseReply()
		second := commit(b, 2, 1)
		told(t, first, true)
		told(t, second, true)
		committed, err := recipes.NewTwoPhaseCommit(b, "/tx", 2, patience).Abort(ctx)
		require.NoError(t, err)
		require.True(t, committed, "it is too late for that")
		require.NoError(t, a.Runtime().Sleep(ctx, time.Second))
		names, _, err := a.Children(ctx, "/tx")
		require.NoError(t, err)
		require.Equal(t, []string{"decision"}, names)
	})
}

func TestSitesAbortWhenOneCannotOrDoesNotCome(t *testing.T) {
	tell(t, func(w clienttest.World) {
		a, _ := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		committed, err := recipes.NewTwoPhaseCommit(b, "/tx", 2, patience).Abort(context.Background())
		require.NoError(t, err)
		require.False(t, committed)
		begun := a.Runtime().Now()
		told(t, commit(a, 2, 0), false)
		require.Less(t, a.Runtime().Now().Sub(begun), patience, "it is told at once")
	})
	tell(t, func(w clienttest.World) {
		a, _ := w.Open(clienttest.Options{})
		told(t, commit(a, 2, 0), false)
		told(t, commit(a, 2, 1), false) // it comes too late
	})
}

// B70: whoever decides may crash, and so may who is counted.
func TestACrashedSiteDoesNotKeepTheOthers(t *testing.T) {
	for _, crashes := range []int{0, 1} {
		tell(t, func(w clienttest.World) {
			var votes []*vote
			for site := range 3 {
				c, edge := w.Open(clienttest.Options{})
				votes = append(votes, commit(c, 4, site)) // a fourth one never comes
				require.NoError(t, c.Runtime().Sleep(context.Background(), 100*time.Millisecond))
				if site == crashes {
					edge.Hold()
				}
			}
			for site, v := range votes {
				if site != crashes {
					told(t, v, false)
				}
			}
		})
	}
}

func TestASiteThatGaveUpIsNotCounted(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		a, _ := w.Open(clienttest.Options{})
		b, _ := w.Open(clienttest.Options{})
		soon, cancel := a.Runtime().WithTimeout(ctx, time.Second)
		defer cancel()
		_, err := recipes.NewTwoPhaseCommit(a, "/tx", 2, patience).Commit(soon, 0)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		told(t, commit(b, 2, 1), false)
	})
}
