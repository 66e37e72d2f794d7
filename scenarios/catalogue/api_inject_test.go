package catalogue

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// acquires is a way to acquire a lock.
type acquires func(ctx context.Context, c client.Client, l *recipes.Lock) (*drill.Held, error)

func correctly(ctx context.Context, _ client.Client, l *recipes.Lock) (*drill.Held, error) {
	return drill.Granted(l.Acquire(ctx))
}

// twoTurns runs two turns of one client without faults. The second has Again and an injection.
func twoTurns(t *testing.T, how acquires, x workloads.Injection) (signatures []string, log *history.Log) {
	u := exclusiveLocks()[0]
	u.in = always(drill.AllOfLock(func(c client.Client, dir client.Path) drill.Locking {
		l := recipes.NewLock(c, dir)
		return drill.Locking{Acquire: func(ctx context.Context) (*drill.Held, error) { return how(ctx, c, l) }}
	}))
	s := scenarios.API("api-test", "", u.workload())
	p := s.Draw(1)
	turn := workloads.Op{Client: 1, Do: "lock.turn", Path: "/lock", For: clock.Span(time.Second)}
	p.Faults, p.Knobs, p.Ops = nil, scenarios.Knobs{}, []workloads.Op{turn, turn}
	p.Ops[1].Again, p.Ops[1].Inject = true, []workloads.Injection{x}
	if x.Kind == recorded.GiveUp { // only a call with a time limit does
		p.Ops[1].Within, p.Ops[1].Finish = clock.Span(time.Second), clock.Span(time.Second)
	}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	for _, f := range out.Findings() {
		signatures = append(signatures, f.Signature)
	}
	return signatures, out.History
}

func TestALockSurvivesEachInjection(t *testing.T) {
	t.Parallel()
	for kind, want := range map[workloads.InjectionKind]int{workloads.Refuse: 0, workloads.Throttle: 1, workloads.LoseRequest: 1, workloads.LoseReply: 1, workloads.Resend: 2, workloads.Delay: 1} {
		found, log := twoTurns(t, correctly, workloads.Injection{Nth: 1, Kind: kind})
		require.Empty(t, found, kind)
		fired, nodes := false, 0
		for _, op := range log.Ops {
			fired = fired || op.Name == history.RequestFailed
			if fired && op.Kind == history.Call && op.Name == "create" && op.Status == history.OK && op.Detail.Mode.Ephemeral() {
				nodes++
			}
		}
		require.True(t, fired, kind)
		require.Equal(t, want, nodes, "the nodes that are created under %s", kind)
	}
}

func TestFaultyLocksAreFound(t *testing.T) {
	t.Parallel()
	refuse := workloads.Injection{Nth: 1, Kind: workloads.Refuse}
	finds := func(want string, x workloads.Injection, how acquires) {
		found, _ := twoTurns(t, how, x)
		require.Contains(t, found, want)
	}
	retries := func(ctx context.Context, c client.Client, l *recipes.Lock) (*drill.Held, error) {
		if h, err := correctly(ctx, c, l); !errors.Is(err, client.ErrNoAuth) {
			return h, err
		}
		return correctly(ctx, c, l)
	}
	finds("RESULT: a call reports a refusal", refuse, retries)
	finds("RESULT: a call ends at a refusal", refuse, retries)
	finds("RESULT: a recipe pauses before it tries again", workloads.Injection{Nth: 1, Kind: workloads.Throttle, For: clock.Span(time.Millisecond)},
		func(ctx context.Context, c client.Client, l *recipes.Lock) (*drill.Held, error) {
			for c.Sync(ctx, "/") != nil {
			}
			return correctly(ctx, c, l)
		})
	finds("TASK-LEFT: task outlives its recipe", refuse, func(ctx context.Context, c client.Client, l *recipes.Lock) (*drill.Held, error) {
		c.Runtime().Spawn("leak", func() { c.Session().Lost().Wait(context.Background()) })
		return correctly(ctx, c, l)
	})
	finds("LOST-SIGNAL: nothing was lost", workloads.Injection{Nth: 1, Kind: workloads.Delay}, func(ctx context.Context, c client.Client, l *recipes.Lock) (*drill.Held, error) {
		h, err := correctly(ctx, c, l)
		h.Release = func(ctx context.Context) error { // it deletes any node, not only its own
			names, _, err := c.Children(ctx, "/lock")
			for _, name := range names {
				c.Delete(ctx, "/lock/"+client.Path(name), client.AnyVersion)
			}
			return err
		}
		return h, err
	})
}

func TestACallGivesUpAtTheChosenRequest(t *testing.T) {
	t.Parallel()
	for call, kind := range map[int]history.Kind{1: history.Acquire, 2: history.Release} {
		for _, after := range []time.Duration{0, 100 * time.Microsecond} {
			found, log := twoTurns(t, correctly, workloads.Injection{Call: call, Nth: 1, Kind: recorded.GiveUp, For: clock.Span(after)})
			require.Empty(t, found)
			gaveUp := func(op history.Op) bool { return op.Kind == kind && op.Failure() == history.GaveUp }
			require.True(t, slices.ContainsFunc(log.Ops, gaveUp), "%s after %s", kind, after)
		}
	}
}
