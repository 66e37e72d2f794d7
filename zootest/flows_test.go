package zootest

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// persist repeats a call until it returns nil or the tolerated error. It reports false if the program must stop first.
func persist(p *Process, tolerated error, call func() error) bool {
	for ; p.Running(); time.Sleep(100 * time.Millisecond) {
		if err := call(); err == nil || errors.Is(err, tolerated) {
			return true
		}
	}
	return false
}

func ensureNode(p *Process, c *zk.Conn, path string, flags int32) bool {
	return persist(p, zk.ErrNodeExists, func() error {
		_, err := c.Create(path, nil, flags, zk.WorldACL(zk.PermAll))
		return err
	})
}

func awaitChildren(p *Process, c *zk.Conn, dir string, n int) (names []string, ok bool) {
	for {
		var changed <-chan zk.Event
		ok = persist(p, nil, func() (err error) {
			names, _, changed, err = c.ChildrenW(dir)
			return err
		})
		if !ok || len(names) >= n {
			return slices.Sorted(slices.Values(names)), ok
		}
		select {
		case <-changed:
		case <-p.Context().Done():
		}
	}
}

// meeting is a barrier for three that opens at a number of nodes. It is correct with 3 and no flags.
func meeting(opensAt int, flags int32) func(*Process) {
	return func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			for round := 0; p.Running(); round++ {
				time.Sleep(time.Duration(p.Index()) * 600 * time.Millisecond)
				dir := fmt.Sprint("/round", round)
				p.Arrived(dir, 3)
				ensureNode(p, c, dir, 0)
				ensureNode(p, c, fmt.Sprint(dir, "/", p.Index()), flags)
				if _, ok := awaitChildren(p, c, dir, opensAt); ok {
					p.Passed(dir)
				}
			}
		})
	}
}

// workQueue has client 1 produce, and the others take the first item.
func workQueue(take func(p *Process, c *zk.Conn, item string)) func(*Process) {
	return func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			ensureNode(p, c, "/jobs", 0)
			for i := 0; p.Index() == 1 && p.Running(); i++ {
				item := fmt.Sprint("job-", p.Life(), "-", i)
				p.Enqueuing("jobs", item)
				if ensureNode(p, c, "/jobs/"+item, 0) {
					p.Enqueued("jobs", item)
				}
				time.Sleep(500 * time.Millisecond)
			}
			for p.Running() {
				if items, ok := awaitChildren(p, c, "/jobs", 1); ok {
					take(p, c, items[0])
				}
			}
		})
	}
}

func processThenDelete(p *Process, c *zk.Conn, item string) {
	p.Processed("jobs", item)
	persist(p, zk.ErrNoNode, func() error { return c.Delete("/jobs/"+item, -1) })
}

func TestDeclaredBarriers(t *testing.T) {
	const expiry = "at 0s on watching 1 expire client 1"
	out := underIn(t, World{}, meeting(3, 0), expiry)
	require.Equal(t, outcome.Pass, out.Verdict)
	require.Greater(t, out.Recipes.Passes, 9)
	require.Equal(t, []string{"barrier-holds"}, rulesBroken(underIn(t, World{}, meeting(2, 0))))
	require.Equal(t, []string{"barrier-opens"}, rulesBroken(underIn(t, World{}, meeting(3, zk.FlagEphemeral), expiry)))

	out = underIn(t, World{Clients: 2}, meeting(3, 0))
	require.Equal(t, outcome.Vacuous, out.Verdict, "a barrier without its parties is neither a bug nor a pass")
}

func TestDeclaredQueues(t *testing.T) {
	out := underIn(t, World{}, workQueue(processThenDelete), "at 2s expire client 2")
	require.Equal(t, outcome.Pass, out.Verdict)
	require.Greater(t, out.Recipes.Processed, 9)

	dropsOne := func(p *Process, c *zk.Conn, item string) {
		if c.Delete("/jobs/"+item, -1) == nil && item != "job-1-1" {
			p.Processed("jobs", item)
		}
	}
	_, lost := underIn(t, World{}, workQueue(dropsOne)).Find("item-processed: never processed; its node is gone")
	require.True(t, lost)

	promisesOnce := func(p *Process, c *zk.Conn, item string) {
		p.AtMostOnce("jobs")
		processThenDelete(p, c, item)
	}
	require.Equal(t, []string{"item-once"}, rulesBroken(underIn(t, World{}, workQueue(promisesOnce))))
}

func TestARunWaitsForAConsumerThatConnectsLate(t *testing.T) {
	run := func(engine int, connectsAt time.Duration) *outcome.Outcome {
		s := scenario("late consumer", World{Clients: 2}.orDefault(), func(p *Process) {
			for p.Index() == 2 && p.Running() && p.Elapsed() < connectsAt {
				time.Sleep(time.Second)
			}
			workQueue(processThenDelete)(p)
		})
		p := s.Draw(1)
		p.Faults, p.Engine = nil, engine
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		return out
	}
	late := run(scenarios.Engine, 16*time.Second)
	require.Equal(t, outcome.Pass, late.Verdict)
	require.Greater(t, late.Recipes.Processed, 9)
	require.Empty(t, late.Warnings)
	require.NotEmpty(t, run(scenarios.Engine, time.Hour).Warnings, "no consumer ever comes")
	require.Zero(t, run(11, 16*time.Second).Recipes.Processed, "a stored plan keeps its run")
}

func TestOnlyAStaleEffectLosesAnUpdate(t *testing.T) {
	run := func(next func(read, current int) int) []string {
		return rulesBroken(underIn(t, World{}, func(p *Process) {
			n, read := Shared[int](p), 0
			p.Query("n", func() error { read = *n; return nil })
			time.Sleep(time.Second)
			p.Effect("n", func() error { *n = next(read, *n); return nil })
		}))
	}
	require.Empty(t, run(func(_, current int) int { return current + 1 }))
	require.Equal(t, []string{"ME-effect"}, run(func(read, _ int) int { return read + 1 }))
}
