//go:build exercise

package exercises

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/course"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

func TestOrder(t *testing.T) { huntSeeds(t, course.Ordering(Order), 20) }

func TestCounter(t *testing.T) {
	huntSeeds(t, world("B07", drill.Count(func(ctx context.Context, c client.Client, node client.Path) (drill.Opened[drill.Counter], error) {
		n, err := naive.OpenRecounted(ctx, c, node)
		return drill.Opened[drill.Counter]{Use: yours{n, c, node}}, err
	})), 300)
}

// yours is a counter that adds as Add does.
type yours struct {
	naive.Recounted
	c    client.Client
	node client.Path
}

func (y yours) Add(ctx context.Context, delta int64) (int64, error) {
	return Add(ctx, y.c, y.node, delta)
}

func TestLock(t *testing.T) {
	huntSeeds(t, world("B14", drill.Turns(func(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
		return func(ctx context.Context) (*drill.Held, error) {
			c.Create(ctx, dir, nil, client.Persistent)
			node, err := Acquire(ctx, c, dir)
			return held(c, node, 0), err
		}
	}, false)).WithoutFaults(), 50)
}

// held is what a node stands for, as long as it is there.
func held(c client.Client, node client.Path, token client.Zxid) *drill.Held {
	return &drill.Held{Token: token, Lost: c.Session().Lost(), Release: func(ctx context.Context) error {
		for {
			stat, there, err := c.Exists(ctx, node)
			if err == nil && (!there || stat.EphemeralOwner != c.Session().ID()) {
				return nil
			}
			if err == nil {
				err = c.Delete(ctx, node, client.AnyVersion)
			}
			if !client.Retryable(err) {
				return err
			}
			c.Runtime().Sleep(ctx, 50*time.Millisecond)
		}
	}}
}

func TestLeader(t *testing.T) {
	s := world("B05", drill.Leads(func(c client.Client, dir client.Path) *drill.Candidacy {
		return &drill.Candidacy{Campaign: func(ctx context.Context) (*drill.Led, error) {
			c.Create(ctx, dir, nil, client.Persistent)
			node := dir + "/now"
			err := Lead(ctx, c, node, c.Runtime().Name())
			stat, _, _ := c.Exists(ctx, node)
			return &drill.Led{Held: held(c, node, stat.Czxid)}, err
		}}
	}))
	s.Faults.Kinds = []fault.Kind{fault.Kill, fault.Restart}
	huntSeeds(t, s, 100)
}

func TestBarrier(t *testing.T) {
	s := world("B56", drill.Phases(func(c client.Client, dir client.Path) func(context.Context, int) (func(context.Context) error, error) {
		return func(ctx context.Context, round int) (func(context.Context) error, error) {
			return meet(ctx, c, dir, dir+"/"+client.Path(strconv.Itoa(round)))
		}
	}))
	s.Faults.Kinds = []fault.Kind{fault.SlowLink}
	draw := s.Ops
	s.Ops = func(key rng.Key, client int) []workloads.Op {
		ops := draw(key, client)
		for i := range ops { // nobody gives up before all have come, and then they have little to do
			ops[i].Within, ops[i].For = clock.Span(10*time.Second), 0
		}
		return ops
	}
	huntSeeds(t, s, 100)
}

// meet goes to where Meet waits for the others, and leaves when all leave.
func meet(ctx context.Context, c client.Client, dir, round client.Path) (leave func(context.Context) error, err error) {
	c.Create(ctx, dir, nil, client.Persistent)
	c.Create(ctx, round, nil, client.Persistent)
	node, _, err := c.Create(ctx, round+"/"+client.Path(c.Nonce()), nil, client.Ephemeral)
	if err == nil {
		err = Meet(ctx, c, round, drill.Party)
	}
	if err != nil {
		c.Delete(context.WithoutCancel(ctx), node, client.AnyVersion)
		return nil, err
	}
	return func(ctx context.Context) error {
		c.Delete(ctx, node, client.AnyVersion)
		for {
			there, _, changed, err := c.ChildrenW(ctx, round)
			if err != nil || len(there) == 0 {
				return err
			}
			changed.Wait(ctx)
		}
	}, nil
}

func TestQueue(t *testing.T) {
	huntSeeds(t, world("B06", drill.Items(func(ctx context.Context, c client.Client, dir client.Path) (*drill.Queue, error) {
		c.Create(ctx, dir, nil, client.Persistent)
		return &drill.Queue{
			Put: func(ctx context.Context, data []byte, _ int64) error {
				_, _, err := c.Create(ctx, dir+"/element-", data, client.PersistentSequential)
				return err
			},
			Take: func(ctx context.Context) (*drill.Taken, error) {
				data, err := Take(ctx, c, dir)
				return &drill.Taken{Data: data}, err
			},
			Close: func() {},
		}, nil
	})).WithoutFaults(), 50)
}

// world is that of a mistake, with another program in it, whose client repeats no write by itself.
func world(id string, program *workloads.Program) *scenarios.Scenario {
	all := catalogue.Pairs()
	s := *all[slices.IndexFunc(all, func(p catalogue.Pair) bool { return p.ID == id })].Naive
	s.Name, s.Policies, s.OldNodes, s.Program = "exercise", nil, false, program
	return &s
}

// hunt runs seeds until one fails, makes its plan small, and tells what happens in it.
func huntSeeds(t *testing.T, s *scenarios.Scenario, seeds uint64) {
	t.Helper()
	for seed := uint64(1); seed <= seeds; seed++ {
		plan := s.Draw(seed)
		out, _ := scenarios.Run(s, plan, scenarios.Options{})
		if len(out.Findings()) == 0 {
			continue
		}
		broken := hunt.Telling(out.Findings())
		small, _ := shrink.Plan(plan, func(p *scenarios.Plan) bool {
			out, _ := scenarios.Run(s, p, scenarios.Options{})
			_, again := out.Find(broken.Signature)
			return again
		}, 200)
		out, _ = scenarios.Run(s, small, scenarios.Options{History: true})
		broken, _ = out.Find(broken.Signature)
		var told strings.Builder
		reports.Text(&told, (&hunt.Found{Scenario: s, Finding: broken, Original: small, Plan: small, Outcome: out}).Report("go test -tags exercise -run "+t.Name()+" ./docs/course/exercises"))
		t.Fatalf("seed %d of %d:\n%s", seed, seeds, told.String())
	}
	t.Logf("%d seeds are clean", seeds)
}
