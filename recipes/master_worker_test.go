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

// works is a worker that says what it does, and takes a second for it.
func works(ctx context.Context, c client.Client, name string, story *[]string) client.Task {
	return c.Runtime().Spawn(name, func() {
		recipes.NewMasterWorker(c, "/jobs").Work(ctx, func(ctx context.Context, job recipes.Job) []byte {
			*story = append(*story, fmt.Sprintf("%s does %s", name, job.Task))
			c.Runtime().Sleep(ctx, time.Second)
			return append(job.Task, " by "+name...)
		})
	})
}

func TestWhatAWorkerLeavesAnotherOneDoes(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		a, _ := w.Open(clienttest.Options{})
		b, cut := w.Open(clienttest.Options{})
		rt := a.Runtime()
		jobs := recipes.NewMasterWorker(a, "/jobs")
		rt.Spawn("master", func() { jobs.Lead(ctx) })
		works(ctx, b, "b", &story)
		require.NoError(t, rt.Sleep(ctx, time.Second))
		task, err := jobs.Submit(ctx, []byte("x"))
		require.NoError(t, err)
		require.NoError(t, rt.Sleep(ctx, 500*time.Millisecond))
		cut.Hold() // b is at it, and is not heard of again
		c, edge := w.Open(clienttest.Options{})
		edge.LoseReply()
		works(ctx, c, "c", &story)
		result, err := task.Result(ctx)
		require.NoError(t, err)
		require.Equal(t, "x by c", string(result))
		require.Equal(t, []string{"b does x", "c does x"}, story)
	})
}

func TestTheNextMasterGivesOutWhatIsLeft(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		a, _ := w.Open(clienttest.Options{})
		b, edge := w.Open(clienttest.Options{})
		rt := a.Runtime()
		leads, stop := context.WithCancel(ctx)
		master := rt.Spawn("master", func() {
			require.ErrorIs(t, recipes.NewMasterWorker(a, "/jobs").Lead(leads), context.Canceled)
		})
		require.NoError(t, rt.Sleep(ctx, time.Second))
		stop()
		require.NoError(t, master.Wait(ctx))
		edge.LoseReply()
		task, err := recipes.NewMasterWorker(b, "/jobs").Submit(ctx, []byte("x"))
		require.NoError(t, err)
		works(ctx, a, "a", &story)
		require.NoError(t, rt.Sleep(ctx, time.Second))
		require.Empty(t, story, "nobody gives it out")
		rt.Spawn("next master", func() { recipes.NewMasterWorker(b, "/jobs").Lead(ctx) })
		result, err := task.Result(ctx)
		require.NoError(t, err)
		require.Equal(t, "x by a", string(result))
	})
}

// A library may repeat what a master asks for, when the worker has done the task already.
func TestATaskThatIsGivenOutOnceMoreKeepsItsResultAndHindersNobody(t *testing.T) {
	tell(t, func(w clienttest.World) {
		ctx := context.Background()
		var story []string
		a, _ := w.Open(clienttest.Options{})
		b, cut := w.Open(clienttest.Options{})
		rt := a.Runtime()
		jobs := recipes.NewMasterWorker(a, "/jobs")
		rt.Spawn("master", func() { jobs.Lead(ctx) })
		works(ctx, b, "b", &story)
		require.NoError(t, rt.Sleep(ctx, time.Second))
		do := func(name string) string {
			task, err := jobs.Submit(ctx, []byte(name))
			require.NoError(t, err)
			result, err := task.Result(ctx)
			require.NoError(t, err)
			return string(result)
		}
		again := func(task string) { // the worker whose name comes first has it again
			workers, _, err := a.Children(ctx, "/jobs/workers")
			require.NoError(t, err)
			dir := client.Path("/jobs/assigned/" + workers[0])
			a.Create(ctx, dir, nil, client.Container)
			_, _, err = a.Create(ctx, dir+client.Path("/"+task), nil, client.Persistent)
			require.NoError(t, err)
		}
		require.Equal(t, "x by b", do("x"))
		again("read") // its result was, and nothing else is left of it

		_, _, err := a.Create(ctx, "/jobs/tasks/done", []byte("done"), client.Persistent)
		require.NoError(t, err)
		require.NoError(t, rt.Sleep(ctx, 1500*time.Millisecond))
		again("done") // its result has not been read yet
		require.NoError(t, rt.Sleep(ctx, 1500*time.Millisecond))
		result, _, err := a.Get(ctx, "/jobs/done/done")
		require.NoError(t, err)
		require.Equal(t, "done by b", string(result))
		require.Equal(t, "y by b", do("y"))

		cut.Hold() // b is not heard of again, and leaves both behind
		again("read")
		again("done")
		c, _ := w.Open(clienttest.Options{})
		works(ctx, c, "c", &story)
		require.NoError(t, rt.Sleep(ctx, 10*time.Second))
		require.Equal(t, "z by c", do("z"))
		require.Equal(t, []string{"b does x", "b does done", "b does done", "b does y", "c does z"}, story)
	})
}
