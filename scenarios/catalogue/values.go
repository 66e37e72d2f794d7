package catalogue

import (
	"context"

	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

func counters() *scenarios.Scenario { return world(drill.DrawCount, 16, judge.Counter()) }
func configs() *scenarios.Scenario  { return world(drill.DrawPublish, 16, judge.Config()) }

func rings() *scenarios.Scenario { return young(world(drill.DrawRing, 16, judge.Ring())) }

// young is a world in which no version runs over: for programs that are not about that (B44).
func young(s *scenarios.Scenario) *scenarios.Scenario {
	s.OldNodes = false
	return s
}

func openCounter(ctx context.Context, c client.Client, dir client.Path) (drill.Opened[drill.Counter], error) {
	n, err := recipes.OpenCounter(ctx, c, dir)
	if err != nil {
		return drill.Opened[drill.Counter]{}, err
	}
	return drill.Opened[drill.Counter]{Use: n, Close: n.Close}, nil
}

func openValue(ctx context.Context, c client.Client, dir client.Path) (drill.Opened[*recipes.Value], error) {
	v, err := recipes.OpenValue(ctx, c, dir, []byte("0"))
	if err != nil {
		return drill.Opened[*recipes.Value]{}, err
	}
	return drill.Opened[*recipes.Value]{Use: v, Close: v.Close}, nil
}

func config(c client.Client, dir client.Path) drill.Config {
	f := recipes.NewConfig(c, dir)
	return drill.Config{Publish: f.Publish, Read: entries(f.Next), Next: f.Next}
}

func readyConfig(c client.Client, dir client.Path) drill.Config {
	f := recipes.NewReadyConfig(c, dir)
	return drill.Config{Read: entries(f.Next), Next: f.Next, Publish: func(ctx context.Context, entries map[string][]byte) error {
		g, err := recipes.NewLock(c, dir+"/publisher").Acquire(ctx)
		if err != nil {
			return err
		}
		defer g.Release(ctx)
		return f.Publish(ctx, g, entries)
	}}
}

// entries reads what a configuration is now.
func entries(next func(context.Context, recipes.Snapshot) (recipes.Snapshot, error)) func(context.Context) (map[string][]byte, error) {
	return func(ctx context.Context) (map[string][]byte, error) {
		s, err := next(ctx, recipes.Snapshot{})
		return s.Entries, err
	}
}

func valueRecipes() []*scenarios.Scenario {
	ring := recipe("ring", rings(), drill.Ring(client.Client.Multi))
	ring.Name, ring.Summary = "ring", "three servers, three clients that change a ring of nodes with multi, which must remain a ring at every instant, under every fault"
	return []*scenarios.Scenario{
		ring,
		recipe("counter", counters(), drill.Count(openCounter)),
		recipe("value", world(drill.DrawEdit, 16, judge.Value()), drill.Edit(openValue)),
		recipe("config", configs(), drill.Publish(config)),
		recipe("ready-config", configs(), drill.Publish(readyConfig)),
	}
}

// tallying uses a counter that needs not be closed.
func tallying[C drill.Counter](open func(context.Context, client.Client, client.Path) (C, error)) *workloads.Program {
	return drill.Count(func(ctx context.Context, c client.Client, dir client.Path) (drill.Opened[drill.Counter], error) {
		n, err := open(ctx, c, dir)
		return drill.Opened[drill.Counter]{Use: n}, err
	})
}

func readyLast(c client.Client, dir client.Path) drill.Config {
	f := readyConfig(c, dir)
	f.Read, f.Next = naive.NewReadyLast(c, dir).Read, nil
	return f
}

func valueTwins() map[string]twins {
	counter := drill.Count(openCounter)
	return map[string]twins{
		"B07": {young(counters()), tallying(naive.OpenRecounted), counter},
		"B08": {young(counters()), tallying(naive.OpenUnversioned), counter},
		"B44": {counters(), tallying(naive.OpenRunOver), counter},
		"B45": {configs(), drill.Publish(readyLast), drill.Publish(readyConfig)},
		"B46": {rings(), drill.Ring(naive.Piecemeal), drill.Ring(client.Client.Multi)},
	}
}
