package catalogue

import (
	"context"
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

func allGroups() []usage {
	club := func(name, verb string, groups drill.Groups) usage {
		mix := drill.Mix{Base: drill.DrawClub, Intruder: true, Variants: []drill.Variant{{Of: "group.join", Verb: verb, Waits: true}}}
		return usage{name: name, mix: mix, in: always(drill.Club(groups), judge.Views())}
	}
	return []usage{
		club("group", "group.members", allOfGroup),
		club("discovery", "group.change", allOfDiscovery),
		club("self-healing-node", "group.change", allOfSelfHealingNode),
		{
			name: "partitioner", exclusive: true, mix: drill.Mix{Base: drill.DrawSharer, Intruder: true},
			in: always(drill.Sharer(partitioner(settle)), judge.WithoutIntrusion(judge.Exclusion()), checkers.FencedEffects(), judge.WithoutIntrusion(judge.Parts(parts, settle))),
		},
	}
}

func allOfGroup(c client.Client, dir client.Path) drill.Group {
	g := group(c, dir)
	g.Members = func(ctx context.Context) (drill.Seen, error) {
		v, err := recipes.NewGroup(c, dir).Members(ctx)
		return drill.Seen{Who: v.Members, At: v.At}, err
	}
	return g
}

// allOfDiscovery is service with instances that move. An address begins with the name of its client.
func allOfDiscovery(c client.Client, dir client.Path) drill.Group {
	d := recipes.NewDiscovery(c, dir)
	find := func(ctx context.Context) (*recipes.Instances, error) { return d.Find(ctx, "db") }
	var latest *recipes.Registration
	return drill.Group{
		Join: func(ctx context.Context, who string) (_ *drill.Held, err error) {
			if latest, err = d.Register(ctx, "db", who); err != nil {
				return nil, err
			}
			return &drill.Held{Lost: latest.Lost(), Release: latest.Unregister}, nil
		},
		Next: drill.Follow(find, func(found *recipes.Instances) (names []string) {
			for _, address := range found.Addresses() {
				names = append(names, address[:min(len(address), 1)])
			}
			return names
		}),
		Change: func(ctx context.Context, address string) error {
			latest.Move(address)
			found, err := find(ctx)
			if err != nil {
				return err
			}
			defer found.Close()
			for err == nil && !slices.Contains(found.Addresses(), address) {
				err = found.Changed().Wait(ctx)
			}
			return err
		},
	}
}

// allOfSelfHealingNode is named with nodes whose data changes. A cache of their directory shows who is there.
func allOfSelfHealingNode(c client.Client, dir client.Path) drill.Group {
	open := func(ctx context.Context) (*recipes.ChildrenCache, error) {
		return recipes.OpenChildrenCache(ctx, c, dir)
	}
	var latest *recipes.SelfHealingNode
	var name string
	return drill.Group{
		Join: func(ctx context.Context, who string) (_ *drill.Held, err error) {
			if latest, err = recipes.OpenSelfHealingNode(ctx, c, dir+"/"+client.Path(who), []byte(who)); err != nil {
				return nil, err
			}
			name = who
			return &drill.Held{Lost: latest.Lost(), Release: latest.Close}, nil
		},
		Next: drill.Follow(open, func(cache *recipes.ChildrenCache) []string { return sorting.Keys(cache.Children()) }),
		Change: func(ctx context.Context, data string) error {
			latest.Set([]byte(data))
			cache, err := open(ctx)
			if err != nil {
				return err
			}
			defer cache.Close()
			for err == nil && string(cache.Children()[name].Data) != data {
				err = cache.Changed().Wait(ctx)
			}
			return err
		},
	}
}

func allCaches() []usage {
	cache := func(name string, base draws, open drill.Caches, covers func(client.Path) bool) usage {
		samples := []drill.Variant{{Of: "tree.set", Verb: "tree.compare"}, {Of: "tree.set", Verb: "tree.open"}, {Of: "tree.replace", Verb: "tree.compare"}}
		return usage{name: name, keepsNodes: true, flat: true, mix: drill.Mix{Base: base, Variants: samples}, in: func(p *scenarios.Plan) (*workloads.Program, []checkers.Checker) {
			return drill.Reader(open, covers), []checkers.Checker{judge.Caches(), judge.CacheSamples(p.Bounds())}
		}}
	}
	return []usage{
		cache("node-cache", drill.DrawTree, nodeCache, only),
		cache("children-cache", drill.DrawTree, childrenCache, childrenOf),
		cache("tree-cache", drill.DrawTree, treeCache, everything),
		cache("cached-value", drill.DrawValue, cachedValue, theValue),
	}
}
