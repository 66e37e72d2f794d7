package catalogue

import (
	"context"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

// leaf is the node, below the root, that some caches are of.
const leaf = "/a"

// caches is a world of clients that write a small tree and have a cache of it.
func caches() *scenarios.Scenario {
	s := world(drill.DrawTree, 12, judge.Caches())
	s.Checkers = []checkers.Checker{judge.Caches(), judge.Live()} // they leave no nodes of their own
	return s
}

// Which nodes a cache covers, by their paths below the root.
func only(path client.Path) bool       { return path == leaf }
func childrenOf(path client.Path) bool { return strings.Count(string(path), "/") == 1 }
func everything(client.Path) bool      { return true }
func theValue(path client.Path) bool   { return path == "/value" }

// nodeCache is recipes.NodeCache.
func nodeCache(ctx context.Context, c client.Client, root client.Path) (*drill.Cache, error) {
	cache, err := recipes.OpenNodeCache(ctx, c, root+leaf)
	if err != nil {
		return nil, err
	}
	return &drill.Cache{Changed: cache.Changed, Current: cache.Current, Close: cache.Close, Nodes: func() map[client.Path]string {
		if n, there := cache.Node(); there {
			return map[client.Path]string{root + leaf: string(n.Data)}
		}
		return nil
	}}, nil
}

// childrenCache is recipes.ChildrenCache.
func childrenCache(ctx context.Context, c client.Client, root client.Path) (*drill.Cache, error) {
	cache, err := recipes.OpenChildrenCache(ctx, c, root)
	if err != nil {
		return nil, err
	}
	return &drill.Cache{Changed: cache.Changed, Current: cache.Current, Close: cache.Close, Nodes: func() map[client.Path]string {
		all := map[client.Path]string{}
		for name, n := range cache.Children() { //tidy:order-free it fills another map
			all[root+"/"+client.Path(name)] = string(n.Data)
		}
		return all
	}}, nil
}

// treeCache is recipes.TreeCache.
func treeCache(ctx context.Context, c client.Client, root client.Path) (*drill.Cache, error) {
	cache, err := recipes.OpenTreeCache(ctx, c, root)
	if err != nil {
		return nil, err
	}
	return &drill.Cache{Changed: cache.Changed, Current: cache.Current, Close: cache.Close, Nodes: func() map[client.Path]string {
		all := map[client.Path]string{}
		for path := range cache.Nodes() { //tidy:order-free it fills another map
			if n, there := cache.Node(path); there {
				all[path] = string(n.Data)
			}
		}
		return all
	}}, nil
}

// cachedValue is recipes.CachedValue.
func cachedValue(ctx context.Context, c client.Client, root client.Path) (*drill.Cache, error) {
	v, err := recipes.OpenCachedValue(ctx, c, root, nil)
	if err != nil {
		return nil, err
	}
	return &drill.Cache{
		Changed: v.Changed, Close: v.Close,
		Nodes: func() map[client.Path]string {
			return map[client.Path]string{root + "/value": string(v.Cached().Data)}
		},
		Set: func(ctx context.Context, data string) error {
			_, err := v.Update(ctx, func([]byte) []byte { return []byte(data) })
			return err
		},
	}, nil
}

func cacheRecipes() []*scenarios.Scenario {
	return []*scenarios.Scenario{
		recipe("node-cache", caches(), drill.Reader(nodeCache, only)),
		recipe("children-cache", caches(), drill.Reader(childrenCache, childrenOf)),
		recipe("tree-cache", caches(), drill.Reader(treeCache, everything)),
		recipe("cached-value", world(drill.DrawValue, 12, judge.Caches()), drill.Reader(cachedValue, theValue)),
	}
}

// copied is how the naive caches look.
func copied(open func(context.Context, client.Client, client.Path) *naive.Copy, node client.Path) drill.Caches {
	return func(ctx context.Context, c client.Client, root client.Path) (*drill.Cache, error) {
		x := open(ctx, c, root+node)
		return &drill.Cache{Nodes: x.Nodes, Changed: x.Changed}, nil
	}
}

func cacheTwins() map[string]twins {
	ofNode := func(open func(context.Context, client.Client, client.Path) *naive.Copy) twins {
		return twins{caches(), drill.Reader(copied(open, leaf), only), drill.Reader(nodeCache, only)}
	}
	return map[string]twins{
		"B25b": ofNode(naive.CacheWatchedLater),
		"B28":  {caches(), drill.Reader(copied(naive.CacheOfNames, ""), childrenOf), drill.Reader(childrenCache, childrenOf)},
		"B32":  ofNode(naive.CacheWatchedOnce),
		"B32b": ofNode(naive.CacheThatIsTold),
		"B43":  ofNode(naive.CacheByVersion),
	}
}
